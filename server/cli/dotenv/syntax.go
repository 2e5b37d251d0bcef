package dotenv

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"unicode/utf8"
)

// A statement is a line, and those that its quotes take in. The groups of a value are its text in single quotes, in
// double quotes, and without any. Patterns are compiled where they are used, so that other commands start sooner.
const (
	laravelStatement = `(?s)(?:[^\n"]*="(?:` + lateQuote + `|\\.|[^"\\])*(?:"|$))?[^\n]*\n?`
	laravelValue     = `(?s)^(?:'([^'\n]*)'|"((?:\\.|[^"\\])*)"|([^\s'"\\#]*))[ \t]*(?:#[^\n]*)?$`
	lateQuote        = `\n"[^\n]|\n(?:\\\\)+"` // it ends a value only in some versions of phpdotenv

	symfonyStatement = `(?:[^\n=#]*=(?:#.*|(?:'[^']*'|"(?:\\\\+|\\"|[^"])*"|\\["']|\$\([^\n)]*\)|[ \t]#.*|.)*))?.*\n?`
	symfonyValue     = `(?s)^(?:#[^\n]*|(?:'([^']*)'|"((?:\\.|[^"\\])*)"|([^\s'"\\]*))(?:[ \t]+(?:#[^\n]*)?)?)$`

	// piece is a part of a value. Its groups are those of ${NAME:-default} and $NAME.
	piece = `(?s)[^\\$]+|\\.|\$(?:\{([A-Za-z]\w*)(:-[^}\\$'"{]*)?\}|([A-Za-z]\w*)(?::[-=])?|\{)?`
)

var compile = regexp.MustCompile

type assignment struct {
	name, file string
	line       int

	text      string // without its quotes
	isLiteral bool
	isSet     bool   // false for a name alone, by which Laravel removes a variable
	doubt     string // why its value is not known
}

const unusual = "has a form that pogod does not read: write its value in single quotes"

func (v *Variables) load(file string) {
	statements, value := compile(symfonyStatement), compile(symfonyValue)
	if v.isLaravel {
		statements, value = compile(laravelStatement), compile(laravelValue)
	}
	head, late := compile(`^\s*(?:export[ \t]+)?["']?([\w.]+)["']?[ \t]*(=[ \t]*|$)`), compile(lateQuote)

	// A statement may set further variables: in lines behind a stray quote, and by Symfony's ${NAME:=default}.
	swallowed, defaulted := compile(`\n[ \t]*(?:export[ \t]+)?([\w.]+)[ \t]*=`), compile(`\$\{?(\w+):=`)

	line := 1
	for _, whole := range statements.FindAllString(v.text(file), -1) {
		statement := strings.TrimSuffix(whole, "\n")
		doubtAll := func(names *regexp.Regexp, why string) {
			for _, found := range names.FindAllStringSubmatch(statement, -1) {
				v.assignments = append(v.assignments, assignment{name: found[1], file: file, line: line, doubt: why})
			}
		}

		var form []string
		if start := head.FindStringSubmatch(statement); start != nil {
			a := assignment{name: start[1], file: file, line: line, isSet: start[2] != "", doubt: unusual}
			form = value.FindStringSubmatch(statement[len(start[0]):])
			if form != nil && utf8.ValidString(form[1]+form[2]+form[3]) && (!v.isLaravel || !late.MatchString(statement)) {
				a.text, a.isLiteral, a.doubt = form[1]+form[2]+form[3], form[1] != "", ""
			}
			v.assignments = append(v.assignments, a)
			if !v.isLaravel && !a.isLiteral {
				doubtAll(defaulted, `may be set by ":=": write ":-"`)
			}
		}
		if form == nil {
			doubtAll(swallowed, "is inside the quotes that begin in this line: close them")
		}
		line += strings.Count(whole, "\n")
	}
}

// last returns the index of a variable's last assignment before end, or -1.
func (v *Variables) last(name string, end int) int {
	for end--; end >= 0 && v.assignments[end].name != name; {
		end--
	}
	return end
}

// value returns what a variable is when the assignments before end have been made.
func (v *Variables) value(name string, end int) (value string, isSet bool, err error) {
	if value, ok := v.environment[name]; ok {
		return value, true, nil
	}
	i := v.last(name, end)
	if v.broken != nil || i < 0 {
		return "", false, v.broken
	}

	a := v.assignments[i]
	if a.doubt != "" {
		return "", false, v.refuse(i, a.doubt)
	} else if a.isLiteral {
		return a.text, true, nil
	}
	for _, p := range compile(piece).FindAllStringSubmatch(a.text, -1) {
		text, err := v.expand(p, i)
		if err != nil {
			return "", false, err
		}
		value += text
	}
	return value, a.isSet, nil
}

var escapes = map[string]string{`\"`: `"`, `\$`: "$", `\n`: "\n"}

// expand returns what a piece of the assignment at i stands for.
func (v *Variables) expand(p []string, i int) (string, error) {
	text, name, fallback := p[0], p[1]+p[3], strings.TrimPrefix(p[2], ":-")
	switch {
	case text[0] != '$' && text[0] != '\\', v.isLaravel && text[0] == '$' && !strings.HasPrefix(text, "${"):
		return text, nil
	case escapes[text] != "":
		return escapes[text], nil
	case name == "", v.isLaravel && p[2] != "", p[3] != "" && text != "$"+name:
		return "", v.refuse(i, unusual)
	}

	value, isSet, err := v.value(name, i)
	switch {
	case err != nil:
		return "", err
	case v.isLaravel && !isSet:
		return text, nil
	case !v.isLaravel && v.dependsOnVersion(name, value, i):
		return "", v.refuse(i, "uses a variable that Symfony's versions may replace differently: write the value itself")
	}
	return cmp.Or(value, fallback), nil
}

// dependsOnVersion is for a variable that the assignment at i uses. Older versions of Symfony put in the value that it
// has there. Newer ones put in its last text, and replace again.
func (v *Variables) dependsOnVersion(name, value string, i int) bool {
	if _, isGiven := v.environment[name]; isGiven {
		return strings.Contains(value, `\`)
	}
	before, last := v.last(name, i), v.last(name, len(v.assignments))
	if before < 0 {
		return last > i
	}
	text := v.assignments[before].text
	return last != before || value == "" && text != "" || compile(`\\|\$[^{]|\$\{`+name+`\b`).MatchString(text)
}

func (v *Variables) refuse(i int, why string) error {
	a := v.assignments[i]
	return fmt.Errorf("%s:%d: %s %s", filepath.Join(v.dir, a.file), a.line, a.name, why)
}
