package cli

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	lists "pogod/internal/pinned"
)

// Hidden commands and flags count too.
func TestPinned(t *testing.T) {
	t.Parallel()
	var commands, flags []string
	var walk func(cmd *cobra.Command)
	walk = func(cmd *cobra.Command) {
		path := cmd.CommandPath()
		commands = append(commands, path)
		for _, alias := range cmd.Aliases {
			commands = append(commands, strings.TrimSuffix(path, cmd.Name())+alias)
		}

		add := func(f *pflag.Flag) {
			value := ""
			if f.NoOptDefVal == "" {
				value = " VALUE"
			}
			flags = append(flags, path+" --"+f.Name+value)
			if f.Shorthand != "" {
				flags = append(flags, path+" -"+f.Shorthand+value)
			}
		}
		cmd.LocalFlags().VisitAll(add)
		cmd.InheritedFlags().VisitAll(add)

		for _, sub := range cmd.Commands() {
			walk(sub)
		}
	}
	walk(newProgram(Deps{}).root())

	lists.Offered.Check(t, "command", commands)
	lists.Offered.Check(t, "flag", flags)
}
