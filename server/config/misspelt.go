package config

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"pogod/internal/parse"
)

// notKeys are variables that other parts of pogod read.
var notKeys = []string{
	"POGOD_SOCKET", "POGOD_URL", "POGOD_ADMIN", "POGOD_ADMIN_CA", "POGOD_TOKEN", "POGOD_TOKEN_FILE",
	"POGOD_QUEUES", "POGOD_WORKER_NAME", "POGOD_SCHEDULER", "POGOD_SIMPLE_HTTP", "POGOD_RELEASE",
	"POGOD_WORK_AHEAD",
}

// misspelt refuses an environment variable that was meant to change a key, and does not: its name is almost that of a
// key, or that key has no variable. It adds a note for a name that may well be the application's own: that of a key
// without its section, or in a list of tables. It ignores those that the files use, and all others, such as those that
// Kubernetes sets for a service called pogod.
func (d *decoder) misspelt() error {
	if d.options.Unset || d.cfg.Node.Include != "" && len(d.cfg.Files) == 1 { // the included file may use them
		return nil
	}

	good := map[string]bool{}
	fileOnly := map[string]string{}      // the keys without a variable, by the name that it would have
	withSection := map[string][]string{} // for POGOD_LISTEN: POGOD_WEB_LISTEN and so on
	for _, t := range schema() {
		for _, k := range t.keys {
			if env, bare := t.variable(k), "POGOD_"+strings.ToUpper(k.name); env != "" {
				good[env] = true
				withSection[bare] = append(withSection[bare], env)
			} else {
				fileOnly[t.variableName(k)] = t.header + " " + k.name
			}
		}
	}

	for _, name := range slices.Sorted(slices.Values(d.options.Names)) {
		value, _ := d.options.Env(name)
		if !strings.HasPrefix(name, "POGOD_") || value == "" || good[name] || slices.Contains(notKeys, name) {
			continue
		}
		if d.expanded[name] {
			continue
		}

		if key, ok := fileOnly[name]; ok && strings.HasPrefix(key, "[[") {
			d.ignored(name, key+" can only be set in the file")
		} else if ok {
			return invalid("the environment's %s has no effect, because %s can only be set in the file: "+
				"write it there, and unset the variable", name, key)
		} else if short, ok := strings.CutPrefix(name, "POGOD_NODE_"); ok && good["POGOD_"+short] {
			return invalid("the environment's %s is not a known variable: did you mean POGOD_%s?", name, short)
		} else if all := withSection[name]; len(all) > 0 {
			slices.Sort(all)
			d.ignored(name, "did you mean "+strings.Join(all, " or ")+"?")
		} else if similar := cmp.Or(meantVariable[name], similarVariable(name, good)); similar != "" {
			return invalid("the environment's %s is not a known variable: %s", name, variableHint(name, similar))
		}
	}
	return nil
}

// similarVariable returns the variable that differs from name by one letter, or by two if name is
// long. It returns "" if there is none. A short name that differs by two letters may belong to
// another program: Kubernetes sets POGOD_WEB_PORT for a service "pogod-web", and does not mean
// POGOD_WEB_ROOT.
func similarVariable(name string, good map[string]bool) string {
	least, best := 2, ""
	if len(name) >= len("POGOD_")+10 {
		least = 3
	}
	for _, c := range slices.Sorted(maps.Keys(good)) {
		if n := parse.Distance(name, c); n < least {
			least, best = n, c
		}
	}
	return best
}

// meantVariable is for names whose spelling would suggest another variable, or none.
var meantVariable = map[string]string{
	"POGOD_WEB_WORKERS": "POGOD_WEB_PROCESSES", "POGOD_WEB_THREADS": "POGOD_WEB_PROCESSES", "POGOD_NODE": "POGOD_NAME",
}

// variableHint suggests the similar variable, unless that means something else.
func variableHint(name, similar string) string {
	if meantVariable[name] != "" || parse.Nearest(name, []string{similar}) != "" {
		return "did you mean " + similar + "?"
	}
	return `"pogod config keys" lists them`
}

// elsewhere maps the words of other servers to ours, where the spelling would suggest another key or none.
var elsewhere = map[string]string{
	"workers": "processes", "numprocs": "processes", "tries": "max_attempts", "timeout": "visibility_timeout",
	"certificate": "cert",
}

// nearest returns the candidate that an unknown word probably means, or "".
func nearest(word string, candidates []string) string {
	if ours := elsewhere[strings.ToLower(word)]; slices.Contains(candidates, ours) {
		return ours
	}
	return parse.Nearest(word, candidates)
}

func (d *decoder) ignored(name, why string) {
	d.cfg.Inert = append(d.cfg.Inert, printable(fmt.Sprintf("the environment's %s has no effect: %s", name, why)))
}
