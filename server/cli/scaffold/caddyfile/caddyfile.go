// Package caddyfile reads a Caddyfile into a tree of directives, with its snippets and imports in their places. It
// knows no directive but import and invoke, and reads no environment variable. A file is read as Caddy reads it, or
// refused with its line.
package caddyfile

import (
	"fmt"
	"regexp"
	"strings"
)

// Directive is a line, with its block. At the top, that of the global options has no words.
type Directive struct {
	Words []Word
	Block []Directive
	Place string   // such as "Caddyfile:12"
	Files []string // at the top: all files that were read, also those that give no directive

	hasBlock bool // it may be empty
	dir      string
}

// Name returns the first word, or "".
func (d Directive) Name() string {
	if len(d.Words) == 0 {
		return ""
	}
	return d.Words[0].Text
}

// Args returns the words after the first.
func (d Directive) Args() []Word { return d.Words[min(1, len(d.Words)):] }

// Word is a name or an argument, without its quotes. Its variables are as they were written.
type Word struct {
	Text     string
	IsQuoted bool
}

// Variable is a {$NAME} or a {$NAME:default}.
type Variable struct {
	Name, Default string
	HasDefault    bool
}

var variable = regexp.MustCompile(`\{\$([^:}]+)(:[^}]*)?\}`)

// Rewrite returns the word with each variable, and each piece of text around those, replaced.
func (w Word) Rewrite(text func(string) string, ofVariable func(Variable) string) string {
	var b strings.Builder
	from := 0
	for _, at := range variable.FindAllStringIndex(w.Text, -1) {
		if from < at[0] {
			b.WriteString(text(w.Text[from:at[0]]))
		}
		var v Variable
		v.Name, v.Default, v.HasDefault = strings.Cut(w.Text[at[0]+len("{$"):at[1]-len("}")], ":")
		b.WriteString(ofVariable(v))
		from = at[1]
	}

	if from < len(w.Text) || from == 0 {
		b.WriteString(text(w.Text[from:]))
	}
	return b.String()
}

// HasVariable reports whether the word depends on the environment.
func (w Word) HasVariable() bool { return variable.MatchString(w.Text) }

// ByDefault returns the word as it is in an empty environment.
func (w Word) ByDefault() string {
	return w.Rewrite(func(text string) string { return text }, func(v Variable) string { return v.Default })
}

// IsVariable reports whether the line is only a variable without a default. That may hold any directives.
func (d Directive) IsVariable() bool {
	return len(d.Words) == 1 && !d.hasBlock && d.Words[0].HasVariable() && d.Words[0].ByDefault() == ""
}

// Walk calls visit for each directive and all that are within it.
func Walk(all []Directive, visit func(Directive)) {
	for _, d := range all {
		visit(d)
		Walk(d.Block, visit)
	}
}

// errorf returns an error that begins with the directive's place.
func (d Directive) errorf(format string, args ...any) error {
	return fmt.Errorf("%s: %w", d.Place, fmt.Errorf(format, args...))
}

// parser makes the directives of one file. A brace that begins a line gives a directive without words.
type parser struct {
	file, dir string
	tokens    []token
}

// block reads up to the end of the file, or to the brace that closes a block at that depth.
func (p *parser) block(depth, openedAt int) (all []Directive, err error) {
	if depth > maxDepth {
		return nil, fmt.Errorf("%s:%d: blocks are nested over %d deep", p.file, openedAt, maxDepth)
	}

	for len(p.tokens) > 0 {
		first := p.tokens[0]
		d := Directive{Place: fmt.Sprint(p.file, ":", first.line), dir: p.dir}
		switch {
		case !first.beginsLine:
			return nil, d.errorf("a { must end its line, and a } needs a line of its own")
		case first.is("}") && depth == 0:
			return nil, d.errorf("this } closes no block")
		case first.is("}"):
			p.tokens = p.tokens[1:]
			return all, nil
		}

		d.Words = p.words()
		if n := len(d.Words); first.is("{}") || n > 0 && d.Words[n-1] == (Word{Text: "{}"}) {
			return nil, d.errorf("{} is no block: remove it, or put it in quotes")
		}
		if len(p.tokens) > 0 && p.tokens[0].is("{") && (d.Words == nil || !p.tokens[0].beginsLine) {
			p.tokens, d.hasBlock = p.tokens[1:], true
			if d.Block, err = p.block(depth+1, first.line); err != nil {
				return nil, err
			}
		}
		all = append(all, d)
	}

	if depth > 0 {
		return nil, fmt.Errorf("%s:%d: this block has no }", p.file, openedAt)
	}
	return all, nil
}

// words reads a line up to a brace.
func (p *parser) words() (all []Word) {
	for len(p.tokens) > 0 {
		t := p.tokens[0]
		if all != nil && t.beginsLine || t.is("{") || t.is("}") {
			break
		}
		all, p.tokens = append(all, t.Word), p.tokens[1:]
	}
	return all
}
