package config

import (
	"errors"
	"strings"
)

// An installer writes a configuration on one machine, and a node reads it on another. This file checks all of such a
// draft that does not depend on the node's variables and secret files.

// ExplainDraft is like Explain for a text that is yet to be saved as o.File. It reads no environment variable and no
// secret file. A value with a ${VARIABLE} is not checked, and its Setting has it as it is written.
func ExplainDraft(o Options, text []byte) (*Config, []Setting, error) {
	dir, err := absolute(o.Dir)
	if err != nil {
		return nil, nil, err
	}

	o.Dir = dir
	o.Env = func(string) (string, bool) { return "", false }
	o.Unset = true
	o.Insecure = true
	o.draft = true

	d, err := decode(o, &document{name: o.File, data: text})
	if err != nil {
		return nil, nil, err
	}

	all := d.settings()
	for i, s := range all {
		written := d.sources[place{s.Table, s.Entry, s.Key}].val
		if written != nil && written.unset != nil && !s.Redacted {
			all[i].Value = written.text
		}
	}
	return d.cfg, all, nil
}

// leftToNode reports whether v is part of a draft, and has a variable.
func (d *decoder) leftToNode(v *value) bool { return d.options.draft && v.firstUnset() != nil }

// unlessOfVariable returns an error, unless it is about a line that has a variable.
func unlessOfVariable(err error) error {
	if fault, ok := errors.AsType[*Error](err); ok && strings.Contains(fault.Text, "${") {
		return nil
	}
	return err
}
