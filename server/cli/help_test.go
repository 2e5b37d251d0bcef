package cli

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"pogod/server/cli/console"
)

func TestHelpBeginsWithEachCommandOnce(t *testing.T) {
	t.Parallel()
	root := newProgram(Deps{}).root()
	root.InitDefaultCompletionCmd()
	want := append(console.Subcommands(root), "help")

	_, out, _ := run(Deps{}, "help")
	groups, _, _ := strings.Cut(out, "\nUsage:")
	var listed []string
	for line := range strings.Lines(groups) {
		if strings.HasPrefix(line, "  ") {
			listed = append(listed, strings.Fields(line)[0])
		}
	}

	slices.Sort(want)
	if slices.Sort(listed); !slices.Equal(listed, want) {
		t.Errorf("helpGroups has\n%v\nbut the commands are\n%v", listed, want)
	}
}

func TestHelpPrintsAPage(t *testing.T) {
	t.Parallel()
	withManual := Deps{Manual: os.DirFS("../..")}
	for typed, page := range map[string]string{
		"docs/moving.md":             "docs/moving.md",
		"moving.md#how-do-i-go-back": "docs/moving.md",
		"../steps.md":                "docs/steps.md",
		"details/steps.md":           "docs/details/steps.md",
		"limits.md":                  "docs/details/limits.md",
		"./docs/reference/php.md":    "docs/reference/php.md",
		"README.md":                  "docs/README.md",
	} {
		want, err := os.ReadFile("../../" + page)
		if code, out, errs := run(withManual, "help", typed); err != nil || code != ExitDone || out != string(want) {
			t.Errorf("%s: %v, %d %.40s%s", typed, err, code, out, errs)
		}
	}

	for typed, want := range map[string]string{
		"movng.md":           `did you mean "docs/moving.md"?`,
		"../CONTRIBUTING.md": `"pogod help docs/README.md" lists them`,
		"servee":             `did you mean "serve"?`,
	} {
		if code, out, errs := run(withManual, "help", typed); code != ExitUsage || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: %d %s%s", typed, code, out, errs)
		}
	}
}

func TestCommandsOfOtherServersGetAHint(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"start":                   `"pogod serve"`,
		"start --config a.toml":   `"pogod serve"`,
		"stop":                    "Ctrl-C",
		"restart":                 "systemctl restart",
		"reload":                  `"pogod php reload"`,
		"logs":                    "journalctl",
		"logs -f":                 "journalctl",
		"queue list":              `"pogod queue ls"`,
		"queue list mail --json":  `"pogod queue peek QUEUE"`,
		"cron list --data .pogod": `did you mean "cron ls"?`,
	} {
		if code, out, errs := run(Deps{}, strings.Fields(line)...); code != ExitUsage || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: %d %s%s", line, code, out, errs)
		}
	}
}

func TestVersionFlag(t *testing.T) {
	t.Parallel()
	_, want, _ := run(Deps{Version: "0.1.0"}, "version")
	if code, out, errs := run(Deps{Version: "0.1.0"}, "--version"); code != ExitDone || out != want || want == "" {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

func TestAWrongFlagAfterAWordIsAnError(t *testing.T) {
	t.Parallel()
	root := newProgram(Deps{}).root()
	root.InitDefaultCompletionCmd()

	for all := []*cobra.Command{root}; len(all) > 0; all = append(all[1:], all[0].Commands()...) {
		cmd := all[0]
		if !cmd.HasSubCommands() {
			continue
		}
		err := cmd.Flags().Parse([]string{"word", "--no-such-flag"})
		if err = flagError(cmd, err); !errors.Is(err, console.ErrUsage) {
			t.Errorf("%s word --no-such-flag: %v", cmd.CommandPath(), err)
		}
	}
}
