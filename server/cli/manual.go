package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"pogod/server/cli/local"
)

// Manual returns a man page for each command, by file name, such as "pogod-queue-push.1". The pages have the text
// of --help.
func Manual() map[string]string {
	root := newProgram(Deps{}).root()
	root.InitDefaultCompletionCmd()

	pages := map[string]string{}
	addPages(pages, root)
	return pages
}

// addPages adds the page of a command, and those of the commands below it.
func addPages(pages map[string]string, cmd *cobra.Command) {
	pages[pageName(cmd)+".1"] = manualPage(cmd)
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			addPages(pages, sub)
		}
	}
}

func pageName(cmd *cobra.Command) string { return strings.ReplaceAll(cmd.CommandPath(), " ", "-") }

// manualPage writes roff itself. cobra's generator reads help as Markdown, which loses the stars of a cron
// expression, and the lines of an example.
func manualPage(cmd *cobra.Command) string {
	var b strings.Builder
	section := func(title, body string) {
		if body != "" {
			fmt.Fprintf(&b, ".SH %s\n%s", title, body)
		}
	}

	fmt.Fprintf(&b, ".TH %s 1 \"\" pogod \"pogod manual\"\n.nh\n.ad l\n", strings.ToUpper(pageName(cmd)))
	section("NAME", roff(pageName(cmd)+" - "+cmd.Short))
	section("SYNOPSIS", roff(cmd.UseLine()))
	section("DESCRIPTION", paragraphs(cmd.Long))
	section("COMMANDS", commandList(cmd))
	section("OPTIONS", flagList(cmd))
	if cmd.Example != "" {
		section("EXAMPLES", unfilled(cmd.Example))
	}
	if cmd.HasParent() {
		section("SEE ALSO", ".BR "+pageName(cmd.Parent())+" (1)\n")
	} else {
		section("FILES", ".TP\n"+roff(local.MachineFile)+"The configuration of the machine's node.\n")
	}
	return b.String()
}

func commandList(cmd *cobra.Command) (list string) {
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			list += ".TP\n.BR " + pageName(sub) + " (1)\n" + roff(sub.Short)
		}
	}
	return list
}

func flagList(cmd *cobra.Command) (list string) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}

		// pflag knows how a value is named, and which defaults are worth showing.
		one := pflag.NewFlagSet("", pflag.ContinueOnError)
		one.AddFlag(f)
		name, text, _ := strings.Cut(strings.TrimSpace(one.FlagUsages()), "  ")
		list += ".TP\n.B " + roff(name) + roff(strings.TrimSpace(text))
	})
	return list
}

// paragraphs fills text to the width of the page. A paragraph with an indented line keeps its lines.
func paragraphs(text string) (out string) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		switch paragraph = strings.Trim(paragraph, "\n"); {
		case paragraph == "":
		case strings.Contains("\n"+paragraph, "\n ") || strings.Contains(paragraph, "\t"):
			out += ".PP\n" + unfilled(paragraph)
		default:
			out += ".PP\n" + roff(paragraph)
		}
	}
	return out
}

func unfilled(text string) string { return ".nf\n" + roff(text) + ".fi\n" }

// roff returns lines that show text as it is, so that a command can be copied from the page.
func roff(text string) string {
	escaped := strings.NewReplacer(`\`, `\e`, "-", `\-`, "'", `\(aq`, `"`, `\(dq`, "`", `\(ga`, "~", `\(ti`,
		"^", `\(ha`, "\n.", "\n\\&.").Replace("\n" + text)
	return escaped[1:] + "\n"
}
