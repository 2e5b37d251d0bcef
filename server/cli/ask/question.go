// Package ask makes commands that ask a running node, and prints the answer as text or as JSON.
package ask

import (
	"bytes"
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// Question is one run of a command that asks a node.
type Question struct {
	*console.Console
	from remote.Endpoint
	JSON bool           // --json
	Node *remote.Target // once it runs
}

// Action is what a command does once its arguments are checked and its node is found.
type Action func(ctx context.Context, q *Question, args []string) error

// Command makes cmd a command that asks a node. what names its arguments.
func Command(con *console.Console, cmd *cobra.Command, what []Arg, f Action) *cobra.Command {
	q := &Question{Console: con}
	cmd.Args = Takes(cmd.Use, what...)
	cmd.ValidArgsFunction = q.completes(what)

	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if q.Node, err = q.from.Target(cmd); err != nil {
			return err
		}
		con.Warn(q.from.Warnings(q.Node)...)

		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()

		return remote.WithVersions(ctx, q.Node, con.Version, f(ctx, q, args))
	}

	cmd.Flags().BoolVar(&q.JSON, "json", false, "print the document as the node sent it")
	q.from.AddFlags(cmd)
	return cmd
}

// Show makes a call and prints the answer: as it came with --json, and otherwise through text.
func Show[B, T any](ctx context.Context, q *Question, c remote.Call[B, T], text func(*T) error) error {
	var body []byte
	err := q.While(func() (err error) {
		body, err = remote.FetchJSON(ctx, q.Node, c.Request)
		return err
	}, c.Progress)
	if err != nil {
		return err
	}

	if q.JSON {
		return q.Printf("%s\n", bytes.TrimSpace(body))
	}

	var doc T
	if err := c.Decode(q.Node, body, &doc); err != nil {
		return err
	}
	return text(&doc)
}

// Report prints doc with --json, and otherwise the formatted text.
func (q *Question) Report(doc any, format string, args ...any) error {
	if q.JSON {
		return q.PrintJSON(doc)
	}
	return q.Printf(format, args...)
}

// Change is Show for a call whose success is one fixed line.
func Change[B, T any](ctx context.Context, q *Question, c remote.Call[B, T], done string) error {
	return Show(ctx, q, c, func(*T) error { return q.Printf("%s\n", done) })
}

// Printer is a function that prints a document for people. Ages are as of now.
type Printer[T any] func(w io.Writer, doc *T, now time.Time, p view.Paint)

// Render is Show with a printer.
func Render[B, T any](ctx context.Context, q *Question, c remote.Call[B, T], text Printer[T]) error {
	return Show(ctx, q, c, func(doc *T) error {
		text(q.Stdout, doc, q.Now(), q.Colours())
		return nil
	})
}

// NodeNames returns a function that puts a node's name before its id. That function returns only
// the id if the node is not a cluster member, or if the members cannot be fetched.
func (q *Question) NodeNames(ctx context.Context) func(id string) string {
	doc, _ := remote.Fetch(ctx, q.Node, remote.To(api.ListMembers))

	return func(id string) string {
		for _, m := range doc.Members {
			if m.ID == id && m.Name != "" {
				return terminal.Line(m.Name) + " " + id
			}
		}
		return id
	}
}
