package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestMaxProcesses(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]string{
		"processes = 3":                     "3 to 3",
		"processes = 3\nmax_processes = 3":  "3 to 3",
		"processes = 1\nmax_processes = 16": "1 to 16",
		"max_processes = 2":                 "2 to 2", // below the default of processes
	} {
		c := parsed(t, fmt.Sprintf("[web]\n%s\n[[worker]]\n%[1]s\n[[pool]]\n%[1]s", keys), nil)
		for table, got := range map[string][2]int{
			"web":    {c.Web.Processes, c.Web.Most()},
			"worker": {c.Workers[0].Processes, c.Workers[0].Most()},
			"pool":   {c.Pools[0].Processes, c.Pools[0].Most()},
		} {
			if fmt.Sprint(got[0], " to ", got[1]) != want {
				t.Errorf("%s with %q has %v, want %s", table, keys, got, want)
			}
		}
	}
}

func TestWrongMaxProcesses(t *testing.T) {
	t.Parallel()
	const schedule = "[[schedule]]\nname = 's'\nevery = '1m'\nmax_processes = 2\n"
	for file, want := range map[string]string{
		"[web]\nprocesses = 3\nmax_processes = 2":      "[web] max_processes must be at least processes, 3, not 2",
		"[[worker]]\nprocesses = 3\nmax_processes = 2": "[[worker]] max_processes must be at least processes, 3, not 2",
		"[[pool]]\nprocesses = 0\nmax_processes = 2":   "[[pool]] max_processes must not be set with processes = 0",
		"[[worker]]\nmax_processes = 0":                "[[worker]] max_processes must be 1 to 1024",
		"[web]\nmax_processes = 1025":                  "[web] max_processes must be 1 to 1024",

		schedule + "queue = 'x'":                 "max_processes needs a script, a worker or a command",
		schedule + "worker = 'x'\nprocesses = 3": "max_processes must be at least processes, 3, not 2",
	} {
		doc := &document{name: "pogod.toml", data: []byte(file)}
		o := Options{Dir: t.TempDir(), File: doc.name, Env: func(string) (string, bool) { return "", false }}
		if _, err := decode(o, doc); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", file, err, want)
		}
	}
}
