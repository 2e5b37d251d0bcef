package link

import (
	"fmt"
	"log/slog"
	"strings"
)

// Stack is where a script is. It has no arguments and no values, and at most 64 frames.
type Stack struct {
	Frames      []StackFrame `json:"frames"`      // the innermost first
	Cut         bool         `json:"cut"`         // there are more frames, further out
	Approximate bool         `json:"approximate"` // the script may be further on than the innermost frame says
}

// StackFrame is a function that has not returned, and the line that it is at.
type StackFrame struct {
	Function string `json:"function"` // with its class, without arguments; {main} outside of functions
	File     string `json:"file"`     // "": the function is not written in PHP
	Line     int    `json:"line"`     // that the function is at; 0 without a file
}

// Place returns the file and the line, or "".
func (f StackFrame) Place() string {
	if f.File == "" {
		return ""
	}
	return fmt.Sprintf("%s:%d", f.File, f.Line)
}

// Attr returns the frames on one line, for the log.
func (s Stack) Attr() slog.Attr {
	if len(s.Frames) == 0 {
		return slog.String("no_stack", "no PHP code could be seen at that moment")
	}

	var parts []string
	for _, f := range s.Frames {
		parts = append(parts, strings.TrimSpace(f.Function+" "+f.Place()))
	}
	if s.Cut {
		parts = append(parts, "...")
	}
	return slog.String("stack", strings.Join(parts, " < "))
}

// StackReply is a host's Reply to AskStack.
type StackReply struct {
	Stack
	Ended bool `json:"ended"` // that attempt did not run all the time, so there are no frames
}

// MaxQuestions is how many questions a host may have that it has not replied to.
const MaxQuestions = 16
