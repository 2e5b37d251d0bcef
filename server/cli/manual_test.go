package cli

import (
	"strings"
	"testing"

	"pogod/server/cli/local"
)

func TestManualHasTheHelpOfEachCommand(t *testing.T) {
	t.Parallel()
	pages := Manual()
	for page, wanted := range map[string][]string{
		"pogod.1":       {".BR pogod-queue (1)", ".BR pogod-completion (1)", local.MachineFile},
		"pogod-queue.1": {".BR pogod-queue-push (1)\nPush a job"},
		"pogod-queue-push.1": {
			`pogod\-queue\-push \- Push a job`,
			".B \\-\\-priority number\na number from 0 to 9; higher runs first (default 4)\n",
			`push mail \(aq{\(dqto\(dq:`,
		},
	} {
		for _, text := range wanted {
			if !strings.Contains(pages[page], text) {
				t.Errorf("%s lacks %q:\n%s", page, text, pages[page])
			}
		}
	}

	hidden := "pogod-" + newProgram(Deps{}).webHost().Name() + ".1"
	if _, ok := pages[hidden]; ok {
		t.Errorf("a hidden command has the page %s", hidden)
	}
}

func TestHelpTextIsNeverARequestOfRoff(t *testing.T) {
	t.Parallel()
	if got, want := roff(".pogod\n.so x\n'a\\fB"), "\\&.pogod\n\\&.so x\n\\(aqa\\efB\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
