package config

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"time"

	"pogod/internal/lists"
	"pogod/internal/parse"
)

// field connects a key with its place in a Config. The functions of this file make one for each type of value.
type field struct {
	typ, bounds string // as in Key
	initial     any    // the default
	defaultText string // the default in words, if it depends on something
	hideInitial bool   // while the value is the default, it is shown as not set
	secret      bool

	get    func() any
	set    func(any)
	decode decodeFunc
}

// decodeFunc checks a value and stores it. name is what errors call the key.
type decodeFunc func(d *decoder, name string, v *value) error

// The types whose values are written without quotes.
const (
	typeInteger = "integer"
	typeBoolean = "boolean"
)

const typeWaits = "table of durations"

func newField[T any](to *T, initial T, typ, bounds string, decode decodeFunc) field {
	get, set := func() any { return *to }, func(v any) { *to = v.(T) }
	return field{typ: typ, bounds: bounds, initial: initial, get: get, set: set, decode: decode}
}

// after decodes a value when prepare has accepted it.
func (f field) after(prepare decodeFunc) field {
	decode := f.decode
	f.decode = func(d *decoder, key string, v *value) error {
		if err := prepare(d, key, v); err != nil {
			return err
		}
		return decode(d, key, v)
	}
	return f
}

// only refuses a value of another kind before it is decoded. want says what to write.
func (f field) only(of kind, want string) field {
	return f.after(func(d *decoder, key string, v *value) error {
		if v.kind != of {
			return d.wrong(key, v, want)
		}
		return nil
	})
}

// byDefault describes a default that depends on other keys or on the machine.
func (f field) byDefault(words string) field {
	f.defaultText = words
	return f
}

// optional is byDefault for a value that may remain unset.
func (f field) optional(words string) field {
	f.hideInitial = true
	return f.byDefault(words)
}

// within describes the allowed values.
func (f field) within(words string) field {
	f.bounds = words
	return f
}

// shown returns the value in the form of Setting.Value.
func (f field) shown() any {
	if f.hideInitial && reflect.DeepEqual(f.get(), f.initial) {
		return ""
	}

	switch v := f.get().(type) {
	case int:
		return int64(v)
	case Switch:
		return v.shown()
	case time.Duration:
		return short(v)
	case []time.Duration:
		return lists.Map(v, short)
	case map[string]time.Duration:
		table := map[string]string{}
		for name, d := range v {
			table[name] = short(d)
		}
		return table
	case []string:
		return append([]string{}, v...)
	case TLS:
		return map[string]string{"cert": v.Cert, "key": v.Key}
	case []AdminToken:
		var list []map[string]string
		for _, t := range v {
			list = append(list, map[string]string{"name": t.Name, "role": t.Role, "hash": t.Hash})
		}
		return list
	}
	return f.get()
}

// wrong is the error for a value of another type.
func (d *decoder) wrong(key string, v *value, want string) error {
	return fault(v.at, "%s must be %s, not %s", key, want, v.kind)
}

// refuse returns the error of a check at its value, or nil.
func (d *decoder) refuse(key string, v *value, err error) error {
	if err == nil {
		return nil
	}
	return fault(v.at, "%s %v", key, err)
}

func text(to *string, initial string, r rule[string]) field {
	return newField(to, initial, "string", r.words, func(d *decoder, key string, v *value) error {
		*to = parse.Word(v.text, r.choices...)
		return d.refuse(key, v, r.check(*to))
	}).only(kindString, "a string in quotes")
}

// path is a text that is made absolute, unless it is one of the keywords.
func path(to *string, initial string, r rule[string], keywords ...string) field {
	return newField(to, initial, "string", r.words, func(d *decoder, key string, v *value) error {
		if *to = parse.Word(v.text, keywords...); slices.Contains(keywords, *to) {
			return nil
		}
		if err := d.checkExpanded(v); err != nil {
			return d.refuse(key, v, err)
		}

		err := text(to, initial, r).decode(d, key, v)
		*to = d.pathAt(v.at, *to)
		return err
	}).only(kindString, "a string in quotes")
}

// secret is a text that is never shown, and may be given as KEY_file, the path of a file that holds it. Its rule
// must not repeat the value in an error.
func secret(to *string, r rule[string]) field {
	f := text(to, "", r)
	f.secret = true
	return f
}

func texts(to *[]string, initial []string, example string, check func([]string) error) field {
	return newField(to, initial, "list of strings", "", func(d *decoder, key string, v *value) error {
		// The list is checked as it grows, so that an error points at its entry.
		var list []string
		for _, i := range v.items {
			if i.kind != kindString {
				return d.wrong("an entry of "+key, i, "a string in quotes")
			}
			list = append(list, i.text)
			if err := check(list); err != nil {
				return d.refuse(key, i, err)
			}
		}

		*to = list
		return d.refuse(key, v, check(list))
	}).only(kindArray, "a list, such as "+example)
}

// integer and boolean take a string only if it comes from a variable or a flag, which have nothing else.
func integer[N int | int64](to *N, initial N, r rule[int64]) field {
	return newField(to, initial, typeInteger, r.words, func(d *decoder, key string, v *value) error {
		if v.kind != kindInteger && !v.expanded {
			return d.wrong(key, v, "an integer without quotes")
		}
		n, err := parse.Integer(v.text)
		*to = N(n)
		return d.refuse(key, v, cmp.Or(err, r.check(n)))
	}).ifKnown()
}

func boolean(to *bool, initial bool) field {
	return newField(to, initial, typeBoolean, "", func(d *decoder, key string, v *value) (err error) {
		if v.kind != kindBool && !v.expanded {
			return d.wrong(key, v, "true or false without quotes")
		}
		*to, err = parse.Bool(v.text)
		return d.refuse(key, v, err)
	}).ifKnown()
}

// sized lets an integer be written as a size, such as "10 MiB".
func (f field) sized() field {
	decode := f.decode
	f.decode = func(d *decoder, key string, v *value) error {
		if v.kind != kindString {
			return decode(d, key, v)
		}
		n, err := parse.Size(v.text)
		if err != nil {
			return d.refuse(key, v, err)
		}
		return decode(d, key, &value{kind: kindInteger, text: strconv.FormatInt(n, 10), at: v.at})
	}
	return f.ifKnown()
}

// ifKnown keeps the default in place of a value with a variable that Options.Unset has let pass.
func (f field) ifKnown() field {
	decode := f.decode
	f.decode = func(d *decoder, key string, v *value) error {
		if v.unset != nil {
			return nil
		}
		return decode(d, key, v)
	}
	return f
}

func duration(to *time.Duration, initial time.Duration, r rule[time.Duration]) field {
	return newField(to, initial, "duration", r.words, func(d *decoder, key string, v *value) (err error) {
		switch {
		case v.kind == kindString, v.kind == kindInteger && v.text == "0":
		case v.kind == kindInteger, v.kind == kindFloat:
			return fault(v.at, "%s must be a duration in quotes, with its unit: ms, s, m, h, d or w", key)
		default:
			return d.wrong(key, v, `a duration in quotes, such as "90s"`)
		}

		*to, err = parse.Duration(v.text)
		return d.refuse(key, v, cmp.Or(err, r.check(*to)))
	})
}

// waits is the list of durations of a backoff.
func waits(to *[]time.Duration, initial ...time.Duration) field {
	const most = 100
	bounds := fmt.Sprintf("at most %d, each %s", most, upToYear.words)

	return newField(to, initial, "list of durations", bounds, func(d *decoder, key string, v *value) error {
		if len(v.items) > most {
			return fault(v.at, "%s must have at most %d entries, not %d", key, most, len(v.items))
		}

		*to = make([]time.Duration, len(v.items))
		for i, item := range v.items {
			if err := duration(&(*to)[i], 0, upToYear).decode(d, "an entry of "+key, item); err != nil {
				return err
			}
		}
		return nil
	}).only(kindArray, `a list of durations, such as ["1s", "10s"]`)
}

func memory(to *string) field {
	const bounds = `bytes, such as "256M", or -1 for no limit`
	return newField(to, "", "string or integer", bounds, func(d *decoder, key string, v *value) (err error) {
		if v.kind != kindString && v.kind != kindInteger {
			return d.wrong(key, v, `PHP's memory_limit, such as "256M"`)
		}
		*to, err = memoryLimit(v.plainText())
		return d.refuse(key, v, err)
	}).ifKnown()
}

func environment(to *map[string]string) field { return textTable(to, `APP_ENV = "prod"`, checkEnv) }

func textTable(to *map[string]string, example string, check func(name, text string) error) field {
	return newField(to, map[string]string{}, "table of strings", "", func(d *decoder, key string, v *value) error {
		for _, e := range v.entries {
			if e.val.kind != kindString {
				return d.wrong(key+"."+e.key, e.val, "a string in quotes")
			}
			if err := check(e.key, e.val.text); err != nil {
				return fault(e.at, "%s %v", key, err)
			}
			(*to)[e.key] = e.val.text
		}
		return nil
	}).only(kindTable, "a table of strings, such as { "+example+" }")
}

// ini decodes php.ini settings. A name with dots may be written with or without quotes. Without
// them, TOML reads it as nested tables.
func ini(to *map[string]string, example string, check func(name, text string) error) field {
	return newField(to, map[string]string{}, "table of settings", "", func(d *decoder, key string, v *value) error {
		return d.ini(key, "", v, *to, check)
	}).only(kindTable, "a table of settings, such as { "+example+" }")
}

func (d *decoder) ini(key, prefix string, v *value, to map[string]string, check func(name, text string) error) error {
	for _, e := range v.entries {
		name, s := prefix+e.key, e.val.text
		switch e.val.kind {
		case kindTable:
			if err := d.ini(key, name+".", e.val, to, check); err != nil {
				return err
			}
			continue
		case kindBool:
			s = map[bool]string{true: "1", false: "0"}[s == "true"]
		case kindInteger:
			s = e.val.plainText()
		case kindString, kindFloat:
		default:
			return d.wrong(key+"."+name, e.val, "a string, a number or a boolean")
		}

		if _, ok := to[name]; ok {
			return fault(e.at, "%s sets %q twice: remove one", key, name)
		}
		if err := check(name, s); err != nil {
			return fault(e.at, "%s %v", key, err)
		}
		s, err := iniSize(name, s)
		if err != nil {
			return d.refuse(key+"."+name, e.val, err)
		}
		to[name] = s
	}
	return nil
}

// certificate decodes the paths of a certificate and its key.
func certificate(to *TLS) field {
	return newField(to, TLS{}, "table", "cert and key, two PEM files", func(d *decoder, name string, v *value) error {
		keys := []key{{name: "cert", field: path(&to.Cert, "", aPath)}, {name: "key", field: path(&to.Key, "", aPath)}}
		if err := d.table(table{header: name, keys: keys}, v); err != nil {
			return err
		}
		if to.Cert == "" || to.Key == "" {
			return d.refuse(name, v,
				errors.New(`must have both "cert" and "key", the PEM files of the certificate and of its private key`))
		}
		return nil
	}).only(kindTable, `a table, such as { cert = "tls/web.crt", key = "tls/web.key" }`).optional("none")
}

func adminTokens(to *[]AdminToken) field {
	const bounds = `each with a unique name, a role and a hash, as "pogod admin token" prints them`
	return newField(to, nil, "list of tables", bounds, func(d *decoder, name string, v *value) error {
		if !v.isTables() {
			return d.wrong(name, v,
				`a list of tables: write [[admin.tokens]] with name, role and hash, as "pogod admin token" prints it`)
		}

		for _, item := range v.items {
			var t AdminToken
			keys := []key{
				{name: "name", field: text(&t.Name, "", aName)},
				{name: "role", field: text(&t.Role, "", oneOf("app", "read", "operate", "admin"))},
				{name: "hash", field: text(&t.Hash, "", must("a hash", checkHash))},
			}
			if err := d.table(table{header: name, keys: keys}, item); err != nil {
				return err
			}

			if err := checkToken(t, *to); err != nil {
				return d.refuse(name, item, err)
			}
			*to = append(*to, t)
		}
		return nil
	}).optional("none")
}

// noting returns a field that also notes whether its key was given.
func (f field) noting(chosen *bool) field {
	return f.after(func(*decoder, string, *value) error {
		*chosen = true
		return nil
	})
}
