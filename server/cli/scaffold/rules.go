package scaffold

import (
	"strconv"
	"strings"

	"pogod/server/config"
	"pogod/server/web/rules"
)

// ruleTable writes a rule as pogod.toml has it.
func ruleTable(r rules.Rule) string {
	var b strings.Builder
	b.WriteString("\n[[web.rule]]\n")
	key := func(name, value string, set bool) {
		if set {
			b.WriteString(name + " = " + value + "\n")
		}
	}
	text := func(name, value string) { key(name, config.TOML(value), value != "") }
	list := func(name string, values []string) { key(name, listValue(values), len(values) > 0) }

	text("name", r.Name)
	list("path", r.Path)
	list("regex", r.Regex)
	list("method", r.Method)
	list("except", r.Except)
	key("deny", "true", r.Deny != 0)
	key("php", "false", r.NoPHP)
	text("rewrite", r.Rewrite)
	key("if_missing", "true", r.IfMissing)
	key("headers", config.TOML(r.Headers), len(r.Headers) > 0)
	text("auth", r.Auth)
	text("realm", r.Realm)
	list("allow", r.Allow)
	text("redirect", r.Redirect)
	key("status", strconv.Itoa(r.Status), r.Redirect != "")
	return b.String()
}

// listValue writes a list as its only entry, on one line, or else with a line for each entry.
func listValue(values []string) string {
	const width = 85
	if len(values) == 1 {
		return config.TOML(values[0])
	}
	if line := config.TOML(values); len(line) <= width {
		return line
	}

	text := "[\n"
	for _, v := range values {
		text += "  " + config.TOML(v) + ",\n"
	}
	return text + "]"
}
