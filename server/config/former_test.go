package config

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// withVariables is parsed for a file that may be wrong. It also looks for misspelt variables.
func withVariables(text string, env vars) (*decoder, error) {
	o := Options{File: "pogod.toml", Dir: "/srv/app", Env: env.lookup, Names: slices.Collect(maps.Keys(env))}
	return decode(o, &document{name: "pogod.toml", data: []byte(text)})
}

func TestThreadsOfPages(t *testing.T) {
	t.Parallel()
	const threads, processes = "POGOD_WEB_THREADS", "POGOD_WEB_PROCESSES"
	for _, c := range []struct {
		file       string
		env        vars
		want, note string
	}{
		{"threads = 3", nil, "3 pogod.toml:2", ""},
		{"threads = 3\nprocesses = 3", nil, "3 pogod.toml:3", ""},
		{"threads = 3\nprocesses = 5", nil, "5 pogod.toml:3", "pogod.toml:2: [web] threads has no effect"},
		{"processes = 5\nthreads = 3", nil, "5 pogod.toml:2", "pogod.toml:3: [web] threads has no effect"},
		{"processes = 5", vars{threads: "7"}, "7 " + threads, ""},
		{"threads = 3", vars{processes: "9"}, "9 " + processes, ""},
		{"threads = 3", vars{threads: ""}, "3 pogod.toml:2", ""},
		{"", vars{threads: "7", processes: ""}, "7 " + threads, ""},
		{"", vars{threads: "9", processes: "9"}, "9 " + processes, ""},
		{"", vars{threads: "7", processes: "9"}, "9 " + processes, "the environment's " + threads + " has no effect"},
		{"threads = 3", vars{"POGOD_THREADS": "7"}, "3 pogod.toml:2", "did you mean " + processes},
		{"threads = 3", vars{"POGOD_POOL_THREADS": "7"}, "3 pogod.toml:2", "can only be set in the file"},
	} {
		d, err := withVariables("[web]\n"+c.file, c.env)
		if err != nil {
			t.Fatal(c.file, c.env, err)
		}

		got := fmt.Sprint(d.cfg.Web.Processes, " ", d.sources[place{"[web]", 0, "processes"}].where)
		notes := strings.Join(d.cfg.Inert, "\n")
		if got != c.want || !strings.Contains(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%q %v: %s, %q", c.file, c.env, got, notes)
		}
	}
}

func TestFormerNamesAreChecked(t *testing.T) {
	t.Parallel()
	const former = "[web]\nthreads = 1\n"
	for text, want := range map[string]string{
		"[web]\nthreads = 0":           "pogod.toml:2:11: [web] processes must be 1 to 1024",
		"[[pool]]\nthreads = \"2\"":    "must be an integer",
		"[worker]\nthreads = 2":        "write [[worker]]",
		"worker = [2]":                 "write [[worker]]",
		"[web]\nhost = \"x\"":          `unknown key "host"`,
		"[[schedule]]\nthreads = 2":    `unknown key "threads"`,
		"[websocket]\nhistory = 2":     "must be a duration",
		former + "[schedule]":          "write [[schedule]]",
		"schedule = [2]\n" + former:    "write [[schedule]]",
		"[[schedule]]\nname = \"n\"\n": "[[schedule]]",

		former + "[[schedule]]\nname = \"n\"\ncorn = \"@daily\"": `did you mean "cron"`,
		former + "[[schedule]]\nname = \"n\"\ncron = \"@dayly\"": "[[schedule]] cron",
	} {
		if _, err := withVariables(text, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}

	_, err := withVariables("", vars{"POGOD_WEB_THREADS": "many"})
	if err == nil || !strings.Contains(err.Error(), "POGOD_WEB_THREADS must be an integer") {
		t.Error(err)
	}
}

const formerFile = `[web]
threads = 3
[[worker]]
threads = 0
host = "jobs"
[[worker]]
name = "b"
threads = 6
[[pool]]
threads = 5
host = "tasks"
[websocket]
limits = { connections = 5 }
history = {}
[[websocket.app]]
id = "chat"
key = "k"
secret = "s"
limits = {}
webhooks = []
[[schedule]]
name = "a"
cron = "* * * * *"
[[schedule]]
name = "b"
`

// A reload from the former names to the present ones changes nothing.
func TestFormerFile(t *testing.T) {
	t.Parallel()
	former := parsed(t, formerFile, nil)
	present := parsed(t, `web = { processes = 3 }
worker = [{ processes = 0 }, { name = "b", processes = 6 }]
pool = [{ processes = 5 }]
websocket = { app = [{ id = "chat", key = "k", secret = "s" }] }
schedule = [{ name = "a", cron = "* * * * *" }]`, nil)
	if changes := Changes(former, present); len(changes) > 0 {
		t.Error(changes)
	}

	var noted []string
	for _, note := range former.Inert {
		what, _, _ := strings.Cut(strings.TrimPrefix(note, "pogod.toml:"), " has no effect: ")
		noted = append(noted, what)
	}
	want := []string{
		"5: [[worker]] host", "11: [[pool]] host", "13: [websocket] limits", "14: [websocket] history",
		"19: [[websocket.app]] limits", "20: [[websocket.app]] webhooks", "24: [[schedule]]",
	}
	if !slices.Equal(noted, want) {
		t.Errorf("%q", former.Inert)
	}
}

func TestLongestSocket(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"pogod.sock", "s", "é"} {
		dir := "/" + strings.Repeat("d", MaxSocketPath-len(name)-2) + "/"
		c := parsed(t, fmt.Sprintf("[node]\nsocket = %q", dir+name), nil)

		letters := []rune(name)
		if want := dir + string(letters[:len(letters)-1]) + "A"; c.Admin.Socket != want {
			t.Errorf("%s, not %s", c.Admin.Socket, want)
		}
	}
}
