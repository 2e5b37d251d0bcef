package ask

import (
	"context"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/cli/console"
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

// resumed is the JSON of ResumeEach.
type resumed struct {
	Resumed []string `json:"resumed"`
}

// ResumeEach calls resume for each name, and says what it has done. After an error, the command may be repeated.
func ResumeEach(ctx context.Context, q *Question, names []string, resume func(context.Context, string) error) error {
	for _, name := range names {
		if err := resume(ctx, name); err != nil {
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
