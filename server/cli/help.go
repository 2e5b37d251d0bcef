package cli

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/parse"
	"pogod/server/cli/console"
)

// helpGroups has each command of "pogod help" once. What a new user needs comes first.
var helpGroups = []struct{ title, commands string }{
	{"Start", "init serve work php composer-package"},
	{"See what happens", "status dashboard doctor history names pages"},
	{"Jobs, schedules and sockets", "queue cron lock outbox ws"},
	{"Configure", "config admin instance web certificate notices"},
	{"Data and clusters", "backup restore cluster compact migrate"},
	{"Other", "bench completion version help"},
}

// addHelp makes the program's help begin with its commands, and lets "pogod help" print the pages of the manual.
func (p *program) addHelp(root *cobra.Command) {
	ofCommand := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		if cmd == root {
			fmt.Fprint(p.Stdout, rootHelp(root))
		} else {
			ofCommand(cmd, args)
		}
	})

	root.SetHelpCommand(&cobra.Command{
		Use:     "help [COMMAND | PAGE]",
		Short:   "Explain a command, or print a page of the manual",
		Example: "  pogod help queue retry\n  pogod help docs/README.md | less",
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 1 && strings.Contains(args[0], ".md") {
				return p.printPage(args[0])
			}
			return explain(root, args)
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			cmd, _, _ := root.Find(args) // it fails only for commands without Args
			return console.Subcommands(cmd), cobra.ShellCompDirectiveNoFileComp
		},
	})
}

func rootHelp(root *cobra.Command) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s.\n", root.Short)
	for _, group := range helpGroups {
		fmt.Fprintf(&b, "\n%s:\n", group.title)
		for name := range strings.FieldsSeq(group.commands) {
			cmd, _, _ := root.Find([]string{name})
			fmt.Fprintf(&b, "  %-*s %s\n", cmd.NamePadding(), name, cmd.Short)
		}
	}

	fmt.Fprintf(&b, "\nUsage:\n  %s\n  pogod COMMAND [flags]\n  pogod help COMMAND\n", root.UseLine())
	fmt.Fprintf(&b, "\nExamples:\n%s\n\nFlags:\n%s\n%s\n", root.Example, root.Flags().FlagUsages(), root.Long)
	return b.String()
}

// explain prints the help of the command that args begin with.
func explain(root *cobra.Command, args []string) error {
	cmd, rest, err := root.Find(args)
	if err == nil && cmd == root {
		err = root.ValidateArgs(rest)
	}
	if err != nil {
		return err
	}

	cmd.InitDefaultHelpFlag()
	return cmd.Help()
}

// printPage takes a page's name as messages and the links of any page write it.
func (p *program) printPage(name string) error {
	var pages []string
	if p.deps.Manual != nil {
		guides, _ := fs.Glob(p.deps.Manual, "docs/*.md")
		others, _ := fs.Glob(p.deps.Manual, "docs/*/*.md")
		pages = append(guides, others...)
	}

	file, _, _ := strings.Cut(name, "#")
	file = path.Clean("/" + file)
	at := slices.IndexFunc(pages, func(page string) bool { return strings.HasSuffix("/"+page, file) })
	if at < 0 {
		if similar := parse.Nearest("docs"+strings.TrimPrefix(file, "/docs"), pages); similar != "" {
			return console.Usage("the manual has no page %q: did you mean %q?", name, similar)
		}
		return console.Usage(`the manual has no page %q: "pogod help docs/README.md" lists them`, name)
	}

	text, err := fs.ReadFile(p.deps.Manual, pages[at])
	if err == nil {
		_, err = p.Stdout.Write(text)
	}
	return err
}
