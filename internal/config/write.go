package config

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// TOML writes a Setting's value as the file would have it, on one line, with $${ for
// ${.
func TOML(v any) string {
	switch v := v.(type) {
	case string:
		return quoted(v)
	case []string:
		list := make([]string, 0, len(v))
		for _, s := range v {
			list = append(list, quoted(s))
		}
		return "[" + strings.Join(list, ", ") + "]"
	case []map[string]string:
		list := make([]string, 0, len(v))
		for _, m := range v {
			list = append(list, TOML(m))
		}
		return "[" + strings.Join(list, ", ") + "]"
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

// quoted is literal for a value, in which ${ would stand for a variable.
func quoted(s string) string { return literal(strings.ReplaceAll(s, "${", "$${")) }

// keyText writes a key of TOML, which needs no quotes when it is a plain word.
func keyText(s string) string {
	word := func(r rune) bool {
		return r == '_' || r == '-' || 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
	}
	if s == "" || strings.ContainsFunc(s, func(r rune) bool { return !word(r) }) {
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
		case r < ' ' || r >= 0x7f && r < 0xa0: // a terminal would take them for commands
			fmt.Fprintf(&b, `\u%04X`, r)
		default:
			b.WriteRune(r)
		}
	}
	b.WriteByte('"')
	return b.String()
}

// TableHeader writes the header of a Setting's table as the file would have it: the
// name of a queue may need quotes.
func TableHeader(table string) string {
	name, ok := strings.CutPrefix(table, "[queue.")
	if !ok {
		return table
	}
	return "[queue." + keyText(strings.TrimSuffix(name, "]")) + "]"
}
