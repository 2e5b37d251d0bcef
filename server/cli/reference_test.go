package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	lists "pogod/internal/pinned"
)

// commonFlags name the node. The reference explains them once.
var commonFlags = []string{"admin", "admin-ca", "config", "data", "token", "token-file"}

func TestReferenceOfCommands(t *testing.T) {
	t.Parallel()
	root := newProgram(Deps{}).root()
	status, _, err := root.Find([]string{"status"})
	if err != nil {
		t.Fatal(err)
	}
	common, _ := splitFlags(status)

	var b strings.Builder
	fmt.Fprintf(&b, "# Commands\n\n%s\n\n## Common flags\n\n```\n%s```\n", markdown(root.Long), common.FlagUsages())
	b.WriteString("\n## All commands\n")
	writeCommands(&b, root)
	lists.Reference(t, "commands.md", "the help of the commands in `server/cli`", b.String())
}

// writeCommands writes a table of the commands below parent, and then the help of each.
func writeCommands(b *strings.Builder, parent *cobra.Command) {
	all := slices.DeleteFunc(slices.Clone(parent.Commands()), func(c *cobra.Command) bool { return c.Hidden })
	if len(all) == 0 {
		return
	}

	b.WriteString("\n| Command | What it does |\n|---|---|\n")
	for _, cmd := range all {
		fmt.Fprintf(b, "| [%s](#%s) | %s |\n", cmd.CommandPath(), pageName(cmd), cmd.Short)
	}
	for _, cmd := range all {
		writeHelp(b, cmd)
		writeCommands(b, cmd)
	}
}

func writeHelp(b *strings.Builder, cmd *cobra.Command) {
	level := strings.Repeat("#", len(strings.Fields(cmd.CommandPath())))
	fmt.Fprintf(b, "\n%s %s\n\n%s\n\n", level, cmd.CommandPath(), markdown(cmp.Or(cmd.Long, cmd.Short+".")))

	common, own := splitFlags(cmd)
	fmt.Fprintf(b, "```\nUsage:\n  %s\n\nExamples:\n%s\n", cmd.UseLine(), cmd.Example)
	if own.HasAvailableFlags() {
		fmt.Fprintf(b, "\nFlags:\n%s", own.FlagUsages())
	}
	b.WriteString("```\n")

	var names []string
	common.VisitAll(func(f *pflag.Flag) { names = append(names, "`--"+f.Name+"`") })
	if names != nil {
		fmt.Fprintf(b, "\n[Common flags](#common-flags): %s.\n", strings.Join(names, ", "))
	}
}

func splitFlags(cmd *cobra.Command) (common, own *pflag.FlagSet) {
	common, own = &pflag.FlagSet{}, &pflag.FlagSet{}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if slices.Contains(commonFlags, f.Name) {
			common.AddFlag(f)
		} else {
			own.AddFlag(f)
		}
	})
	return common, own
}

// markdown keeps help from being read as markup.
func markdown(help string) string { return strings.NewReplacer("*", `\*`, "<", `\<`).Replace(help) }
