package datacmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
)

// copyScript runs the statements of a --copy in one shell, and finds out which of them fail. "set -e" would not do: it
// ends "mkdir far; cp ..." when the folder exists, and skips the "umount" after a copy that has failed.
type copyScript struct {
	statements []string // together, the whole text
	statuses   *os.File // the shell writes the index and the exit status of each statement but the last
}

// outcome is a statement that has run, with its exit status.
type outcome struct {
	text         string
	line, status int
}

const (
	// pipesFail makes a pipeline fail if any part does, where the shell can: an upload of nothing is no copy.
	pipesFail = "(set -o pipefail) 2>/dev/null && set -o pipefail; "

	// statusesFD is a descriptor that scripts rarely use, and that every shell can name.
	statusesFD = 7

	// These keep the status, and do not trigger "set -e".
	defineNote = `_pogod_note() { echo "$1 $2" 2>/dev/null >&%d; return "$2"; }; `
	callNote   = ` _pogod_note %d $? && :; `
)

// looksBack matches a script that looks at its last statement, and so deals with failures itself.
var looksBack = regexp.MustCompile(`\$\{?(\?|_\b|PIPESTATUS)`)

// noCommand matches an empty line, or a comment.
var noCommand = regexp.MustCompile(`^\s*(#.*\n?)?$`)

func newCopyScript(ctx context.Context, text string) (*copyScript, error) {
	statuses, err := fileInMemory()
	if err != nil {
		return nil, err
	}
	return &copyScript{statements: splitStatements(ctx, text), statuses: statuses}, nil
}

func (s *copyScript) close() { _ = s.statuses.Close() } // it is only in memory

// splitStatements cuts a script after each semicolon or newline at which the shell finds it complete.
func splitStatements(ctx context.Context, text string) (all []string) {
	if looksBack.MatchString(text) {
		return []string{text}
	}

	start := 0
	for i, c := range text {
		if (c == ';' || c == '\n') && isComplete(ctx, text[:i+1]) {
			all = append(all, text[start:i+1])
			start = i + 1
		}
	}
	return append(all, text[start:])
}

// isComplete runs nothing. The brace closes only where a new statement could begin, and not in a quote or a loop.
func isComplete(ctx context.Context, text string) bool {
	return exec.CommandContext(ctx, shellWithPipefail(), "-n", "-c", "{ :; "+text+" }").Run() == nil
}

// run fails if the shell does.
func (s *copyScript) run(ctx context.Context, input *os.File, output io.Writer) error {
	cmd := exec.CommandContext(ctx, shellWithPipefail(), "-c", pipesFail+s.withNotes())
	cmd.Stdin = input
	cmd.Stdout, cmd.Stderr = output, output
	cmd.ExtraFiles = []*os.File{statusesFD - 3: s.statuses} // they follow the three standard ones
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = copyStopsWithin

	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Success() {
		return err
	}
	return nil
}

// withNotes returns the script with a note of the status between its statements. Its lines keep their numbers.
func (s *copyScript) withNotes() string {
	var text strings.Builder
	fmt.Fprintf(&text, defineNote, statusesFD)
	for i, statement := range s.statements {
		if i > 0 {
			fmt.Fprintf(&text, callNote, i-1)
		}
		text.WriteString(statement)
	}
	return text.String()
}

// outcomes returns those of a run that has succeeded. The first statement without a note has ended the shell, so its
// status is 0, and those after it have not run.
func (s *copyScript) outcomes() (all []outcome) {
	notes := io.NewSectionReader(s.statuses, 0, math.MaxInt64)
	line := 1
	for i, text := range s.statements {
		var index, status int
		_, err := fmt.Fscanln(notes, &index, &status)
		isLast := errors.Is(err, io.EOF)
		if !isLast && (err != nil || index != i) { // the script uses the descriptor itself
			break
		}

		if !noCommand.MatchString(text) { // that would repeat the status before it
			all = append(all, outcome{text: text, line: line, status: status})
		}
		if isLast {
			break
		}
		line += strings.Count(text, "\n")
	}
	return all
}

// shellWithPipefail prefers bash, because the /bin/sh of Debian 12 lacks that option.
func shellWithPipefail() string {
	if bash, err := exec.LookPath("bash"); err == nil {
		return bash
	}
	return "/bin/sh"
}
