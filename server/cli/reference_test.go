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
	status, _, _ := root.Find([]string{"status"})
	common, _ := splitFlags(status)

	var b strings.Builder
	fmt.Fprintf(&b, "# Commands\n\n%s\n\n```\n%s\n```\n", markdown(root.Long), root.Example)
	fmt.Fprintf(&b, "\n## Common flags\n\n```\n%s```\n", common.FlagUsages())
	b.WriteString("\n## All commands\n")
	writeCommands(&b, root)
	lists.Reference(t, "commands.md", "the help of the commands in `server/cli`", b.String())
}

// The reference pins the texts. Each way to ask for help must print them.
func TestHelp(t *testing.T) {
	t.Parallel()
	checkHelp(t, newProgram(Deps{}).root())
}

func checkHelp(t *testing.T, cmd *cobra.Command) {
	cmd.InitDefaultHelpFlag()
	parts := []string{cmd.Long, "Usage:\n  " + cmd.UseLine(), "Examples:\n" + cmd.Example, cmd.Flags().FlagUsages()}
	for _, sub := range cmd.Commands() {
		if !sub.Hidden {
			parts = append(parts, "\n  "+sub.Name()+" ", sub.Short)
			checkHelp(t, sub)
		}
	}

	path := strings.TrimPrefix(cmd.CommandPath(), "pogod")
	lines := []string{"help" + path, path + " -h", path + " --help"}
	if cmd.DisableFlagParsing { // the flags go to PHP
		lines = lines[:1]
	} else if cmd.HasSubCommands() {
		lines = append(lines, path)
	}

	for _, line := range lines {
		code, out, errs := run(Deps{}, strings.Fields(line)...)
		lacksPart := slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(out, part) })
		showsHidden := strings.Contains(out, "web-host") || strings.Contains(out, "php-host")
		if code != 0 || errs != "" || lacksPart || showsHidden {
			t.Errorf("%s: %d %s%s", line, code, out, errs)
		}
	}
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

// splitFlags counts a flag as common only if it has the same help as in "pogod status".
func splitFlags(cmd *cobra.Command) (common, own *pflag.FlagSet) {
	status, _, _ := cmd.Root().Find([]string{"status"})
	common, own = &pflag.FlagSet{}, &pflag.FlagSet{}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if slices.Contains(commonFlags, f.Name) && f.Usage == status.Flag(f.Name).Usage {
			common.AddFlag(f)
		} else {
			own.AddFlag(f)
		}
	})
	return common, own
}

// markdown keeps help from being read as markup.
func markdown(help string) string { return strings.NewReplacer("*", `\*`, "<", `\<`).Replace(help) }
