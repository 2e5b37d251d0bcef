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

// AllowAll gives a command the flag --all, which takes the place of its arguments. Call it after Command.
func AllowAll(cmd *cobra.Command, all *bool, usage string) {
	cmd.Flags().BoolVar(all, "all", false, usage)

	takes := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if !*all {
			return takes(cmd, args)
		}
		if len(args) > 0 {
			return console.Usage("%s takes a name or --all, but not both", cmd.CommandPath())
		}
		return nil
	}
}

// resumed is the JSON of ResumeAll.
type resumed struct {
	Resumed []string `json:"resumed"`
}

// ResumeAll makes the call of resume for each name that paused finds in the status, and says what it has done. After
// an error, the command may be repeated.
func ResumeAll[B, A any](
	ctx context.Context, q *Question, paused func(*api.Status) []string, resume func(name string) remote.Call[B, A],
) error {
	node, err := remote.Fetch(ctx, q.Node, remote.To(api.GetStatus).WithFlag("consistent", true))
	if err != nil {
		return err
	}

	names := paused(&node)
	for _, name := range names {
		if _, err := remote.Fetch(ctx, q.Node, resume(name)); err != nil {
			return err
		}
		if !q.JSON {
			_ = q.Printf("%s is resumed\n", terminal.Line(name)) // a closed pipe must not stop the rest
		}
	}

	if q.JSON || len(names) == 0 {
		return q.Report(resumed{lists.OrEmpty(names)}, "nothing is paused\n")
	}
	return nil
}
