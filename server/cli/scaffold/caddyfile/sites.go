package caddyfile

import (
	"regexp"
	"slices"
	"strings"
)

var (
	snippetHead = regexp.MustCompile(`^\(.+\)$`)
	routeHead   = regexp.MustCompile(`^&\(.+\)$`)
	likeAddress = regexp.MustCompile(`[.:(]|^localhost|\{\$`)
)

// top reads lines that are in no block: global options, snippets, named routes and sites.
func (r *reader) top(lines []Directive, depth int) error {
	for len(lines) > 0 {
		d := lines[0]
		if r.beginSiteBefore(d); r.isInSite {
			more, err := r.expand(lines, depth)
			site := &r.blocks[len(r.blocks)-1]
			site.Block = append(site.Block, more...)
			return err
		}

		imported, isFound, err := r.imported(d, depth)
		switch {
		case err != nil:
		case isFound:
			lines, err = lines[1:], r.top(imported, depth+1)
		case d.Name() == "import":
			lines, r.blocks = lines[1:], append(r.blocks, d)
		default:
			d, lines = head(lines)
			err = r.add(d, depth)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// beginSiteBefore tells a variable that holds further sites from one that is the address of a site without braces. It
// is the address if a directive follows it.
func (r *reader) beginSiteBefore(d Directive) {
	if r.isInSite || d.Words == nil || d.Name() == "import" || likeAddress.MatchString(d.Name()) {
		return
	}

	from := len(r.blocks)
	for i, b := range slices.Backward(r.blocks) {
		if b.IsVariable() {
			from = i
		} else if b.Name() != "import" {
			break
		}
	}
	if from < len(r.blocks) {
		r.blocks[from].Block, r.blocks[from].hasBlock = slices.Clone(r.blocks[from+1:]), true
		r.blocks, r.isInSite = r.blocks[:from+1], true
	}
}

// head joins the first lines of a site. Its addresses go on after a comma, and its brace may be in the next line.
func head(lines []Directive) (d Directive, rest []Directive) {
	d, rest = lines[0], lines[1:]
	d.Words = slices.Clone(d.Words)
	for len(rest) > 0 && !d.hasBlock && rest[0].Name() != "import" && (rest[0].Words == nil || endsWithComma(d)) {
		d.Words, d.Block, d.hasBlock = append(d.Words, rest[0].Words...), rest[0].Block, rest[0].hasBlock
		rest = rest[1:]
	}
	return d, rest
}

func endsWithComma(d Directive) bool {
	return len(d.Words) > 0 && strings.HasSuffix(d.Words[len(d.Words)-1].Text, ",")
}

// add takes a block of the top.
func (r *reader) add(d Directive, depth int) (err error) {
	if d.Words == nil && slices.ContainsFunc(r.blocks, func(b Directive) bool { return b.hasBlock }) {
		return d.errorf("a block without an address has the global options, and must be the first")
	}
	if d.Words, err = addresses(d); err != nil {
		return err
	}

	isSnippet := len(d.Words) == 1 && snippetHead.MatchString(d.Name())
	if !isSnippet { // a snippet waits for the arguments of its import
		if d.Block, err = r.expand(d.Block, depth); err != nil {
			return err
		}
	}

	_, isDefined := r.snippets[d.Name()]
	switch {
	case !isSnippet && (len(d.Words) != 1 || !routeHead.MatchString(d.Name())):
		r.blocks, r.isInSite = append(r.blocks, d), !d.hasBlock && !d.IsVariable()
	case isDefined, !d.hasBlock:
		return d.errorf("a snippet or a named route needs a block, and a name of its own")
	default:
		r.snippets[d.Name()] = d.Block
	}
	return nil
}

// addresses returns the words of a site's head without their commas.
func addresses(d Directive) (all []Word, err error) {
	if endsWithComma(d) {
		return nil, d.errorf("an address must follow the last comma")
	}

	for _, w := range d.Words {
		w.Text = strings.TrimSuffix(w.Text, ",")
		switch text := variable.ReplaceAllString(w.Text, "x"); {
		case strings.HasPrefix(text, "@"):
			return nil, d.errorf("a matcher belongs in a site")
		case text == "", strings.Contains(text, ","), strings.HasSuffix(text, "{"):
			return nil, d.errorf("write the addresses of a site with spaces, as in: a.example, b.example {")
		}
		all = append(all, w)
	}
	return all, nil
}
