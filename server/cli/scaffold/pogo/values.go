package pogo

import (
	"regexp"
	"strconv"
	"strings"

	"pogod/internal/terminal"
	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/config"
)

type word = caddyfile.Word

// ofOctane has the variables that "artisan octane:start" gives to Caddy, so nobody sets them for a node.
var ofOctane = map[string]string{"APP_BASE_PATH": ".", "APP_PUBLIC_PATH": "public"}

var (
	isZero       = regexp.MustCompile(`^(0+|-\d+)[a-z]*$`)
	isShellSafe  = regexp.MustCompile(`^[\w./:,+@%=-]*$`)
	envOfRequest = regexp.MustCompile(`\{env\.(\w+)\}`)
	ofImport     = regexp.MustCompile(`\{(args|blocks?)[.[}]`)
	placeholder  = regexp.MustCompile(`(^|[^$])\{[a-z][^{}\s"]*\}`)
)

func same(text string) string { return text }

func withoutDefault(v caddyfile.Variable) string { return "{$" + v.Name + "}" }

func withDefault(v caddyfile.Variable) caddyfile.Variable {
	if path, ok := ofOctane[v.Name]; ok && !v.HasDefault {
		v.Default, v.HasDefault = path, true
	}
	return v
}

// byDefault returns a word as it is without any variable set.
func byDefault(w word) string {
	return withVariables(w).Rewrite(same, func(v caddyfile.Variable) string { return withDefault(v).Default })
}

// withVariables turns each {env.NAME} into a variable.
func withVariables(w word) word {
	w.Text = envOfRequest.ReplaceAllString(w.Text, "{$$$1}")
	return w
}

// hasPlaceholder names a directive whose value would keep a placeholder, such as {host}, as mere text.
func (c *converter) hasPlaceholder(d directive, value string) bool {
	found := placeholder.MatchString(value)
	if found {
		c.open(d, "a node does not replace its placeholder")
	}
	return found
}

// inside returns a text as it stands between the quotes of TOML.
func inside(text string) string {
	quoted := config.TOML(text)
	return quoted[1 : len(quoted)-1]
}

// text returns a string of TOML, in which a node replaces the variables.
func (c *converter) text(w word) string {
	return `"` + withVariables(w).Rewrite(inside, func(v caddyfile.Variable) string {
		if v = withDefault(v); v.HasDefault {
			return "${" + inside(v.Name) + ":-" + inside(v.Default) + "}"
		}
		c.Variables = appendOnce(c.Variables, v.Name)
		return "${" + inside(v.Name) + "}"
	}) + `"`
}

// amount returns a number without quotes, and anything else as text.
func (c *converter) amount(w word) string {
	if n, err := strconv.Atoi(w.Text); err == nil {
		return strconv.Itoa(n)
	}
	return c.text(w)
}

func (c *converter) list(words []word) string {
	var all []string
	for _, w := range words {
		all = appendOnce(all, c.text(w))
	}
	return "[" + strings.Join(all, ", ") + "]"
}

// shell returns a word of a command. The shell replaces its variables, so their values never become commands. Like
// Caddy, it splits one at spaces unless it is quoted.
func (c *converter) shell(w word) string {
	quote := func(text string) string {
		if text == "" {
			return "''"
		}
		return terminal.ShellWord(text)
	}

	return w.Rewrite(quote, func(v caddyfile.Variable) string {
		expansion := "${" + v.Name + "}"
		switch v = withDefault(v); {
		case !v.HasDefault:
			c.Variables = appendOnce(c.Variables, v.Name)
		case w.IsQuoted:
			expansion = "${" + v.Name + ":-" + inDoubleQuotes.Replace(v.Default) + "}"
		case isShellSafe.MatchString(strings.ReplaceAll(v.Default, " ", "")):
			expansion = "${" + v.Name + ":-" + v.Default + "}"
		default:
			expansion = "${" + v.Name + ":-" + terminal.ShellWord(v.Default) + "}"
		}

		if w.IsQuoted {
			return `"` + expansion + `"`
		}
		return expansion
	})
}

var inDoubleQuotes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "$", `\$`, "`", "\\`")
