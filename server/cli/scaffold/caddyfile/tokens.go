package caddyfile

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// token is a word with its place.
type token struct {
	Word
	line       int
	beginsLine bool
}

func (t token) is(text string) bool { return !t.IsQuoted && t.Text == text }

// lexer splits a text whose lines end with \n.
type lexer struct {
	rest        string
	line        int
	isContinued bool // a backslash has joined this line to the one before it
}

const (
	space = `\s\v\x85\p{Z}`
	piece = `\{\$[^}\n]*\}` // Caddy replaces a variable before it looks for spaces and quotes
)

var (
	bareWord   = regexp.MustCompile(`^(?:` + piece + `|\\[^` + space + `]|[^\\` + space + `])+`)
	quotedWord = regexp.MustCompile(`^(?s)"((?:` + piece + `|\\.|[^"\\])*)"|^` + "`([^`]*)`")
	heredoc    = regexp.MustCompile(`^<<([\w-]+)\n`)

	// Any backslash in a comment joins the next line too.
	continuation = regexp.MustCompile(`^(?:\\[\t\v\f\r\x85\p{Z}]*(?:#.*)?|#.*\\.*)(?:\n|$)`)

	// The quotes of {$NAME:"a b"} are no part of its default. Any other syntax in a default reaches beyond the variable.
	quotedDefault   = regexp.MustCompile(`^(\{\$[^:}]+:)"([^"\\{}]*)"\}$`)
	syntaxInDefault = regexp.MustCompile(`\{\$[^:}]+:[^}]*(?:["{` + "`" + `]|\\[^\w]|\s(?:#|<<))`)
	syntaxAtStart   = regexp.MustCompile(`^\{\$[^:}]+:(?:#|<<)|^\\["` + "`]")
	isKeyword       = regexp.MustCompile(`^(\{|\}|\{\}|import)$`)
	openVariable    = regexp.MustCompile(`(?m)\{\$[^}\n]*$`)

	errNoEnd = errors.New("the quoted text has no end")
)

func tokensOf(file, text string) (all []token, err error) {
	text = strings.ReplaceAll(text, "\r\n", "\n") // a file that is not UTF-8 still has them
	if at := openVariable.FindStringIndex(text); at != nil {
		return nil, fmt.Errorf("%s:%d: this {$ has no } in its line", file, 1+strings.Count(text[:at[0]], "\n"))
	}

	l := lexer{rest: text, line: 1}
	for beginsLine, isCutOff := true, false; ; beginsLine = false {
		beginsLine = l.skipSpace() || beginsLine
		if l.rest == "" {
			return all, nil
		}

		t := token{line: l.line, beginsLine: beginsLine}
		switch t.Word, err = l.word(); {
		case err != nil:
			return nil, fmt.Errorf("%s:%d: %w", file, t.line, err)
		case syntaxInDefault.MatchString(t.Text):
			return nil, fmt.Errorf("%s:%d: the default of this variable has a quote, a brace, a backslash or a comment: "+
				"write the value without the variable", file, t.line)
		case isCutOff && !beginsLine:
			return nil, fmt.Errorf("%s:%d: Caddy ends this line early, because its text of several lines follows a backslash",
				file, t.line)
		}
		isCutOff = l.isContinued && l.line > t.line
		all = append(all, t)
	}
}

func (l *lexer) take(n int) string {
	taken := l.rest[:n]
	l.rest, l.line = l.rest[n:], l.line+strings.Count(taken, "\n")
	return taken
}

// skipSpace also skips comments, and reports whether a line has ended.
func (l *lexer) skipSpace() (hasEnded bool) {
	for {
		switch r, size := utf8.DecodeRuneInString(l.rest); {
		case (r == '\\' || r == '#') && continuation.MatchString(l.rest):
			l.take(len(continuation.FindString(l.rest)))
			l.isContinued = true
		case r == '#':
			comment, _, _ := strings.Cut(l.rest, "\n")
			l.take(len(comment))
		case r == '\n':
			l.take(1)
			hasEnded, l.isContinued = true, false
		case unicode.IsSpace(r):
			l.take(size)
		default:
			return hasEnded
		}
	}
}

func (l *lexer) word() (Word, error) {
	if found := quotedWord.FindStringSubmatch(l.rest); found != nil {
		l.take(len(found[0]))
		return Word{Text: inQuotes.Replace(found[1]) + found[2], IsQuoted: true}, nil
	}
	if found := heredoc.FindStringSubmatch(l.rest); found != nil {
		l.take(len(found[0]))
		return l.heredoc(found[1])
	}

	text := l.take(len(bareWord.FindString(l.rest)))
	switch found := quotedDefault.FindStringSubmatch(text); {
	case text == "", strings.HasPrefix(l.rest, `\`) && !strings.HasPrefix(l.rest, "\\\n"):
		return Word{}, errors.New("a space follows this backslash: remove one of them, or put the word in quotes")
	case found != nil:
		return Word{Text: found[1] + found[2] + "}", IsQuoted: true}, nil
	case text[0] == '"', text[0] == '`':
		return Word{}, errNoEnd
	case variable.MatchString(text) && isKeyword.MatchString(Word{Text: text}.ByDefault()):
		return Word{}, errors.New("a variable touches a brace or an import: give each a line of its own")
	case syntaxAtStart.MatchString(text), strings.HasPrefix(text, "<<") && !strings.HasPrefix(l.rest, " "):
		return Word{}, errors.New("this word begins like a comment, a quote or a heredoc, but is none: put it in quotes")
	}
	return Word{Text: outOfQuotes.Replace(text)}, nil
}

// A doubled backslash stays doubled, and escapes nothing.
var (
	inQuotes    = strings.NewReplacer(`\\`, `\\`, `\"`, `"`)
	outOfQuotes = strings.NewReplacer(`\\`, `\\`, `\<`, `<`)
)

// heredoc reads up to the marker, wherever that stands. Each line loses what precedes the marker in its line.
func (l *lexer) heredoc(marker string) (Word, error) {
	text, _, isWhole := strings.Cut(l.rest, marker)
	if !isWhole {
		return Word{}, errNoEnd
	}
	l.take(len(text) + len(marker))

	lines := strings.Split(text, "\n")
	lines, indent := lines[:len(lines)-1], lines[len(lines)-1]
	if len(lines) == 0 { // Caddy joins the next line to it
		return Word{}, errors.New(`this heredoc has no line: write ""`)
	}
	for i, line := range lines {
		if line != "" && !strings.HasPrefix(line, indent) {
			return Word{}, errors.New("each line of this heredoc must be indented like its closing marker")
		}
		lines[i] = strings.TrimPrefix(line, indent)
	}
	return Word{Text: strings.Join(lines, "\n"), IsQuoted: true}, nil
}
