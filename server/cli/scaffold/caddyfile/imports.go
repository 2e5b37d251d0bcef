package caddyfile

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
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
	all, err := r.parse(path)
	if err != nil {
		return nil, err
	}
	if all, err = r.expand(all, 0); err != nil {
		return nil, err
	}

	// The only site of a file needs no braces.
	i := slices.IndexFunc(all, func(d Directive) bool {
		isVariable := len(d.Words) == 1 && d.Words[0].HasVariable()
		return d.Name() != "import" && len(d.Words) > 0 && (!isVariable || d.hasBlock || isAloneAsSite(all, d))
	})
	if i >= 0 && !all[i].hasBlock {
		all[i].Block, all = slices.Clone(all[i+1:]), all[:i+1]
	}
	for i := range all {
		all[i].Files = r.parsed
	}
	return all, nil
}

// isAloneAsSite tells a variable that is the address of a site without braces from one that holds further sites.
func isAloneAsSite(all []Directive, variable Directive) bool {
	after := all[1+slices.IndexFunc(all, func(d Directive) bool { return d.Place == variable.Place }):]
	return slices.ContainsFunc(after, func(d Directive) bool {
		return !d.hasBlock && d.Name() != "import" && len(d.Words) > 0 && !d.Words[0].HasVariable()
	})
}

type reader struct {
	base     string
	snippets map[string][]Directive // by their heads: "(name)", or "&(name)" for a named route
	parsed   []string
	count    int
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

var snippetHead = regexp.MustCompile(`^&?\(.+\)$`)

// expand takes the snippets out, and puts what is imported in. depth counts the imports that have led here.
func (r *reader) expand(all []Directive, depth int) (expanded []Directive, err error) {
	for _, d := range all {
		if snippetHead.MatchString(d.Name()) && d.hasBlock {
			r.snippets[d.Name()] = d.Block
		}
	}

	for _, d := range all {
		if snippetHead.MatchString(d.Name()) && d.hasBlock {
			continue
		}
		r.count++
		if r.count > maxDirectives || depth > maxDepth {
			return nil, fmt.Errorf("%s: the imports form a circle, or give over %d lines", d.Place, maxDirectives)
		}

		imported, isFound, err := r.imported(d)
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

// imported returns what takes the place of an import or an invoke.
func (r *reader) imported(d Directive) (all []Directive, isFound bool, err error) {
	args := d.Args()
	if len(args) > 0 && d.Name() == "invoke" {
		d.Block, isFound = r.snippets["&("+args[len(args)-1].Text+")"]
		d.Words = append([]Word{{Text: "route"}}, args[:len(args)-1]...)
		return []Directive{d}, isFound, nil
	}
	if len(args) == 0 || d.Name() != "import" || args[0].HasVariable() {
		return nil, false, nil
	}

	if all, isFound = r.snippets["("+args[0].Text+")"]; !isFound {
		if all, isFound, err = r.files(d.dir, args[0].Text); err != nil {
			return nil, false, fmt.Errorf("%s: %w", d.Place, err)
		}
	}
	return filled(all, args[1:], d.Block), isFound, nil
}

// files reads what a pattern names. One with a wildcard may match nothing, as long as its folder is here.
func (r *reader) files(dir, pattern string) (all []Directive, isFound bool, err error) {
	isWild := strings.ContainsAny(pattern, "*?[")
	if filepath.IsAbs(pattern) {
		dir = ""
	}
	paths, err := filepath.Glob(filepath.Join(wildcards.ReplaceAllString(dir, `\$0`), pattern))
	if err != nil {
		return nil, false, err
	}

	for _, path := range paths {
		if isWild && strings.HasPrefix(filepath.Base(path), ".") { // Caddy leaves those out too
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

var (
	wildcards = regexp.MustCompile(`[*?[\\]`)
	oneArg    = regexp.MustCompile(`\{args(?:\[(\d+)\]|\.(\d+))\}`)
	someArgs  = regexp.MustCompile(`^\{args\[(\d*):(\d*)\]\}$`)
	someBlock = regexp.MustCompile(`^\{blocks\.(.+)\}$`)
)

// filled returns a copy of a snippet with the arguments and the block of its import.
func filled(snippet []Directive, args []Word, block []Directive) (all []Directive) {
	for _, d := range snippet {
		switch named := someBlock.FindStringSubmatch(d.Name()); {
		case d.Name() == "{block}":
			all = append(all, block...)
		case named != nil:
			all = append(all, blockNamed(named[1], block)...)
		case snippetHead.MatchString(d.Name()): // it waits for the arguments of its own import
			all = append(all, d)
		default:
			d.Words, d.Block = filledWords(d.Words, args), filled(d.Block, args, block)
			all = append(all, d)
		}
	}
	return all
}

// blockNamed returns the block of the directive with that name, or else its arguments as a directive.
func blockNamed(name string, all []Directive) []Directive {
	i := slices.IndexFunc(all, func(d Directive) bool { return d.Name() == name })
	switch {
	case i < 0:
		return nil
	case len(all[i].Args()) == 0:
		return all[i].Block
	}
	d := all[i]
	d.Words = d.Args()
	return []Directive{d}
}

func filledWords(words, args []Word) (all []Word) {
	index := func(digits string, otherwise int) int {
		if n, err := strconv.Atoi(digits); err == nil {
			return min(n, len(args))
		}
		return otherwise
	}

	for _, w := range words {
		if bounds := someArgs.FindStringSubmatch(w.Text); bounds != nil {
			from := index(bounds[1], 0)
			all = append(all, args[from:max(from, index(bounds[2], len(args)))]...)
			continue
		}

		w.Text = oneArg.ReplaceAllStringFunc(w.Text, func(place string) string {
			found := oneArg.FindStringSubmatch(place)
			if i := index(found[1]+found[2], len(args)); i < len(args) && len(w.Text)+len(args[i].Text) <= maxWord {
				return args[i].Text
			}
			return place
		})
		all = append(all, w)
	}
	return all[:min(len(all), maxWords)]
}

// These keep a snippet that doubles its arguments at each import from using up the memory before maxDepth.
const (
	maxWord  = 64 << 10 // bytes
	maxWords = 10_000   // of a line
)
