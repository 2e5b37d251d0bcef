package console

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/parse"
)

// Group makes cmd a command that only has these subcommands. It checks its arguments itself, so that
// an unknown subcommand is an error of one line.
func Group(cmd *cobra.Command, subcommands ...*cobra.Command) *cobra.Command {
	for _, sub := range subcommands {
		if sub.Args == nil { // by default a command has no arguments
			sub.Args, sub.ValidArgsFunction = NoArgs, cobra.NoFileCompletions
		}
		cmd.AddCommand(sub)
	}

	cmd.ValidArgsFunction = cobra.NoFileCompletions
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		_, path, _ := strings.Cut(cmd.CommandPath()+" ", " ") // without the program's name
		if hint := hints[path+args[0]]; hint != "" {
			return Usage("there is no command %q: %s", path+args[0], hint)
		}
		if similar := similarCommand(cmd, args[0]); similar != "" {
			return Usage("there is no command %q: did you mean %q?", path+args[0], path+similar)
		}
		return Usage(`there is no command %q: "%s --help" lists them`, path+args[0], cmd.CommandPath())
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	return cmd
}

// hints answers the commands that people know from other servers. A node does not detach itself, so whatever has
// started it also stops it and has its log.
var hints = map[string]string{
	"start":   `"pogod serve" runs a node in this terminal, and "sudo systemctl start pogod" starts the service`,
	"stop":    `press Ctrl-C where "pogod serve" runs, or stop the service with "sudo systemctl stop pogod"`,
	"restart": `"pogod php reload" loads new code, and "sudo systemctl restart pogod" restarts the service`,
	"reload":  `"pogod php reload" loads new code, and "pogod config reload" loads the configuration too`,
	"logs":    `"pogod serve" logs to its standard error, and "journalctl -u pogod" shows the service's log`,

	"queue list": `"pogod queue ls" lists the queues, and "pogod queue peek QUEUE" the jobs of one`,
}

// Subcommands returns the names of the commands below cmd that help lists.
func Subcommands(cmd *cobra.Command) (names []string) {
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}

// similarCommand returns the subcommand that an unknown word probably means, or "".
func similarCommand(cmd *cobra.Command, word string) string {
	names := Subcommands(cmd)
	synonym := map[string]string{"list": "ls", "unpause": "resume", "rm": "delete"}[word]
	if slices.Contains(names, synonym) {
		return synonym
	}
	return parse.Nearest(word, names)
}

// NoArgs refuses positional arguments.
func NoArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return Usage(`%s takes no argument, but got %q: "%[1]s --help" lists its flags`,
			cmd.CommandPath(), strings.Join(args, " "))
	}
	return nil
}

// CompleteFlag offers these values for a flag, and no files.
func CompleteFlag(cmd *cobra.Command, flag string, values ...string) {
	// It fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}
