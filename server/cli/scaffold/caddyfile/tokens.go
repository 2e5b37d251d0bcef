package caddyfile

import (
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
	rest string
	line int
}

var (
	// A variable is one piece, because Caddy replaces it before it looks for spaces and quotes.
	bareWord   = regexp.MustCompile(`^(?:\{\$[^}\n]*\}|[^\s\v\x85\p{Z}])+`)
	quotedWord = regexp.MustCompile(`^(?s)"((?:\{\$[^}\n]*\}|\\.|[^"\\])*)"|^` + "`([^`]*)`")
	heredoc    = regexp.MustCompile(`^<<([\w-]+)\n`)

	// For the same reason, the quotes of {$NAME:"a b"} are no part of its default.
	quotedDefault = regexp.MustCompile(`^(\{\$[^:}]+:)"([^"}]*)"\}$`)
)

func tokensOf(file, text string) (all []token, err error) {
	l := lexer{rest: text, line: 1}
	for beginsLine := true; ; beginsLine = false {
		beginsLine = l.skipSpace() || beginsLine
		if l.rest == "" {
			return all, nil
		}

		t := token{line: l.line, beginsLine: beginsLine}
		var isWhole bool
		if t.Word, isWhole = l.word(); !isWhole {
			return nil, fmt.Errorf("%s:%d: the quoted text has no end", file, t.line)
		}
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
		case strings.HasPrefix(l.rest, "\\\n"):
			l.take(2)
		case r == '#':
			comment, _, _ := strings.Cut(l.rest, "\n")
			l.take(len(comment))
		case unicode.IsSpace(r), unicode.Is(unicode.Z, r):
			hasEnded = l.take(size) == "\n" || hasEnded
		default:
			return hasEnded
		}
	}
}

func (l *lexer) word() (_ Word, isWhole bool) {
	if found := quotedWord.FindStringSubmatch(l.rest); found != nil {
		l.take(len(found[0]))
		return Word{Text: strings.ReplaceAll(found[1], `\"`, `"`) + found[2], IsQuoted: true}, true
	}

	if found := heredoc.FindStringSubmatch(l.rest); found != nil {
		whole := regexp.MustCompile(`^.*\n((?s).*?)\n?[ \t]*` + found[1] + `(?:\s|$)`).FindStringSubmatch(l.rest)
		if whole == nil {
			return Word{}, false
		}
		l.take(len(strings.TrimSpace(whole[0])))
		return Word{Text: strings.TrimSpace(whole[1]), IsQuoted: true}, true
	}

	text := l.take(len(bareWord.FindString(l.rest)))
	if found := quotedDefault.FindStringSubmatch(text); found != nil {
		return Word{Text: found[1] + found[2] + "}", IsQuoted: true}, true
	}
	return Word{Text: text}, text[0] != '"' && text[0] != '`'
}
