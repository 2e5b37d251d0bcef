package proctree

import (
	"bufio"
	"bytes"
	"os"
	"time"
)

// longestText is how many bytes an Output passes on at once. A longer line comes in pieces.
const longestText = 64 << 10

// Output reads what a process and its descendants print.
type Output struct {
	Pipe *os.File // for their standard output and error

	ours *pipeReader
	read chan struct{} // closed after the last text was passed on
}

// NewOutput calls printed with whole lines, one call at a time. Lines that arrive together stay together, as those of a
// stack trace. The caller must call End.
func NewOutput(printed func(text string)) (*Output, error) {
	r, w, err := newPipe()
	if err != nil {
		return nil, err
	}

	o := &Output{Pipe: w, ours: r, read: make(chan struct{})}
	go func() { // ended by End
		defer close(o.read)
		texts := bufio.NewScanner(r)
		texts.Buffer(make([]byte, longestText), longestText)
		texts.Split(wholeLines)
		for texts.Scan() {
			printed(texts.Text())
		}
	}()
	return o, nil
}

// End reads the rest. It waits for only so long, because a descendant may keep the pipe open.
func (o *Output) End(within time.Duration) {
	_ = o.Pipe.Close()                                       // this process has not written to it
	_ = o.ours.epoll.SetReadDeadline(time.Now().Add(within)) // it has deadlines
	<-o.read
	_ = o.ours.Close()
}

func wholeLines(data []byte, atEnd bool) (n int, text []byte, err error) {
	n = bytes.LastIndexByte(data, '\n') + 1
	if n == 0 && (atEnd || len(data) == longestText) {
		n = len(data)
	}
	if n == 0 {
		return 0, nil, nil
	}
	return n, data[:n], nil
}
