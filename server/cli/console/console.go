// Package console is what all commands share: their streams, progress, kinds of flags, and errors with an exit code.
package console

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/wake"
	"pogod/server/cli/view"
)

// Console is the streams and the clock of one run of pogod. Tests replace its functions.
type Console struct {
	Version        string // of this pogod
	Stdin          io.Reader
	Stdout, Stderr io.Writer

	Now        func() time.Time
	Tick       func() (ticks <-chan time.Time, stop func()) // each second
	IsTerminal func(io.Writer) bool

	// CompleteWithin is how long a shell waits for names. If no node answers in time, nothing is offered.
	CompleteWithin time.Duration
}

// New returns a console with the system's clock. A stream that is nil is that of the process.
func New(version string, stdin io.Reader, stdout, stderr io.Writer) *Console {
	return &Console{
		Version:    version,
		Stdin:      cmp.Or[io.Reader](stdin, os.Stdin),
		Stdout:     cmp.Or[io.Writer](stdout, os.Stdout),
		Stderr:     cmp.Or[io.Writer](stderr, os.Stderr),
		Now:        time.Now,
		Tick:       eachSecond,
		IsTerminal: isTerminal,

		CompleteWithin: 300 * time.Millisecond,
	}
}

func eachSecond() (<-chan time.Time, func()) {
	t := time.NewTicker(time.Second)
	return t.C, t.Stop
}

// isTerminal reports whether w is a terminal.
func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	_, err := unix.IoctlGetWinsize(int(f.Fd()), unix.TIOCGWINSZ)
	return err == nil
}

// Printf writes to standard output.
func (con *Console) Printf(format string, args ...any) error {
	_, err := fmt.Fprintf(con.Stdout, format, args...)
	return err
}

// Warn writes lines to standard error, each after the program's name.
func (con *Console) Warn(lines ...string) {
	for _, line := range lines {
		fmt.Fprintln(con.Stderr, "pogod:", line)
	}
}

// PrintJSON writes a JSON document to standard output.
func (con *Console) PrintJSON(v any) error {
	e := json.NewEncoder(con.Stdout)
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// Colours says whether to use colours on stdout.
func (con *Console) Colours() view.Paint {
	return view.Paint(con.IsTerminal(con.Stdout) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb")
}

// Confirm asks the user a question. Unless the answer is yes, it fails with the text in otherwise.
func (con *Console) Confirm(ctx context.Context, what, otherwise string) error {
	fmt.Fprint(con.Stderr, what, " [y/N] ")
	line, err := con.Input(ctx, func(r io.Reader) ([]byte, error) { return bufio.NewReader(r).ReadBytes('\n') })
	if err != nil {
		return err
	}
	switch strings.ToLower(string(bytes.TrimSpace(line))) {
	case "y", "yes":
		return nil
	}
	return errors.New(otherwise)
}

// ConfirmUnless is Confirm on a terminal, unless the user has agreed beforehand, as with --yes.
func (con *Console) ConfirmUnless(ctx context.Context, agreed bool, what, otherwise string) error {
	if agreed || !con.IsTerminal(con.Stderr) {
		return nil
	}
	return con.Confirm(ctx, what, otherwise)
}

// Input reads standard input. It returns early when ctx ends.
func (con *Console) Input(ctx context.Context, read func(io.Reader) ([]byte, error)) ([]byte, error) {
	var text []byte
	var err error
	done := make(chan struct{}) // closed when text and err are set
	go func() {                 // ends when the read returns, or with the process
		text, err = read(con.Stdin)
		close(done)
	}()

	if !wake.Wait(ctx, done) {
		return nil, errors.New("interrupted: nothing was changed")
	}
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("standard input: %w", err)
	}
	return text, nil
}

// Interruptible returns a context that SIGINT and SIGTERM end.
func Interruptible(ctx context.Context) (context.Context, context.CancelFunc) {
	return signal.NotifyContext(ctx, syscall.SIGINT, syscall.SIGTERM)
}
