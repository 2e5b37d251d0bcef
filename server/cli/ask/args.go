package ask

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// Arg is a positional argument of a command.
type Arg struct {
	Name       string   // in error messages, such as "a queue"
	Offers     []Lister // what a shell completes it to
	MayBeEmpty bool
}

// Lister returns the names that a node has for the argument after args. After an error there is nothing to offer.
type Lister func(ctx context.Context, t *remote.Target, args []string) []string

// completes offers the node's names and ids as completions. what names the command's arguments.
func (q *Question) completes(what []Arg) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) (found []string, d cobra.ShellCompDirective) {
		d = cobra.ShellCompDirectiveNoFileComp
		if len(args) >= len(what) {
			return nil, d
		}
		t, err := q.from.Target(cmd)
		if err != nil {
			return nil, d
		}

		ctx, cancel := context.WithTimeout(cmd.Context(), q.CompleteWithin)
		defer cancel()
		for _, list := range what[len(args)].Offers {
			for _, name := range list(ctx, t, args) {
				if strings.HasPrefix(name, typed) && terminal.Line(name) == name {
					found = append(found, name)
				}
			}
		}
		return found, d
	}
}

// Takes checks that a command has exactly these arguments.
// The error shows form, such as "retry QUEUE ID".
func Takes(form string, what ...Arg) cobra.PositionalArgs {
	if len(what) == 0 {
		return console.NoArgs
	}

	names := lists.Map(what, func(arg Arg) string { return arg.Name })
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != len(what) {
			return console.Usage(`%s takes %s, as in "%s": "%[1]s --help" has examples`,
				cmd.CommandPath(), strings.Join(names, " and "), cmd.Parent().CommandPath()+" "+form)
		}
		for i, arg := range args {
			if arg == "" && !what[i].MayBeEmpty {
				return console.Usage("%s must not be empty", what[i].Name)
			}
		}
		return nil
	}
}

// OrNone lets a command also run without the arguments that takes checks.
func OrNone(takes cobra.PositionalArgs) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return takes(cmd, args)
	}
}
