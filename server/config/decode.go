package config

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"pogod/internal/lists"
	"pogod/internal/parse"
)

// decoder fills a Config from the file, the environment and the flags.
type decoder struct {
	options Options
	doc     *document // nil without a file
	base    string    // where the relative paths start that no file has
	cfg     *Config

	fixed    map[string]table   // the fixed tables of cfg, by header
	sources  map[place]source   // of each value that is not a default
	names    map[[2]string]bool // the unique keys that are taken, such as {"[[worker]] name", "mail"}
	dropped  []droppedKey
	expanded map[string]bool // the variables that the files use
}

// document decodes the whole file, together with the included one unless that is nil.
func (d *decoder) document(included *document) error {
	root, err := parseTOML(d.doc)
	if err != nil {
		return err
	}
	if err := d.expand(root); err != nil {
		return err
	}

	if included != nil {
		if err := d.include(root, included); err != nil {
			return err
		}
	}

	for _, e := range root.entries {
		if err := d.section(e); err != nil {
			return err
		}
	}
	return nil
}

// pathAt makes a path absolute that is written at a place.
func (d *decoder) pathAt(at span, path string) string {
	if at.doc == nil {
		return d.options.resolve(d.base, path)
	}
	return d.resolve(at.doc.dir, path)
}

// resolve makes a path of the file absolute. If the file was named in full, its paths do not depend on the working
// directory.
func (d *decoder) resolve(dir, path string) string {
	if filepath.IsAbs(d.options.File) {
		return resolve(dir, path)
	}
	return d.options.resolve(dir, path)
}

// section decodes one entry at the top of the file.
func (d *decoder) section(e *entry) error {
	ofLists := map[string]func(*value) error{
		"worker": d.worker, "pool": d.pool, "schedule": d.schedule, "daemon": d.daemon,
	}
	if decodeOne, ok := ofLists[e.key]; ok {
		if !e.val.isTables() {
			return fault(e.at, "%q is a list of tables, not %s: write [[%s]]", e.key, e.val.kind, e.key)
		}
		return e.val.each(decodeOne)
	}

	if e.key == "budget" {
		return d.budgets(&d.cfg.Budgets, e, d.table)
	}

	t, ok := d.fixed["["+e.key+"]"]
	if !ok {
		return d.unknownSection(e)
	}
	if e.val.kind != kindTable {
		return fault(e.at, "%q is a table, not %s: write [%s]", e.key, e.val.kind, e.key)
	}

	// Some sections have tables inside them.
	nested := map[string]func(table, *value) error{"queue": d.queues, "web": d.web, "websocket": d.websocket}
	if decode, ok := nested[e.key]; ok {
		return decode(t, e.val)
	}
	return d.table(t, e.val)
}

// table decodes every key of a table, in the order of the file.
func (d *decoder) table(t table, v *value) (err error) {
	for _, e := range v.entries {
		base, inFile := strings.CutSuffix(e.key, fileSuffix)
		if t.key(base).secret && d.signsWith(t.header) && e.val.unset != nil {
			return e.val.unset
		}
		if t.key(base).secret && inFile {
			if e, err = d.secret(t.header, v, e, base); err != nil {
				return err
			}
		}

		k, name := t.key(e.key), t.header+" "+e.key
		if k.name == "" {
			return d.unknownKey(t, e)
		}

		if err := k.decode(d, name, e.val); err != nil && !d.leftToNode(e.val) {
			return err
		}
		d.sources[place{t.header, t.entry, e.key}] = source{FromFile, e.at.where(), e.val}
	}
	return nil
}

// sections returns the tables at the top of the file, sorted by name.
func sections() []table {
	all := slices.DeleteFunc(schema(), func(t table) bool { return t.header == appTable || t.header == ruleTable })
	slices.SortFunc(all, func(a, b table) int { return strings.Compare(a.section(), b.section()) })
	return all
}

func (d *decoder) unknownSection(e *entry) error {
	known := lists.Map(sections(), table.section)

	if e.val.kind == kindTable || e.val.kind == kindTables {
		return fault(e.at, "unknown section %q: %s", e.key, hint(e.key, known, "the sections are"))
	}
	advice := cmp.Or(belongsIn(e.key, known), "write it below the [section] that it belongs in")
	return fault(e.at, "unknown key %q outside of a section: %s", e.key, advice)
}

func (d *decoder) unknownKey(t table, e *entry) error {
	var known []string
	for _, k := range t.keys {
		known = append(known, k.name)
		if k.secret {
			known = append(known, k.name+fileSuffix)
		}
	}

	// A schedule has common words, such as "timeout" and "command", that mean something else in another table.
	advice := belongsIn(e.key, known)
	if advice == "" || advice == "it belongs in "+scheduleTable || e.key == "command" { // a daemon has that one too
		advice = hint(e.key, known, "the keys are")
	}
	return fault(e.at, "unknown key %q in %s: %s", e.key, t.header, advice)
}

// belongsIn names the sections that have a key. It returns "" if none has, or the key looks like a misspelt known one.
func belongsIn(key string, known []string) string {
	var owners []string
	for _, t := range sections() {
		if t.key(key).name != "" {
			owners = append(owners, t.header)
		}
	}
	if len(owners) == 0 || nearest(key, known) != "" {
		return ""
	}
	return "it belongs in " + strings.Join(owners, ", ")
}

func hint(key string, known []string, list string) string {
	if best := nearest(key, known); best != "" {
		return fmt.Sprintf("did you mean %q?", best)
	}
	slices.Sort(known)
	return list + " " + strings.Join(known, ", ")
}

// queues decodes [queue] and every [queue.NAME].
func (d *decoder) queues(t table, v *value) error {
	// The defaults come first, also those from the environment: the queues start from them.
	defaults, queues := v.split(func(e *entry) bool { return e.val.kind == kindTable })
	if err := cmp.Or(d.table(t, defaults), d.environment(t)); err != nil {
		return err
	}

	for _, e := range queues {
		if err := parse.CheckName(e.key); err != nil {
			return fault(e.at, "the name of a queue %v", err)
		}
		d.cfg.Queue.Order = append(d.cfg.Queue.Order, e.key)
		q := d.cfg.Queue.declare(e.key)
		if err := d.table(table{header: "[queue." + e.key + "]", keys: q.keys()}, e.val); err != nil {
			return err
		}
	}
	return nil
}

// appendNew appends a zero element to a list, and returns its address.
func appendNew[T any](list *[]T) *T {
	*list = append(*list, *new(T))
	return &(*list)[len(*list)-1]
}

// listEntry returns the nth table of a list, from 1, with its defaults.
func listEntry(header string, nth int, keys []key) table {
	return table{header: header, entry: nth, keys: setDefaults(keys)}
}

func (d *decoder) worker(v *value) error {
	w := appendNew(&d.cfg.Workers)
	return d.host(listEntry(workerTable, len(d.cfg.Workers), w.keys()), v, &w.Host)
}

func (d *decoder) pool(v *value) error {
	p := appendNew(&d.cfg.Pools)
	return d.host(listEntry(poolTable, len(d.cfg.Pools), p.keys()), v, &p.Host)
}

func (d *decoder) host(t table, v *value, h *Host) error {
	if err := d.table(t, v); err != nil {
		return err
	}

	if err := d.unique(v.spanOf("name"), t.header+" name", h.Name, "a name"); err != nil {
		return err
	}
	if err := checkMaxProcesses(h.Processes, h.MaxProcesses); err != nil {
		return fault(v.spanOf("max_processes"), "%s max_processes %v", t.header, err)
	}
	if _, ok := h.Ini["memory_limit"]; ok && h.MemoryLimit != "" {
		return fault(v.spanOf("memory_limit"), "%s memory_limit must not also be in its ini: remove one",
			t.header)
	}
	return nil
}

// unique refuses a value that the same key has in an earlier table of the list.
func (d *decoder) unique(at span, key, value, what string) error {
	if d.names[[2]string{key, value}] {
		return fault(at, "%s must be unique, but an earlier one is %q too: give each %s of its own",
			key, value, what)
	}
	d.names[[2]string{key, value}] = true
	return nil
}
