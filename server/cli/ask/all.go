package ask

import (
	"context"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// AllowAll gives a command the flag --all, which takes the place of its argument. Call it after Command.
func AllowAll(cmd *cobra.Command, all *bool, inPlaceOf Arg, usage string) {
	cmd.Flags().BoolVar(all, "all", false, usage)

	takes := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if !*all {
			return takes(cmd, args)
		}
		if len(args) > 0 {
			return console.Usage("%s takes %s or --all, but not both", cmd.CommandPath(), inPlaceOf.Name)
		}
		return nil
	}
}

// resumed is the JSON of ResumeAll.
type resumed struct {
	Resumed []string `json:"resumed"`
}

// ResumeAll makes the call of resume for each name that paused finds in the status, and says what it has done. kind is
// what has those names, such as "queue". After an error, the command may be repeated.
func ResumeAll[B, A any](
	ctx context.Context, q *Question, kind string, paused func(*api.Status) []string,
	resume func(name string) remote.Call[B, A],
) error {
	node, err := ConsistentStatus(ctx, q)
	if err != nil {
		return err
	}

	names := paused(node)
	done := func(name string) string { return terminal.Line(name) + " is resumed" }
	if err := ChangeEach(ctx, q, names, resume, done); err != nil {
		return err
	}

	if q.JSON || len(names) == 0 {
		return q.Report(resumed{lists.OrEmpty(names)}, "no %s is paused\n", kind)
	}
	return nil
}

// ConsistentStatus returns a status with every change that any node has confirmed.
func ConsistentStatus(ctx context.Context, q *Question) (*api.Status, error) {
	node, err := remote.Fetch(ctx, q.Node, remote.To(api.GetStatus).WithFlag("consistent", true))
	return &node, err
}

// ChangeEach makes a call for each name, up to the first error. Without --json it prints the line of done after each.
func ChangeEach[B, A any](
	ctx context.Context, q *Question, names []string, change func(name string) remote.Call[B, A],
	done func(name string) string,
) error {
	for _, name := range names {
		if _, err := remote.Fetch(ctx, q.Node, change(name)); err != nil {
			return err
		}
		if !q.JSON {
			_ = q.Printf("%s\n", done(name)) // a closed pipe must not stop the rest
		}
	}
	return nil
}
