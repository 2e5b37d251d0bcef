package config

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// This file has all that earlier releases accepted and that keys.go has no row for. It stays accepted,
// and is in no reference.

const (
	processesKey = "processes"
	threadsKey   = "threads" // the former name of processesKey
)

// retired says, for each table, why a former key has no effect.
var retired = map[string]map[string]string{
	workerTable:   {"host": "each worker has PHP processes of its own"},
	poolTable:     {"host": "each pool has PHP processes of its own"},
	"[websocket]": {"limits": "each limit has a key of its own, such as max_connections"},
	appTable: {
		"limits":   "each limit has a key of its own, such as max_connections",
		"webhooks": "set webhook_url and webhook_events",
	},
}

// withThreads are the tables in which threadsKey means processesKey.
var withThreads = []string{"[web]", workerTable, poolTable}

// former rewrites a parsed file, so that it has only the keys of today.
func (d *decoder) former(root *value) {
	found := false
	for _, header := range []string{"[web]", workerTable, poolTable, "[websocket]", appTable} {
		for _, t := range root.tablesAt(header) {
			found = d.formerKeys(header, t) || found
		}
	}

	// A [[schedule]] once had no effect, and needed no time. Only a former key tells such a file from
	// one in which the time was forgotten.
	if schedules := root.entry("schedule"); found && schedules != nil {
		schedules.val.items = slices.DeleteFunc(schedules.val.items, func(s *value) bool {
			timeless := s.kind == kindTable && !slices.ContainsFunc(s.entries, saysWhen) && hasOnlyKeysOfASchedule(s)
			if timeless {
				d.withoutEffect(scheduleTable, s.at, "it has no cron, every or at")
			}
			return timeless
		})
	}
}

func saysWhen(e *entry) bool { return e.key == "cron" || e.key == "every" || e.key == "at" }

func hasOnlyKeysOfASchedule(v *value) bool {
	known := table{keys: new(Schedule).keys()}
	return !slices.ContainsFunc(v.entries, func(e *entry) bool { return known.key(e.key).name == "" })
}

// tablesAt returns the tables of a file that have a header. What has another shape is left to the decoder,
// which refuses it.
func (v *value) tablesAt(header string) []*value {
	for name := range strings.SplitSeq(strings.Trim(header, "[]"), ".") {
		e := v.entry(name)
		if e == nil {
			return nil
		}
		v = e.val
	}

	if strings.HasPrefix(header, "[[") {
		return v.items
	}
	return []*value{v}
}

// formerKeys renames or removes the former keys of one table, and reports whether it had any.
func (d *decoder) formerKeys(header string, t *value) (found bool) {
	present := t.entry(processesKey)
	var kept []*entry
	for _, e := range t.entries {
		why := retired[header][e.key]
		switch {
		case header == "[websocket]" && e.key == "history" && e.val.kind == kindTable:
			why = `it is a duration, such as "2m"`
		case e.key == threadsKey && slices.Contains(withThreads, header):
			found = true
			if present == nil {
				e.key = processesKey
			} else if present.val.text == e.val.text {
				continue
			} else {
				why = "it is the former name of processes, which is set too"
			}
		}

		if why == "" {
			kept = append(kept, e)
			continue
		}
		found = true
		d.withoutEffect(header+" "+e.key, e.at, why)
	}

	t.entries = kept
	return found
}

// withoutEffect notes something in the file that is ignored.
func (d *decoder) withoutEffect(what string, at span, why string) {
	line := fmt.Sprintf("%s: %s has no effect: %s", at.where(), what, why)
	d.cfg.Inert = append(d.cfg.Inert, printable(line))
}

// presentVariable returns today's name of an environment variable.
func presentVariable(name string) string {
	if start, ok := strings.CutSuffix(name, "_THREADS"); ok {
		return start + "_PROCESSES"
	}
	return name
}

// formerVariables applies POGOD_WEB_THREADS. Like every variable it overrides the file, whichever name that uses.
func (d *decoder) formerVariables() error {
	const name = "POGOD_WEB_THREADS"
	text, _ := d.options.Env(name)
	present, _ := d.options.Env(presentVariable(name))
	if present == "" {
		web := d.fixed["[web]"]
		return d.variable(web, web.key(processesKey), name)
	}

	if text != "" && text != present {
		d.ignored(name, "it is the former name of "+presentVariable(name)+", which is set too")
	}
	return nil
}

// WithFormerKeys returns the settings, each followed by a copy under its former name if it has one.
func WithFormerKeys(settings []Setting) (all []Setting) {
	for _, s := range settings {
		all = append(all, s)
		if s.Key == processesKey && slices.Contains(withThreads, s.Table) {
			s.Key = threadsKey
			all = append(all, s)
		}
	}
	return all
}

// SocketBeside returns path, which is made from Socket, if a socket can have it. Socket may use all of that
// length, from when it was the only one. The result is then Socket with mark as its last character.
func (n *Node) SocketBeside(path string, mark rune) string {
	if len(path) <= MaxSocketPath {
		return path
	}
	_, size := utf8.DecodeLastRuneInString(n.Socket)
	return n.Socket[:len(n.Socket)-size] + string(mark)
}
