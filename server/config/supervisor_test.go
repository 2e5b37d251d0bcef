package config

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
)

func loadedSupervisor(t *testing.T, text string) (*Supervisor, error) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "f"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := LoadSupervisor(dir, "f")
	if err == nil {
		err = s.Complete()
	}
	return s, err
}

func TestTheFileOfASupervisorIsRead(t *testing.T) {
	t.Parallel()
	s, err := loadedSupervisor(t, "\ufeff[supervisor]\r\nfree_jobs_after = '1 min'\r\n[[worker]]\r\ncommand = 'x'\r\n"+
		"[[worker]]\nname = 'b'\ncommand = 'y $${A}'\ndirectory = 'app'\nenv = { A = '1' }\nqueues = ['q']\nmax_processes = 9\n")
	if err != nil {
		t.Fatal(err)
	}

	want := &Supervisor{time.Minute, time.Hour, 30 * time.Second, 5 * time.Minute, []Command{
		{Name: "default", Line: "x", Directory: s.Dir, Env: map[string]string{}, Queues: s.Commands[0].Queues, Processes: 1},
		{"b", "y ${A}", nil, s.Dir + "/app", map[string]string{"A": "1"}, []string{"q"}, 1, 9, "", false},
	}, nil, s.Dir, s.Dir + "/f"}
	if !reflect.DeepEqual(s, want) || len(s.Commands[0].Queues) > 0 {
		t.Errorf("%+v", s)
	}
}

func TestMistakesInTheFileOfASupervisorAreNamed(t *testing.T) {
	t.Parallel()
	const worker = "[[worker]]\ncommand = 'x'\n"
	for text, want := range map[string]string{
		"":                         "there is no [[worker]]",
		"[node]\n" + worker:        `f:1:2: "node" does not belong here`,
		"[[worker]]\nname = 'a'\n": "must have a command",
		worker + worker:            "name must be unique",
		worker + "script = 'a'":    `f:3:1: unknown key "script" in [[worker]]: the keys are`,
		worker + "processes = 0":   "f:3:13: [[worker]] processes = 0 needs max_processes, and the queues",

		worker + "processes = 3\nmax_processes = 2":                "f:4:17: [[worker]] max_processes must be at least processes (3)",
		"[supervisor]\nfree_jobs_after = '5s'\n" + worker:          "f:2:19: [supervisor] free_jobs_after must be from 20s",
		worker + "processes = 1024\n" + worker + "name = 'second'": "1024 processes in all",
	} {
		if _, err := loadedSupervisor(t, text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}
