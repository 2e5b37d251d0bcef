package jobdata

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// value is what PHP has serialized, as a tree of texts.
type value struct {
	key     string // under which its parent has it
	kind    kind
	text    string // of an object: its class
	members []value
}

type kind int

const (
	absent kind = iota
	literal
	text
	array
	object
)

func (v value) member(key string) value {
	if i := slices.IndexFunc(v.members, func(m value) bool { return m.key == key }); i >= 0 {
		return v.members[i]
	}
	return value{}
}

// given returns the members but null and empty arrays.
func (v value) given() []value {
	return slices.DeleteFunc(slices.Clone(v.members), func(m value) bool {
		return m.kind == literal && m.text == "null" || m.kind == array && len(m.members) == 0
	})
}

func (v value) isModel() bool {
	return v.kind == object && strings.HasSuffix(v.text, `\ModelIdentifier`)
}

func (v value) isList() bool {
	for i, m := range v.members {
		if m.key != strconv.Itoa(i) {
			return false
		}
	}
	return v.kind == array
}

// lines returns a text for each member, with its key unless that is only its place.
func lines(members []value) []string {
	all := make([]string, len(members))
	for i, m := range members {
		all[i] = m.String()
		if m.key != strconv.Itoa(i) {
			all[i] = m.key + ": " + all[i]
		}
	}
	return all
}

func (v value) String() string {
	switch {
	case v.isModel():
		return shortName(v.member("class").text) + " " + v.member("id").String()
	case v.kind == object:
		return shortName(v.text) + " {" + strings.Join(lines(v.given()), ", ") + "}"
	case v.isList():
		return "[" + strings.Join(lines(v.members), ", ") + "]"
	case v.kind == array:
		return "{" + strings.Join(lines(v.members), ", ") + "}"
	}
	return cmp.Or(v.text, `""`)
}

func shortName(class string) string { return class[strings.LastIndex(class, `\`)+1:] }
