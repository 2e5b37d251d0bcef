package cli

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/wake"
)

// The names of arguments in error messages.
const (
	queueArg    = "a queue"
	scheduleArg = "a schedule"
	lockArg     = "the name of a lock"
	outboxArg   = "the name of an outbox"
	jobArg      = "the id of a failed job"
	anyJobArg   = "the id of a job"
	payloadArg  = "a payload"
)

// question is a command that sends requests to the admin endpoint.
type question struct {
	*program
	from   endpoint
	asJSON bool
	node   *target // once it runs
}

// action is what a command does once its arguments are checked and its node is found.
type action func(ctx context.Context, q *question, args []string) error

// asking makes cmd a command that asks a node. what names its arguments.
func (p *program) asking(cmd *cobra.Command, what []string, f action) *cobra.Command {
	q := &question{program: p}
	cmd.Args = takes(cmd.Use, what...)
	cmd.ValidArgsFunction = q.completes(what)

	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if q.node, err = q.from.url(cmd); err != nil {
			return err
		}
		ctx, stop := interruptible(cmd.Context())
		defer stop()
		return f(ctx, q, args)
	}

	cmd.Flags().BoolVar(&q.asJSON, "json", false, "print the document as the node sent it")
	q.from.flags(cmd)
	return cmd
}

// takes checks that a command has exactly these arguments, and that only a payload is empty.
// The error shows form, such as "retry QUEUE ID".
func takes(form string, what ...string) cobra.PositionalArgs {
	if len(what) == 0 {
		return noArgs
	}
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != len(what) {
			return usage(`%s takes %s, as in "%s": "%[1]s --help" has examples`,
				cmd.CommandPath(), strings.Join(what, " and "), cmd.Parent().CommandPath()+" "+form)
		}
		for i, arg := range args {
			if arg == "" && what[i] != payloadArg {
				return usage("%s must not be empty", what[i])
			}
		}
		return nil
	}
}

// show makes a call and prints the answer: as it came with --json, and otherwise through text.
func show[B, T any](ctx context.Context, q *question, c Call[B, T], text func(*T) error) error {
	var body []byte
	err := q.while(func() (err error) {
		body, err = ask(ctx, q.node, c.Request)
		return err
	}, c.Progress)
	if err != nil {
		return err
	}

	if q.asJSON {
		return q.printf("%s\n", bytes.TrimSpace(body))
	}

	var doc T
	if err := c.Decode(q.node, body, &doc); err != nil {
		return err
	}
	return text(&doc)
}

// report prints doc with --json, and otherwise the formatted text.
func (q *question) report(doc any, format string, args ...any) error {
	if q.asJSON {
		return q.print(doc)
	}
	return q.printf(format, args...)
}

// change is show for a call whose success is one fixed line.
func change[B, T any](ctx context.Context, q *question, c Call[B, T], done string) error {
	return show(ctx, q, c, func(*T) error { return q.printf("%s\n", done) })
}

// printer is a function that prints a document for people. Ages are as of now.
type printer[T any] func(w io.Writer, doc *T, now time.Time, p paint)

// render is show with a printer.
func render[B, T any](ctx context.Context, q *question, c Call[B, T], view printer[T]) error {
	return show(ctx, q, c, func(doc *T) error {
		view(q.Stdout, doc, q.now(), q.colours())
		return nil
	})
}

// confirm asks the user a question. Unless the answer is yes, it fails with the text in otherwise.
func (q *question) confirm(ctx context.Context, what, otherwise string) error {
	fmt.Fprint(q.Stderr, what, " [y/N] ")
	line, err := q.input(ctx, func(r io.Reader) ([]byte, error) { return bufio.NewReader(r).ReadBytes('\n') })
	if err != nil {
		return err
	}
	switch strings.ToLower(string(bytes.TrimSpace(line))) {
	case "y", "yes":
		return nil
	}
	return errors.New(otherwise)
}

// input reads standard input. It returns early when ctx ends.
func (q *question) input(ctx context.Context, read func(io.Reader) ([]byte, error)) ([]byte, error) {
	var text []byte
	var err error
	done := make(chan struct{}) // closed when text and err are set
	go func() {                 // ends when the read returns, or with the process
		text, err = read(q.Stdin)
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
