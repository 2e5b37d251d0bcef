package config

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/lists"
)

// TOML writes a Setting's value as the file would have it, on one line, with $${ for
// ${.
func TOML(v any) string {
	switch v := v.(type) {
	case string:
		return quoted(v)
	case []string:
		return listText(v)
	case []map[string]string:
		return listText(v)
	case map[string]string:
		if len(v) == 0 {
			return "{}"
		}
		var list []string
		for _, name := range slices.Sorted(maps.Keys(v)) {
			list = append(list, keyText(name)+" = "+quoted(v[name]))
		}
		return "{ " + strings.Join(list, ", ") + " }"
	}
	return fmt.Sprint(v)
}

func listText[T any](items []T) string {
	list := lists.Map(items, func(item T) string { return TOML(item) })
	return "[" + strings.Join(list, ", ") + "]"
}

// quoted is like literal, but also escapes ${, which would start a variable in a value.
func quoted(s string) string { return literal(strings.ReplaceAll(s, "${", "$${")) }

var isBareKey = regexp.MustCompile(`^[\w-]+$`).MatchString

// keyText writes a key of TOML, which needs no quotes when it is a plain word.
func keyText(s string) string {
	if !isBareKey(s) {
		return literal(s)
	}
	return s
}

// literal writes a basic string of TOML.
func literal(s string) string {
	var b strings.Builder
	b.WriteByte('"')
	for _, r := range strings.ToValidUTF8(s, "\uFFFD") {
		switch {
		case r == '"' || r == '\\':
			b.WriteString(`\` + string(r))
		case r < ' ' || r >= 0x7f && r < 0xa0: // a terminal would treat them as commands
			fmt.Fprintf(&b, `\u%04X`, r)
		default:
			b.WriteRune(r)
		}
	}
	b.WriteByte('"')
	return b.String()
}

// TableHeader writes the header of a Setting's table as the file would have it: the
// name of a queue or a budget may need quotes.
func TableHeader(table string) string {
	section, name, _ := strings.Cut(table, ".")
	if section != "[queue" && section != "[budget" {
		return table
	}
	return section + "." + keyText(strings.TrimSuffix(name, "]")) + "]"
}
