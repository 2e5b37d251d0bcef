package config

import (
	"strings"
	"testing"
)

func TestABudgetGivesItsWorkersTheirDefaults(t *testing.T) {
	t.Parallel()
	const budget = "[budget.'a.b']\nmax_processes = 1000\n"
	c := parsed(t, "[[worker]]\nbudget = 'a.b'\n[[worker]]\nname = 'b'\nbudget = 'a.b'\nmax_processes = 3\n"+budget, nil)
	if a, b := c.Workers[0], c.Workers[1]; a.Processes != 1 || a.Most() != 1000 || b.Most() != 3 {
		t.Errorf("%+v", c.Workers)
	}

	const worker = "[[worker]]\ncommand = 'x'\nbudget = 'a.b'\n"
	s, err := loadedSupervisor(t, budget+worker+worker+"name = 'b'\nprocesses = 0\nqueues = ['q']\n")
	if err != nil || s.Most() != 1000 || s.Commands[1].Most() != 1000 {
		t.Errorf("%+v, %v", s, err)
	}
}

func TestMistakesInBudgetsAreNamedInBothFiles(t *testing.T) {
	t.Parallel()
	const budget, worker = "[budget.a]\nmax_processes = 2\n", "[[worker]]\nbudget = 'a'\n#command\n"
	for text, want := range map[string]string{
		worker:                                   "2:10: there is no [budget.a]: add it",
		"[budget]\nmax_processes = 2\n" + worker: "write [budget.NAME]",
		"[[budget]]\n" + worker:                  "write [budget.NAME]",
		"[budget.a]\n" + worker:                  "[budget.a] must have max_processes",
		"[budget.'a/b']\n" + worker:              "the name of a budget",
		"[budget.a]\nmax_processes = 0\n":        "must be 1 to 1024",
		budget + "size = 1\n" + worker:           `unknown key "size" in [budget.a]`,
		budget + worker + "processes = 0\n":      "processes = 0",

		budget + worker + worker + "name = 'b'\nprocesses = 2\n": "max_processes is 2, but its workers need at least 3",
	} {
		_, ofNode := decode(Options{Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(text)})
		_, ofSupervisor := loadedSupervisor(t, strings.ReplaceAll(text, "#command", "command = 'x'"))
		for _, err := range []error{ofNode, ofSupervisor} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%q: %v", text, err)
			}
		}
	}
}
