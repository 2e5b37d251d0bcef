package config

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// What a value came from, in Setting.From.
const (
	FromDefault     = "default"
	FromFile        = "file"
	FromEnvironment = "environment"
	FromFlag        = "flag"
)

// place is where a value belongs in the configuration: a table, its position in a list (as
// table.entry), and the key.
type place struct {
	table string // "[node]", "[queue.mail]", "[[worker]]"
	nth   int
	key   string
}

// source is where a value came from.
type source struct {
	from  string // FromFile, FromEnvironment or FromFlag
	where string // "pogod.toml:3", "POGOD_LOG_LEVEL", "--data"
	val   *value // in the file
}

// Setting is one value of a configuration, and where it came from.
type Setting struct {
	Table string `json:"table"` // such as "[node]", "[queue.mail]", "[[worker]]"
	Entry int    `json:"entry"` // the position in a list of tables, from 1; otherwise 0
	Key   string `json:"key"`
	// Value is a string, an int64, a bool, a []string, a map[string]string or a list of such. Durations are
	// strings. "" and an empty map say that nothing is set.
	Value any `json:"value"`
	// Redacted says that Value, or a value in it, is Redacted in place of a secret.
	Redacted bool   `json:"redacted"`
	From     string `json:"from"`  // FromDefault, FromFile, FromEnvironment or FromFlag
	Where    string `json:"where"` // such as "pogod.toml:3", "POGOD_LOG_LEVEL" or "--data"; "" for a default
}

// Redacted is shown in place of a secret.
const Redacted = "(redacted)"

// Explain is like Load, but also lists every value with its source. Tables are in a fixed order,
// and keys are sorted. Secrets are redacted. So are likely secrets in env and ini: a value whose
// name suggests one, a value from a ${VARIABLE}, and a URL with a password.
func Explain(o Options) (*Config, []Setting, error) {
	d, err := load(o)
	if err != nil {
		return nil, nil, err
	}
	return d.cfg, d.settings(), nil
}

func (d *decoder) settings() (all []Setting) {
	for _, t := range d.cfg.tables() {
		for _, k := range t.sorted() {
			from, ok := d.sources[place{t.header, t.entry, k.name}]
			if !ok && t.isQueue() {
				from = d.sources[place{"[queue]", 0, k.name}]
			}

			s := Setting{Table: t.header, Entry: t.entry, Key: k.name, Value: k.shown()}
			s.From, s.Where = cmp.Or(from.from, FromDefault), printable(from.where)
			s.redact(k, from.val)
			all = append(all, s)
		}
	}
	return all
}

func (s *Setting) redact(k key, inFile *value) {
	if k.secret {
		if s.Value != "" {
			s.Value, s.Redacted = Redacted, true
		}
		return
	}
	m, ok := s.Value.(map[string]string)
	if !ok || s.Key == "tls" || k.typ == typeWaits { // names of files, and durations
		return
	}

	shown := maps.Clone(m)
	for name, text := range m {
		if text != "" && (secretName(name) || withPassword(text) || inFile.expandedIn(name)) {
			shown[name], s.Redacted = Redacted, true
		}
	}
	s.Value = shown
}

// expandedIn reports whether a named value in a table contained a ${VARIABLE}. A dotted name
// reaches into nested tables.
func (v *value) expandedIn(name string) bool {
	if v == nil {
		return false
	}
	for _, e := range v.entries {
		if e.key == name && e.val.expanded {
			return true
		}
		if rest, ok := strings.CutPrefix(name, e.key+"."); ok && e.val.expandedIn(rest) {
			return true
		}
	}
	return false
}

func secretName(name string) bool {
	name = strings.ToLower(name)
	words := []string{"pass", "pwd", "secret", "token", "key", "credential", "auth", "dsn", "salt", "private"}
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}

// withPassword reports whether a text looks like a URL with a user and a password.
func withPassword(text string) bool {
	_, rest, _ := strings.Cut(text, "://")
	user, _, ok := strings.Cut(rest, "@")
	return ok && strings.Contains(user, ":")
}
