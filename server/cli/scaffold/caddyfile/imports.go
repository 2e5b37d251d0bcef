package caddyfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/textfile"
)

const (
	maxFile       = 1 << 20 // bytes
	maxDepth      = 50      // of blocks, and of imports
	maxDirectives = 100_000 // after all imports
)

// Read returns the blocks of a Caddyfile: its global options, and its sites. Places are relative to base. An import
// that leads nowhere stays as it is, since its file may only be on the server.
func Read(base, path string) ([]Directive, error) {
	r := reader{base: base, snippets: map[string][]Directive{}}
	lines, err := r.parse(path)
	if err != nil {
		return nil, err
	}
	if err := r.top(lines, 0); err != nil {
		return nil, err
	}

	for i := range r.blocks {
		if r.blocks[i].Block, err = r.invoked(r.blocks[i].Block, 0); err != nil {
			return nil, err
		}
		r.blocks[i].Files = r.parsed
	}
	return r.blocks, nil
}

type reader struct {
	base     string
	snippets map[string][]Directive // by their heads: "(name)", or "&(name)" for a named route
	parsed   []string
	count    int

	blocks   []Directive // the result so far
	isInSite bool        // the last of them is a site without braces, which takes all further lines
}

func (r *reader) parse(path string) ([]Directive, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a plain file", path)
	}
	text, err := textfile.Read(path, maxFile)
	if err != nil {
		return nil, err
	}

	p := parser{file: path, dir: filepath.Dir(path)}
	if short, err := filepath.Rel(r.base, path); err == nil && filepath.IsLocal(short) {
		p.file = short
	}
	if !slices.Contains(r.parsed, p.file) {
		r.parsed = append(r.parsed, p.file)
	}
	if p.tokens, err = tokensOf(p.file, string(text)); err != nil {
		return nil, err
	}
	return p.block(0, 0)
}

// spend counts a line. depth counts the imports that have led to it.
func (r *reader) spend(d Directive, depth int) error {
	if r.count++; r.count > maxDirectives || depth > maxDepth {
		return d.errorf("the imports form a circle, or give over %d lines", maxDirectives)
	}
	return nil
}

const strayBrace = "this { belongs at the end of the line before it"

// expand puts what is imported into the lines of a block.
func (r *reader) expand(all []Directive, depth int) (expanded []Directive, err error) {
	for _, d := range all {
		if len(d.Words) == 0 {
			return nil, d.errorf(strayBrace)
		}

		imported, isFound, err := r.imported(d, depth)
		if isFound {
			imported, err = r.expand(imported, depth+1)
		} else if err == nil {
			d.Block, err = r.expand(d.Block, depth)
			imported = []Directive{d}
		}
		if err != nil {
			return nil, err
		}
		expanded = append(expanded, imported...)
	}
	return expanded, nil
}

// imported returns what takes the place of an import. A snippet counts only if it is defined above.
func (r *reader) imported(d Directive, depth int) (all []Directive, isFound bool, err error) {
	args := d.Args()
	switch err := r.spend(d, depth); {
	case err != nil:
		return nil, false, err
	case len(args) > 0 && args[0].Text == "import" && d.Words[0].HasVariable():
		return nil, false, d.errorf("this is an import only if the variable is empty: give each a line of its own")
	case d.Name() != "import":
		return nil, false, nil
	case len(args) == 0 || args[0].Text == "":
		return nil, false, d.errorf("this import names nothing")
	case args[0].HasVariable():
		return nil, false, nil
	}

	if all, isFound = r.snippets["("+args[0].Text+")"]; !isFound {
		if all, isFound, err = r.files(d.dir, args[0].Text); err != nil {
			return nil, false, d.errorf("%w", err)
		}
	}
	if all, err = r.filled(all, d); err != nil {
		return nil, false, err
	}
	return all, isFound, nil
}

// invoked turns each invoke into a route. A named route may be defined anywhere.
func (r *reader) invoked(block []Directive, depth int) (all []Directive, err error) {
	for _, d := range block {
		inner := depth
		if args := d.Args(); d.Name() == "invoke" && len(args) > 0 {
			if route, isFound := r.snippets["&("+args[len(args)-1].Text+")"]; isFound {
				d.Words, d.Block, inner = append([]Word{{Text: "route"}}, args[:len(args)-1]...), route, depth+1
			}
		}

		if inner > 0 {
			if err := r.spend(d, inner); err != nil {
				return nil, err
			}
		}
		if d.Block, err = r.invoked(d.Block, inner); err != nil {
			return nil, err
		}
		all = append(all, d)
	}
	return all, nil
}

var wildcards = regexp.MustCompile(`[*?[\\]`)

// files reads what a pattern names. One with a wildcard may match nothing, as long as its folder is here.
func (r *reader) files(dir, pattern string) (all []Directive, isFound bool, err error) {
	isWild := strings.ContainsAny(pattern, "*?")
	if strings.Count(pattern, "*") > 1 || strings.Count(pattern, "?") > 1 || strings.Contains(pattern, "[") {
		return nil, false, errors.New("a pattern may have one * and one ?, and no brackets")
	}
	if filepath.IsAbs(pattern) {
		dir = ""
	}
	paths, err := filepath.Glob(filepath.Join(wildcards.ReplaceAllString(dir, `\$0`), pattern))
	if err != nil {
		return nil, false, err
	}

	for _, path := range paths {
		if strings.HasPrefix(filepath.Base(pattern), "*") && strings.HasPrefix(filepath.Base(path), ".") {
			continue
		}
		more, err := r.parse(path)
		if err != nil {
			return nil, false, err
		}
		all = append(all, more...)
	}

	_, err = os.Stat(filepath.Join(dir, filepath.Dir(pattern)))
	return all, paths != nil || isWild && err == nil, nil
}
