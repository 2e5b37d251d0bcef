package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"pogod/internal/parse"
	"pogod/server/cli/console"
)

// rewriters has the rewriting for each of pflag's types that package parse reads.
var rewriters = map[string]func(string) (string, error){
	"bool":          printed(parse.Bool),
	"int":           printed(parse.Integer),
	"duration":      printed(parse.Duration),
	"durationSlice": durationList,
}

// readAsTyped makes the flags of a command and its subcommands take the forms that the configuration takes.
func readAsTyped(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		rewrite, ok := rewriters[f.Value.Type()]
		if !ok {
			return
		}

		f.Value = console.TypedFlag{Value: f.Value, Rewrite: rewrite}
		if f.DefValue == "0s" || f.DefValue == "[]" { // pflag hides these in the help only for its own types
			f.DefValue = ""
		}
	})

	for _, sub := range cmd.Commands() {
		readAsTyped(sub)
	}
}

func printed[T any](read func(string) (T, error)) func(string) (string, error) {
	return func(text string) (string, error) {
		value, err := read(text)
		return fmt.Sprint(value), err
	}
}

func durationList(text string) (_ string, err error) {
	list := strings.Split(text, ",")
	for i := range list {
		if list[i], err = printed(parse.Duration)(list[i]); err != nil {
			return "", fmt.Errorf("is a list with commas, and each entry %w", err)
		}
	}
	return strings.Join(list, ","), nil
}

// flagError words an error of pflag for the user.
func flagError(cmd *cobra.Command, err error) error {
	if words := cmd.Flags().Args(); cmd.HasSubCommands() && len(words) > 0 {
		// In "pogod logs -f", the command is wrong, and not its flag.
		if unknown := cmd.ValidateArgs(words); errors.Is(unknown, console.ErrUsage) {
			return unknown
		}
	}

	wrong, ok := errors.AsType[*pflag.InvalidValueError](err)
	switch {
	case !ok:
		return console.Usage(`%v: "%s --help" lists the flags`, err, cmd.CommandPath())
	case wrong.GetFlag().Name == "help": // cobra adds it later than readAsTyped runs
		return console.Usage("--help takes no value")
	}
	return console.Usage("--%s %v", wrong.GetFlag().Name, wrong.Unwrap())
}
