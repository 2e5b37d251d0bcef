package config

import (
	"errors"
	"fmt"
	"reflect"
)

// Effect says when a changed value takes effect in a node that reloads its configuration.
type Effect string

// Values of Effect.
const (
	Live    Effect = "live"    // at once
	NewPHP  Effect = "php"     // in the new PHP hosts that the reload starts
	Restart Effect = "restart" // at the node's next start
)

// Change is a value, or a whole table, in which two configurations differ. It never has the
// value itself, which may be a secret.
type Change struct {
	// Name is for example `[web] processes`, `[queue.mail] max_attempts` or `[[worker]] "mail"
	// script`. For a table that was added or removed it is `[[worker]] "mail"`.
	Name   string
	Effect Effect
}

// String is the name.
func (c Change) String() string { return c.Name }

// Changes returns the differences between two configurations, those of the fixed tables first.
func Changes(before, after *Config) []Change {
	oldTables, newTables := before.tables(), after.tables()
	was, is := byTitle(oldTables), byTitle(newTables)

	var fixed, others []Change
	for _, t := range newTables {
		if _, ok := was[t.title()]; !ok {
			others = append(others, Change{t.title(), t.effect})
		} else if t.comesAndGoes() {
			others = append(others, t.changes(was, is)...)
		} else {
			fixed = append(fixed, t.changes(was, is)...)
		}
	}

	for _, t := range oldTables {
		if _, ok := is[t.title()]; !ok {
			others = append(others, Change{t.title(), t.effect})
		}
	}
	return append(fixed, others...)
}

// changes compares a table with the one of the same title in was.
func (t table) changes(was, is map[string]table) (all []Change) {
	old := was[t.title()]
	for _, k := range t.sorted() {
		same := func(a, b table) bool { return reflect.DeepEqual(a.key(k.name).shown(), b.key(k.name).shown()) }

		// A queue that only follows a changed default is not reported.
		inherited := t.isQueue() && same(t, is["[queue]"]) && same(old, was["[queue]"])
		if !same(t, old) && !inherited {
			all = append(all, Change{t.title() + " " + k.name, k.effect})
		}
	}
	return all
}

// title identifies a table within its configuration, such as `[[worker]] "mail"`.
func (t table) title() string {
	if t.entry > 0 {
		return fmt.Sprintf("%s %q", t.header, t.name)
	}
	return TableHeader(t.header)
}

func byTitle(tables []table) map[string]table {
	all := map[string]table{}
	for _, t := range tables {
		all[t.title()] = t
	}
	return all
}

// Over returns the configuration that a running node uses after it has read c: the values of c, except those that
// need a restart, which it names. It changes neither c nor running.
func (c *Config) Over(running *Config) (next *Config, restart []string) {
	for _, x := range Changes(running, c) {
		if x.Effect == Restart {
			restart = append(restart, x.Name)
		}
	}

	next = new(*c)
	next.Websocket.Apps, next.Admin.Insecure = running.Websocket.Apps, running.Admin.Insecure
	old := running.fixedTables()
	for i, t := range next.fixedTables() {
		for _, k := range t.keys {
			if k.effect == Restart {
				k.set(old[i].key(k.name).get())
			}
		}
	}
	restart = append(restart, next.Web.keepPorts(&running.Web)...)
	next.noteOwnFiles()
	return next, restart
}

// unfit is the error of a configuration whose values are each valid, but do not fit together, or whose
// included file is refused.
type unfit struct {
	error
	values *Config
}

func (u unfit) Unwrap() error { return u.error }

// Stated returns what a file says, from the results of Load or Check. That is also known if its values do not fit
// together, or do not fit this machine: no node can run with them, but they say who has no access any more. It returns
// nil if a value could not be read.
func Stated(c *Config, err error) *Config {
	if u, ok := errors.AsType[unfit](err); ok {
		return u.values
	}
	return c
}
