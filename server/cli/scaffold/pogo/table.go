package pogo

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/config"
)

// Table is one table of pogod.toml.
type Table struct {
	header string
	keys   []key
}

type key struct{ name, value, comment string }

// Has reports whether the key is set.
func (t *Table) Has(name string) bool {
	return slices.ContainsFunc(t.keys, func(k key) bool { return k.name == name })
}

// Set sets a key to a value of TOML. The comment may be "".
func (t *Table) Set(name, value, comment string) {
	if i := slices.IndexFunc(t.keys, func(k key) bool { return k.name == name }); i >= 0 {
		t.keys[i] = key{name, value, comment}
		return
	}
	t.keys = append(t.keys, key{name, value, comment})
}

func (t *Table) String() string {
	text := t.header + "\n"
	for _, k := range t.keys {
		text += k.name + " = " + k.value
		if k.comment != "" {
			text += " # " + k.comment
		}
		text += "\n"
	}
	return text
}

// set sets a key for a directive. If a node would refuse the value, it names the directive instead.
func (c *converter) set(t *Table, name, value string, from directive) bool {
	if c.hasPlaceholder(from, value) {
		return false
	}

	tried := Table{header: t.header, keys: slices.Clone(t.keys)}
	tried.Set(name, value, "")

	o := config.Options{Dir: c.dir, File: config.DefaultFile, Data: "/draft"} // dir may be too long for a socket
	if _, _, err := config.ExplainDraft(o, []byte(tried.String())); err != nil {
		why := err.Error()
		if fault, ok := errors.AsType[*config.Error](err); ok {
			why = fault.Message
		}
		c.differs(from, "it is left out: %s", why)
		return false
	}

	*t = tried
	if name == "root" || name == "script" || name == "worker" {
		c.nameIfOutside(from, strings.Trim(value, `"`))
	}
	return true
}

// nameIfOutside names a directive with a path such as /app/public, which may only be right in a container.
func (c *converter) nameIfOutside(d directive, name string) {
	if _, isInside := c.local(name); filepath.IsAbs(name) && !isInside {
		c.differs(d, "its path is outside this folder. Make it relative, unless the application will be there")
	}
}

// setText sets a key to the argument of a directive, if there is one.
func (c *converter) setText(t *Table, name string, from directive) bool {
	w, ok := c.argument(from)
	return ok && c.set(t, name, c.text(w), from)
}

// setAmount is setText for a number or a duration. To Pogo, 0 means its default.
func (c *converter) setAmount(t *Table, name string, from directive) bool {
	w, ok := c.argument(from)
	if !ok || isZero.MatchString(w.Text) {
		return false
	}
	return c.set(t, name, c.amount(w), from)
}

// argument returns the first one. It names a directive that has none.
func (c *converter) argument(d directive) (w word, ok bool) {
	if len(d.Args()) > 0 {
		return d.Args()[0], true
	}
	if d.Words != nil {
		c.differs(d, "it has no value")
	}
	return w, false
}
