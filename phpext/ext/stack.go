//go:build php

package ext

// #include "interrupt.h"
// #include "process.h"
// #include "stack.h"
import "C"

import (
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"pogod/internal/link"
)

const (
	answersWithin = 500 * time.Millisecond // how long a script that computes has to read its own stack
	readTries     = 20
)

// taken is where C puts a stack. It is not on Go's heap, because PHP's thread writes to it.
var taken struct {
	sync.Mutex
	stack C.pogo_stack
}

// Stack returns the stack of the script. It has no frames if no PHP code runs, or if it could not be read.
func Stack() link.Stack {
	taken.Lock()
	defer taken.Unlock()

	if s, still := readTwice(); still && !runsPHP(s) {
		return s
	}
	if C.pogo_stack_ask(&taken.stack, C.int(answersWithin.Milliseconds())) {
		return stackOf(&taken.stack)
	}

	// The script has begun to wait meanwhile, or is in one long operation.
	var best link.Stack
	for range readTries {
		s, still := readTwice()
		s.Approximate = !still || runsPHP(s)
		if still {
			return s
		}
		if len(s.Frames) > len(best.Frames) {
			best = s
		}
	}
	return best
}

// runsPHP reports whether the innermost function is written in PHP.
func runsPHP(s link.Stack) bool { return len(s.Frames) > 0 && s.Frames[0].File != "" }

// readTwice reads the stack from outside, where one reading may mix two moments. If the script has moved, still is
// false, and s has only the outer frames that both readings agree on.
func readTwice() (s link.Stack, still bool) {
	first, ok := read()
	second, alsoOK := read()
	switch {
	case !ok || !alsoOK:
		return link.Stack{}, false
	case slices.Equal(first.Frames, second.Frames):
		return second, true
	case first.Cut || second.Cut: // they may end at different frames
		return link.Stack{}, false
	}
	return link.Stack{Frames: sharedFrames(first.Frames, second.Frames)}, false
}

// sharedFrames returns the outer frames of b that a has too. The innermost of them may be at another line in a.
func sharedFrames(a, b []link.StackFrame) []link.StackFrame {
	shared := 0
	for shared < min(len(a), len(b)) {
		x, y := a[len(a)-1-shared], b[len(b)-1-shared]
		if x.Function != y.Function || x.File != y.File {
			break
		}
		shared++
		if x.Line != y.Line {
			break
		}
	}
	return b[len(b)-shared:]
}

func read() (link.Stack, bool) {
	if !C.pogo_stack_read(&taken.stack) {
		return link.Stack{}, false
	}
	return stackOf(&taken.stack), true
}

func stackOf(c *C.pogo_stack) link.Stack {
	s := link.Stack{Cut: bool(c.cut)}
	for i := range int(c.depth) {
		f := &c.frames[i]
		s.Frames = append(s.Frames, link.StackFrame{
			Function: printable(&f.function[0]), File: printable(&f.file[0]), Line: int(f.line),
		})
	}
	return s
}

// printable replaces control characters and invalid bytes. It never makes a text longer.
func printable(text *C.char) string {
	return strings.Map(func(r rune) rune {
		if r == unicode.ReplacementChar || unicode.IsControl(r) {
			return '?'
		}
		return r
	}, C.GoString(text))
}

// Attempt returns the lease of the attempt or the number of the task that runs, or 0, and how long it has run.
func Attempt() (lease uint64, age time.Duration) {
	var millis C.int64_t
	lease = uint64(C.pogo_attempt_age(&millis))
	return lease, time.Duration(millis) * time.Millisecond
}

// LockingSince returns when the running request first asked for a lock, as the time since the machine's boot. It is 0
// if it has not asked, or if none runs.
func LockingSince() time.Duration { return time.Duration(C.pogo_locking_since()) }
