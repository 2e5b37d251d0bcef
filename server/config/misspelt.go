package config

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"pogod/internal/typed"
)

// notKeys are variables that other parts of pogod read.
var notKeys = []string{
	"POGOD_SOCKET", "POGOD_URL", "POGOD_ADMIN", "POGOD_ADMIN_CA", "POGOD_TOKEN", "POGOD_TOKEN_FILE",
	"POGOD_QUEUES", "POGOD_WORKER_NAME", "POGOD_SCHEDULER", "POGOD_SIMPLE_HTTP",
}

// misspelt refuses an environment variable whose name is almost that of a key, because it was meant
// to change something. It adds a note for one that names a key without a variable. It ignores all
// others, such as those that Kubernetes sets for a service called pogod.
func (d *decoder) misspelt() error {
	if d.options.Unset {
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
				if t.header == "[node]" { // its variables have no section
					withSection["POGOD_NODE_"+strings.ToUpper(k.name)] = []string{env}
				}
			} else {
				fileOnly[t.variableName(k)] = t.header + " " + k.name
			}
		}
	}

	for _, name := range slices.Sorted(slices.Values(d.options.Names)) {
		value, _ := d.options.Env(name)
		present := presentVariable(name)
		if !strings.HasPrefix(name, "POGOD_") || value == "" || good[present] || slices.Contains(notKeys, name) {
			continue
		}

		if key, ok := fileOnly[present]; ok {
			d.ignored(name, key+" can only be set in the file")
		} else if all := withSection[present]; len(all) > 0 {
			slices.Sort(all)
			d.ignored(name, "did you mean "+strings.Join(all, " or ")+"?")
		} else if similar := similarVariable(name, good); similar != "" {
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
		if n := typed.Distance(name, c); n < least {
			least, best = n, c
		}
	}
	return best
}

// variableHint suggests the similar variable, unless that means something else.
func variableHint(name, similar string) string {
	meant := map[string]string{"POGOD_WEB_WORKERS": "POGOD_WEB_PROCESSES", "POGOD_NODE": "POGOD_NAME"}[name]
	switch {
	case meant != "":
		return "did you mean " + meant + "?"
	case typed.Nearest(name, []string{similar}) != "":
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
	return typed.Nearest(word, candidates)
}

func (d *decoder) ignored(name, why string) {
	d.cfg.Inert = append(d.cfg.Inert, printable(fmt.Sprintf("the environment's %s has no effect: %s", name, why)))
}
