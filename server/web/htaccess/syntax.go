package htaccess

import (
	"strings"
	"unicode"
)

// directive is one line of a file, or a section with the lines in it.
type directive struct {
	name    string // in lower case; that of a section begins with "<"
	written string // the name as the file has it
	args    []string
	line    int
	inside  []*directive
}

// arg returns an argument, or "" if there are fewer.
func (d *directive) arg(i int) string {
	if i < len(d.args) {
		return d.args[i]
	}
	return ""
}

// says reports whether the arguments begin with these words, in any case.
func (d *directive) says(words ...string) bool {
	for i, word := range words {
		if !strings.EqualFold(d.arg(i), word) {
			return false
		}
	}
	return true
}

// maxDepth is how deep sections may lie in each other. The lines of deeper ones count for the one around them.
const maxDepth = 32

// parse splits a file into directives. It refuses nothing, because a file with a mistake still shows what it
// is meant to deny. A section that is not closed ends with the file.
func parse(text string) []*directive {
	open := []*directive{{}}
	lines := strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n")
	for i := 0; i < len(lines); i++ {
		d := &directive{line: i + 1}
		var joined strings.Builder
		for ; strings.HasSuffix(lines[i], `\`) && i+1 < len(lines); i++ {
			joined.WriteString(strings.TrimSuffix(lines[i], `\`))
		}
		line := strings.TrimSpace(joined.String() + lines[i])

		if strings.HasPrefix(line, "</") {
			open = open[:max(1, len(open)-1)]
			continue
		}
		isSection := strings.HasPrefix(line, "<")
		if end := strings.LastIndex(line, ">"); isSection && end > 0 {
			line = line[:end]
		}
		all := words(line)
		if len(all) == 0 || all[0] == "" {
			continue
		}

		d.written, d.args = all[0], all[1:]
		d.name = strings.ToLower(d.written)
		around := open[len(open)-1]
		around.inside = append(around.inside, d)
		if isSection && len(open) <= maxDepth {
			open = append(open, d)
		}
	}
	return open[0].inside
}

// words splits a line at white space outside of quotes, and drops a comment.
func words(line string) (all []string) {
	for {
		line = strings.TrimLeftFunc(line, unicode.IsSpace)
		if line == "" || line[0] == '#' {
			return all
		}

		ends, escaped := unicode.IsSpace, ' '
		if quote := rune(line[0]); quote == '"' || quote == '\'' {
			ends, escaped = func(r rune) bool { return r == quote }, quote
			line = line[1:]
		}
		var word string
		word, line = cutWord(line, ends)
		all = append(all, strings.ReplaceAll(word, `\`+string(escaped), string(escaped)))
	}
}

// cutWord cuts a line at the first character that ends a word and follows no backslash.
func cutWord(line string, ends func(rune) bool) (word, rest string) {
	escaped := false
	for i, r := range line {
		if ends(r) && !escaped {
			return line[:i], line[i+len(string(r)):]
		}
		escaped = r == '\\' && !escaped
	}
	return line, ""
}
