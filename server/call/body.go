package call

import (
	"bytes"
	"cmp"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"pogod/internal/jsontext"
	"pogod/internal/lists"
	"pogod/server/api"
)

// Object reads a body into a struct. A field is required unless it has omitempty. For a pointer, null is the same as
// leaving it out. The tag "default" gives the JSON of a member that is left out.
//
// A parameter in the query is refused: to ignore ?prefix= would delete all values.
func Object[Body any](c *Call) (body Body, err error) {
	members := membersOf(reflect.ValueOf(&body).Elem())
	if c.Route.OptionalBody {
		err = c.readOptional(members)
	} else {
		err = c.readRequired(members)
	}

	if err != nil {
		return body, BadArgument(err)
	}
	return body, nil
}

func (c *Call) readRequired(members []member) error {
	for key := range c.HTTP.QueryArgs().All() {
		return fmt.Errorf("unknown parameter %.40q: %s", key, formOf(members))
	}
	return c.readObject(members)
}

// readOptional refuses only the body's own members in the query.
func (c *Call) readOptional(members []member) error {
	for _, m := range members {
		if c.HTTP.QueryArgs().Has(m.name) {
			return fmt.Errorf("%s belongs in the body, not in the query", m.name)
		}
	}
	if len(bytes.TrimSpace(c.Body)) == 0 {
		return nil
	}

	if err := c.readObject(members); err != nil {
		return err
	}
	if !c.Route.OfWorker { // the body of a worker may have a payload
		c.Record("options", string(c.Body))
	}
	return nil
}

// member is one field of a body.
type member struct {
	name     string
	required bool
	preset   jsontext.Raw // nil: it has no default
	index    []int        // of its field
	field    reflect.Value
}

// declaredMembers has the result of declaredBy for each type of a body, because tags are slow to read.
var declaredMembers sync.Map

// membersOf lists the fields of a struct, and gives them their defaults.
func membersOf(body reflect.Value) []member {
	declared, isKnown := declaredMembers.Load(body.Type())
	if !isKnown {
		declared, _ = declaredMembers.LoadOrStore(body.Type(), declaredBy(body.Type(), nil))
	}

	all := slices.Clone(declared.([]member))
	for i := range all {
		m := &all[i]
		m.field = body.FieldByIndex(m.index)
		if m.preset != nil {
			m.read(m.preset)
		}
	}
	return all
}

// declaredBy returns the members of a struct, without their fields. at is the index of one that is embedded.
func declaredBy(body reflect.Type, at []int) (all []member) {
	for field := range body.Fields() {
		index := slices.Concat(at, field.Index)
		if field.Anonymous {
			all = append(all, declaredBy(field.Type, index)...)
			continue
		}

		name, option, _ := strings.Cut(field.Tag.Get("json"), ",")
		m := member{name: name, required: option != "omitempty", index: index}
		if preset, has := field.Tag.Lookup("default"); has {
			m.preset = jsontext.Raw(preset)
		}
		all = append(all, m)
	}
	return all
}

func (m member) read(raw jsontext.Raw) (ok bool) {
	if string(raw) == "null" {
		return m.field.Kind() == reflect.Pointer
	}

	into := m.field.Addr().Interface()
	if raw[0] == '{' {
		ok = Strictly(raw, into)
	} else {
		ok = json.Unmarshal(raw, into) == nil
	}
	if limited, is := m.field.Interface().(api.Limited); ok && is {
		_, ok = limited.Check()
	}
	return ok
}

var plainForms = map[reflect.Kind]string{
	reflect.String:  "a string",
	reflect.Bool:    "true or false",
	reflect.Int64:   "an integer that fits into 64 bits",
	reflect.Uint64:  "a whole number",
	reflect.Float64: "a number",
	reflect.Slice:   "a list",
}

// form says what the member must be.
func (m member) form() string {
	of := m.field.Type()
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}

	if limited, is := reflect.Zero(of).Interface().(api.Limited); is {
		form, _ := limited.Check()
		return form
	}
	return cmp.Or(plainForms[of.Kind()], "an object")
}

func (c *Call) readObject(members []member) error {
	body, mostValues := c.Body, 100+c.Route.MaxItems // so that decoding takes little memory
	var parts map[string]jsontext.Raw
	isReadable := utf8.Valid(body) && !jsontext.HasMoreValues(body, mostValues)
	if !isReadable || json.Unmarshal(body, &parts) != nil || parts == nil {
		return errors.New(formOf(members))
	}

	for _, name := range slices.Sorted(maps.Keys(parts)) {
		if !slices.ContainsFunc(members, func(m member) bool { return m.name == name }) {
			return fmt.Errorf("unknown member %.40q: %s", name, formOf(members))
		}
	}
	for _, m := range members {
		switch raw, given := parts[m.name]; {
		case !given && m.required:
			return fmt.Errorf("%s is required, and must be %s", m.name, m.form())
		case jsontext.HasLoneSurrogate(raw):
			return LoneSurrogate(m.name)
		case given && !m.read(raw):
			return fmt.Errorf("%s must be %s", m.name, m.form())
		}
	}
	return nil
}

func formOf(members []member) string {
	names := lists.Map(members, func(m member) string {
		if m.required {
			return m.name
		}
		return m.name + " (optional)"
	})
	return "the body must be a JSON object in UTF-8, with " + strings.Join(names, ", ")
}

// LoneSurrogate is the error for a text that fails jsontext.HasLoneSurrogate.
func LoneSurrogate(name string) error {
	return fmt.Errorf(`%.40s has half of a surrogate pair, such as a lone \ud800, which is not valid`, name)
}

// Strictly decodes a body that is one JSON value without unknown members.
func Strictly(body []byte, into any) (ok bool) {
	return jsonv2.Unmarshal(body, into, strictly) == nil
}

var strictly = jsonv2.JoinOptions(json.DefaultOptionsV1(), jsonv2.RejectUnknownMembers(true))
