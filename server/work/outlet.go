package work

import (
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"time"
)

// stalledFrom is how long a text waits for a reader.
const stalledFrom = 2 * time.Second

// outlet passes on one text at a time, so that the lines of several processes stay apart. While its reader is stalled,
// it drops them, or that reader would hold up the beats and the end of a process. It is safe for concurrent use.
type outlet struct {
	texts   chan string
	dropped atomic.Int64 // lines, since a text was last written
}

func newOutlet(to io.Writer) *outlet {
	o := &outlet{texts: make(chan string)}
	go func() { // ended with the program, because a process that cannot be killed may print after Run
		for text := range o.texts {
			if text != "" {
				_, _ = io.WriteString(to, text) // a job must not fail because nobody reads it
			}
			if lines := o.dropped.Swap(0); lines > 0 {
				_, _ = fmt.Fprintf(to, "pogod work: lines were dropped, because they were not read in time: %d\n", lines)
			}
		}
	}()
	return o
}

func (o *outlet) Write(text []byte) (int, error) {
	o.print(string(text))
	return len(text), nil
}

func (o *outlet) print(text string) {
	select {
	case o.texts <- text:
		return
	default:
	}

	if o.dropped.Load() == 0 {
		select {
		case o.texts <- text:
			return
		case <-time.After(stalledFrom):
		}
	}
	o.dropped.Add(int64(max(strings.Count(text, "\n"), 1)))
}

// flush waits until the last text is written, unless the reader is stalled.
func (o *outlet) flush() { o.print("") }
