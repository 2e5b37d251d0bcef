package config

import (
	"slices"
	"strings"

	"pogod/internal/lists"
)

// This file joins two parsed files. A path names a table in them, such as ".php.ini"; that of a whole file is "".

// merge adds to a table what only the other has. It returns the tables of the other's lists that it has left out.
func (v *value) merge(other *value, path string) (replaced []*value) {
	if path == ".php.ini" {
		v.entries, other.entries = v.flattened(""), other.flattened("")
	}

	var added []*entry
	for _, e := range other.entries {
		switch own := v.counterpart(e.key, path); {
		case own == nil:
			added = append(added, e)
		case own.kind == kindTable && e.val.kind == kindTable:
			replaced = append(replaced, own.merge(e.val, path+"."+e.key)...)
		case own.isTables() && e.val.isTables():
			replaced = append(replaced, own.join(e.val, path+"."+e.key)...)
		case own.hasTables() || e.val.hasTables():
			added = append(added, e) // such as [schedule] for [[schedule]], which the decoder explains
		}
	}
	v.entries = append(v.entries, added...)
	return replaced
}

func (v *value) hasTables() bool { return v.kind == kindTable || v.kind == kindTables }

// counterpart returns the value in a table that sets the same as key, or nil.
func (v *value) counterpart(key, path string) *value {
	spellings := []string{key}
	if path == ".notices" { // the only section with secrets that both files can set
		spellings = append(spellings, key+fileSuffix, strings.TrimSuffix(key, fileSuffix))
	}

	for _, spelling := range spellings {
		if e := v.entry(spelling); e != nil {
			return e.val
		}
	}
	return nil
}

// flattened returns the entries of a table, with a.b = 1 written as "a.b" = 1.
func (v *value) flattened(prefix string) (all []*entry) {
	for _, e := range v.entries {
		if e.val.kind == kindTable {
			all = append(all, e.val.flattened(prefix+e.key+".")...)
		} else {
			all = append(all, &entry{prefix + e.key, e.at, e.val})
		}
	}
	return all
}

// join appends the tables of another list, except those whose names this list has. It returns those.
func (v *value) join(other *value, path string) (replaced []*value) {
	taken := lists.Map(v.items, func(item *value) string { return item.nameIn(path) })

	for _, item := range other.items {
		if name := item.nameIn(path); name == "" || !slices.Contains(taken, name) {
			v.items = append(v.items, item)
		} else {
			replaced = append(replaced, item)
		}
	}
	return replaced
}

// nameIn returns what identifies a table in its list, or "".
func (v *value) nameIn(path string) string {
	key := "name"
	if path == ".websocket.app" {
		key = "id"
	}

	if e := v.entry(key); e != nil {
		return e.val.text
	}
	if path == ".worker" || path == ".pool" {
		return defaultName
	}
	return ""
}
