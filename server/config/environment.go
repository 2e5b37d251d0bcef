package config

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// override applies the environment, and then the flags.
func (d *decoder) override() error {
	for _, t := range d.cfg.fixedTables() {
		if err := d.environment(t); err != nil {
			return err
		}
	}

	d.cfg.Admin.Insecure = d.options.Insecure
	return cmp.Or(
		d.reverb(),
		d.flag("[node]", "data_dir", "--data", d.options.Data),
		d.flag("[php]", "app", "--app", d.options.App),
		d.flag("[cluster]", "advertise", "--advertise", d.options.Advertise),
	)
}

// variableName returns the name that the variable of a key has, or would have.
func (t table) variableName(k key) string {
	return "POGOD_" + strings.ToUpper(strings.TrimPrefix(t.section()+"_"+k.name, "node_"))
}

// variable returns the environment variable that overrides a key, or "" if there is none.
func (t table) variable(k key) string {
	scalar := !strings.HasPrefix(k.typ, "list") && !strings.HasPrefix(k.typ, "table")
	fileOnly := !scalar || k.name == includeKey || t.comesAndGoes()
	if fileOnly || slices.Contains(notKeys, t.variableName(k)) {
		return ""
	}
	return t.variableName(k)
}

// environment applies the variables of one table.
func (d *decoder) environment(t table) error {
	for _, k := range t.sorted() {
		if err := d.variable(t, k, t.variable(k)); err != nil {
			return err
		}
	}
	return nil
}

// variable sets a key from an environment variable, unless that is empty.
func (d *decoder) variable(t table, k key, name string) error {
	text, _ := d.options.Env(name)
	if name == "" || text == "" {
		return nil
	}
	d.sources[place{t.header, t.entry, k.name}] = source{from: FromEnvironment, where: name}
	return d.decodeText(k, "the environment's "+name, text)
}

// flag sets a key from a flag, unless that is empty.
func (d *decoder) flag(header, key, name, text string) error {
	if text == "" {
		return nil
	}
	d.sources[place{header, 0, key}] = source{from: FromFlag, where: name}
	return d.decodeText(d.fixed[header].key(key), name, text)
}

// decodeText decodes a value that does not come from the file.
func (d *decoder) decodeText(k key, from, text string) error {
	// Errors point at no line, and paths are relative to the working directory.
	v := &value{kind: kindString, text: text, expanded: true}
	return k.decode(&decoder{options: d.options, base: d.options.Dir}, from, v)
}

// expand replaces ${NAME} and ${NAME:-default} in every string of a value by the environment's variable,
// and $${ by ${.
func (d *decoder) expand(v *value) error {
	for _, e := range v.entries {
		if err := d.expand(e.val); err != nil {
			return err
		}
	}
	if err := v.each(d.expand); err != nil || v.kind != kindString {
		return err
	}

	var b strings.Builder
	rest := v.text
	for strings.Contains(rest, "${") {
		before, after, _ := strings.Cut(rest, "${")
		if literal, ok := strings.CutSuffix(before, "$"); ok {
			b.WriteString(literal + "${")
			rest = after
			continue
		}

		inside, behind, closed := strings.Cut(after, "}")
		name, otherwise, hasDefault := strings.Cut(inside, ":-")
		if !closed || !isVariable(name) || strings.Contains(otherwise, "${") {
			return fault(d.within(v.at, "${"), "an environment variable is written ${NAME}, with letters, "+
				"digits and _: write $${ for a literal ${")
		}
		d.expanded[name] = true
		text, ok := d.options.Env(name)
		if hasDefault {
			text = cmp.Or(text, otherwise)
		} else if !ok {
			text = "${" + name + "}"
			v.unset = fault(d.within(v.at, text),
				"the environment has no variable %s: set it, or write $${ for a literal ${", name)
			if !d.options.Unset {
				return v.unset
			}
		}

		b.WriteString(before + text)
		v.expanded = true
		rest = behind
	}

	v.text = b.String() + rest
	return nil
}

// within finds a text in a span of the document. If the text is written with escapes, it is not
// found, and within returns the whole span.
func (d *decoder) within(at span, text string) span {
	whole := at.text()
	for from := 0; ; {
		i := strings.Index(whole[from:], text)
		if i < 0 {
			return at
		}
		if from += i; from == 0 || whole[from-1] != '$' {
			return span{at.doc, at.from + from, at.from + from + len(text)}
		}
		from += len(text)
	}
}

// isVariable reports whether a text can be the name of an environment variable.
var isVariable = regexp.MustCompile(`^[A-Za-z_]\w*$`).MatchString
