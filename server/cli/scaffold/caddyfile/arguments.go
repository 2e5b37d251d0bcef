package caddyfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// These keep a snippet that doubles its arguments at each import from using up the memory before maxDepth.
const (
	maxWord  = 64 << 10 // bytes
	maxWords = 10_000   // of a line
)

var (
	oneArg       = regexp.MustCompile(`\{args(?:\[(\d+)\]|\.(\d+))\}`)
	someArgs     = regexp.MustCompile(`^\{args\[(\d*):(\d*)\]\}$`)
	someBlock    = regexp.MustCompile(`^\{block(?:s\.(.*))?\}$`)
	escapedBrace = regexp.MustCompile(`\\[{}]`)
	isSyntax     = regexp.MustCompile(`^(\{|\}|\{\})$|\n`)
)

func isBlockPlaceholder(w Word) bool { return someBlock.MatchString(w.Text) }

// filled returns a copy of a snippet or a file, with the arguments and the block of the import.
func (r *reader) filled(snippet []Directive, from Directive) (all []Directive, err error) {
	args := from.Args()[1:]
	if slices.ContainsFunc(args, isNoSingleWord) {
		return nil, from.errorf("an argument of this import is a brace, or has several lines, or several words in a default")
	}

	if i := slices.IndexFunc(from.Block, func(d Directive) bool { return d.Words == nil }); i >= 0 {
		return nil, from.Block[i].errorf(strayBrace)
	}

	next := 0 // the first line of the import's block that may follow what is filled in so far
	for _, d := range snippet {
		if err := r.spend(d, 0); err != nil {
			return nil, err
		}

		switch {
		case slices.ContainsFunc(d.Words, isBlockPlaceholder):
			lines, first, err := blockFor(d, from.Block)
			if err != nil {
				return nil, err
			}
			if len(lines) == 0 {
				continue
			}
			if first < next { // Caddy joins their lines
				return nil, d.errorf("placeholders that follow each other must have the order of the import's block")
			}
			all, next = append(all, lines...), first+1
			if d.Name() == "{block}" {
				next = len(from.Block)
			}
			continue
		case snippetHead.MatchString(d.Name()) && d.hasBlock: // it waits for the arguments of its own import
		case slices.ContainsFunc(d.Words, func(w Word) bool { return escapedBrace.MatchString(w.Text) }):
			return nil, d.errorf("each import takes a backslash from a brace: move this line into the Caddyfile")
		default:
			d.Words = filledWords(d.Words, args)
			if d.Words == nil && !d.hasBlock {
				continue
			}
			if d.Block, err = r.filled(d.Block, from); err != nil {
				return nil, err
			}
		}
		all, next = append(all, d), 0
	}
	return all, nil
}

func isNoSingleWord(w Word) bool {
	return isSyntax.MatchString(w.Text) || !w.IsQuoted && len(strings.Fields(w.ByDefault())) > 1
}

// blockFor returns the lines for a {block} or a {blocks.NAME}, and where they begin in the import's block. For a name,
// those are the block of the last directive with that name, or else its arguments.
func blockFor(d Directive, block []Directive) (lines []Directive, first int, err error) {
	if len(d.Words) > 1 || d.hasBlock {
		return nil, 0, d.errorf("the placeholder of a block needs a line of its own: for a value, write {args[0]}")
	}
	if d.Name() == "{block}" {
		return block, 0, nil
	}

	name := someBlock.FindStringSubmatch(d.Name())[1]
	for i, named := range slices.Backward(block) {
		switch {
		case named.Name() != name:
		case len(named.Args()) == 0:
			return named.Block, i, nil
		case named.hasBlock:
			return nil, 0, named.errorf("a line of an import's block has either arguments or a block")
		default:
			named.Words = named.Args()
			return []Directive{named}, i, nil
		}
	}
	return nil, 0, nil
}

// filledWords leaves a placeholder as it is if the import has no such argument.
func filledWords(words, args []Word) (all []Word) {
	index := func(digits string, otherwise int) int {
		if digits == "" {
			return otherwise
		}
		n, _ := strconv.Atoi(digits) // the highest number, if it is too long
		return n
	}

	for _, w := range words {
		if bounds := someArgs.FindStringSubmatch(w.Text); bounds != nil {
			if from, to := index(bounds[1], 0), index(bounds[2], len(args)); from <= to && to <= len(args) {
				all = append(all, args[from:to]...)
				all = all[:min(len(all), maxWords)]
				continue
			}
		}

		size := len(w.Text)
		w.Text = oneArg.ReplaceAllStringFunc(w.Text, func(place string) string {
			found := oneArg.FindStringSubmatch(place)
			i := index(found[1]+found[2], 0)
			if i >= len(args) || size+len(args[i].Text) > maxWord {
				return place
			}
			size, w.IsQuoted = size+len(args[i].Text), w.IsQuoted || args[i].IsQuoted
			return args[i].Text
		})
		all = append(all, w)
	}
	return all
}
