package config

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Key describes a key of the configuration, for the documentation.
type Key struct {
	Table   string `json:"table"` // such as "[node]"; "[queue]" stands for "[queue.NAME]" too
	Name    string `json:"key"`
	Type    string `json:"type"`    // such as "duration", "list of strings"
	Default string `json:"default"` // as it would be written in the file, or in words
	Bounds  string `json:"bounds"`  // "" if the type is the only bound
	Env     string `json:"env"`     // the variable that overrides the file; "" when there is none
	Meaning string `json:"meaning"` // one line
	Effect  Effect `json:"effect"`  // when a change takes effect in a running node
}

// Keys returns every key, in the order of the documentation.
func Keys() []Key { return describe(schema()) }

func describe(tables []table) (all []Key) {
	for _, t := range tables {
		for _, k := range t.keys {
			value := TOML(k.shown())
			if value == `""` || value == "[]" || value == "{}" {
				value = "none"
			}
			all = append(all, Key{
				t.header, k.name, k.typ, cmp.Or(k.defaultText, value), k.bounds, t.variable(k), k.meaning, k.effect,
			})
		}
	}
	return all
}

// key is a row of keys.go.
type key struct {
	name string
	field
	effect  Effect
	meaning string
}

// row makes a key. An integer whose name ends in _bytes may be written as a size.
func row(name string, f field, effect Effect, meaning string) key {
	if f.typ == typeInteger && strings.HasSuffix(name, "_bytes") {
		f = f.sized()
	}
	return key{name, f, effect, meaning}
}

// table is one TOML table of a Config. Its keys point into that Config.
type table struct {
	header string // such as "[node]", "[queue.mail]" or "[[worker]]"
	keys   []key

	// Only for tables that can be added and removed: queues, budgets, and the entries of lists.
	entry  int // the position in its list, from 1
	name   string
	effect Effect // of adding or removing it
}

const (
	workerTable   = "[[worker]]"
	poolTable     = "[[pool]]"
	scheduleTable = "[[schedule]]"
	daemonTable   = "[[daemon]]"
	appTable      = "[[websocket.app]]"
	ruleTable     = "[[web.rule]]"
)

// tables returns all tables, in the order of the documentation.
func (c *Config) tables() []table {
	all := []table{
		{header: "[node]", keys: c.Node.keys()},
		{header: "[php]", keys: c.PHP.keys()},
		{header: "[web]", keys: c.Web.keys()},
	}
	for i := range c.Web.Rules { // their order counts, so their places identify them
		all = append(all, table{ruleTable, ruleKeys(&c.Web.Rules[i]), i + 1, strconv.Itoa(i + 1), NewPHP})
	}

	all = append(all, table{header: "[queue]", keys: c.Queue.keys()})
	for i, q := range c.Queue.Declared {
		all = append(all, table{"[queue." + q.Name + "]", c.Queue.Declared[i].keys(), 0, q.Name, Live})
	}
	for i, w := range c.Workers {
		all = append(all, table{workerTable, c.Workers[i].keys(), i + 1, w.Name, NewPHP})
	}
	for i := range c.Budgets {
		all = append(all, c.Budgets[i].table(NewPHP))
	}
	for i, p := range c.Pools {
		all = append(all, table{poolTable, c.Pools[i].keys(), i + 1, p.Name, NewPHP})
	}
	for i, s := range c.Schedules {
		all = append(all, table{scheduleTable, c.Schedules[i].keys(), i + 1, s.Name, Live})
	}
	for i, d := range c.Daemons {
		all = append(all, table{daemonTable, c.Daemons[i].keys(), i + 1, d.Name, Live})
	}

	all = append(all, table{header: "[websocket]", keys: c.Websocket.keys()})
	for i, a := range c.Websocket.Apps {
		all = append(all, table{appTable, c.Websocket.Apps[i].keys(), i + 1, a.ID, Restart})
	}

	all = append(all, table{header: "[notices]", keys: c.Notices.keys()})
	all = append(all, table{header: "[admin]", keys: c.Admin.keys()})
	return append(all, table{header: "[cluster]", keys: c.Cluster.keys()})
}

// fixedTables returns the tables that every configuration has.
func (c *Config) fixedTables() []table { return slices.DeleteFunc(c.tables(), table.comesAndGoes) }

// schema returns one table of each kind, with its defaults.
func schema() []table {
	c := &Config{Workers: []Worker{{}}, Pools: []Pool{{}}, Schedules: []Schedule{{}}, Daemons: []Daemon{{}}}
	c.Websocket.Apps, c.Budgets = []WebsocketApp{{}}, Budgets{{Name: anyBudget}}
	appendNew(&c.Web.Rules)
	c.setDefaults()
	return c.tables()
}

func (c *Config) setDefaults() {
	for _, t := range c.tables() {
		setDefaults(t.keys)
	}
}

// setDefaults gives each key its default, and returns the keys.
func setDefaults(keys []key) []key {
	for _, k := range keys {
		k.set(k.initial)
	}
	return keys
}

func (t table) comesAndGoes() bool { return t.effect != "" }
func (t table) isQueue() bool      { return strings.HasPrefix(t.header, "[queue.") }

func (t table) section() string {
	return strings.TrimSuffix(strings.Trim(t.header, "[]"), "."+anyBudget)
}

// sorted returns the keys, sorted by name.
func (t table) sorted() []key {
	return slices.SortedFunc(slices.Values(t.keys), func(a, b key) int { return strings.Compare(a.name, b.name) })
}

// key returns the key of that name, or the zero key.
func (t table) key(name string) key {
	for _, k := range t.keys {
		if k.name == name {
			return k
		}
	}
	return key{}
}
