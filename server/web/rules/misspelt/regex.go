package misspelt

import (
	"regexp"
	"regexp/syntax"
	"slices"
)

// expression is an entry of regex.
type expression struct {
	text string
	tree *syntax.Regexp
	use  Use
}

// switchedOff are the usual ways to match nothing on purpose.
var switchedOff = []string{`$^`, `a^`, `x^`, `.^`, `$.`, `$a`, `\b\B`, `[^\s\S]`, `[^\w\W]`, `[^\d\D]`}

// Regex returns what is wrong with a valid entry of regex, or nil.
func Regex(text string, use Use) *Finding {
	tree, err := parse(text)
	if err != nil || slices.Contains(switchedOff, text) {
		return nil
	}

	// The first two know the cause, and so give the better advice.
	e := &expression{text, tree, use}
	for _, look := range []func() *Finding{e.delimited, e.foreign, e.unmatched, e.unmatchedBranch} {
		if f := look(); f != nil {
			return f.withoutClosingAll(use, matchesAll)
		}
	}
	return nil
}

// matchesAll reports whether an expression matches paths that have nothing to do with each other.
func matchesAll(text string) bool {
	re, err := regexp.Compile(text)
	return err == nil && re.MatchString("/index.php") && re.MatchString("/0")
}

func parse(text string) (*syntax.Regexp, error) { return syntax.Parse(text, syntax.Perl|syntax.DotNL) }

// paths searches the paths that the rule sees.
func (e *expression) paths() search { return search{cleaned: e.use == Steers} }

// needs reports whether no path matches without one of some characters.
func (e *expression) needs(characters string) bool { return !search{without: characters}.finds(e.tree) }

// unmatched finds an expression that no path can match.
func (e *expression) unmatched() *Finding {
	switch {
	case e.paths().finds(e.tree):
		return nil
	case search{}.finds(e.tree):
		return &Finding{Reason: "that matches no path, because this rule sees doubled slashes as one: write one slash"}
	case search{anyStart: true}.finds(e.tree):
		return &Finding{Reason: "that matches no path, because each begins with a slash: write ^/ for ^"}
	}
	return &Finding{
		Reason:  "that matches no path: remove what is before ^ or after $, and write several expressions as a list",
		Literal: `for the characters themselves, write \^ and \$`,
	}
}

// unmatchedBranch finds the second half of `\.sql$|^private/`. It lets `^private/|/private/` pass, where another
// branch does the work of the one that cannot match.
func (e *expression) unmatchedBranch() *Finding {
	whole, err := regexp.Compile("(?s)" + e.text)
	if err != nil {
		return nil
	}

	work := 0
	for _, branch := range branches(e.tree) {
		if work += size(branch); work > maxWork {
			break
		}
		if (search{}).finds(branch) {
			continue
		}
		example, found := search{anyStart: true}.example(branch)
		if !found {
			return &Finding{Reason: "one of its alternatives matches no path: remove what is before ^ or after $"}
		}
		work += size(e.tree)
		if example != "" && !whole.MatchString("/"+example) {
			return &Finding{
				Reason: "one of its alternatives matches no path, because each begins with a slash: write ^/ for ^, " +
					"or only / for a name in any folder",
			}
		}
	}
	return nil
}

// maxWork bounds the sizes of all that is searched for one expression. Each start and reload waits for that.
const maxWork = 20_000

// size is about the length of an expression's program.
func size(tree *syntax.Regexp) int {
	sum := 1
	if tree.Op == syntax.OpLiteral {
		sum = len(tree.Rune)
	}
	for _, sub := range tree.Sub {
		sum += size(sub)
	}
	return sum * max(1, tree.Min, tree.Max)
}

// branches returns the alternatives that an expression begins with, each with what follows it. It leaves out the
// bare ^ of `(^|/)name`, which is a habit and not a name.
func branches(tree *syntax.Regexp) (all []*syntax.Regexp) {
	switch tree.Op {
	case syntax.OpCapture:
		return branches(tree.Sub[0])
	case syntax.OpAlternate:
		isBare := func(sub *syntax.Regexp) bool { return sub.Op == syntax.OpBeginText }
		return slices.DeleteFunc(slices.Clone(tree.Sub), isBare)
	case syntax.OpConcat:
		at := 0
		if tree.Sub[0].Op == syntax.OpBeginText {
			at = 1
		}
		rest := &syntax.Regexp{Op: syntax.OpConcat, Sub: tree.Sub[at+1:]}
		for _, first := range branches(tree.Sub[at]) {
			subs := append(slices.Clone(tree.Sub[:at]), first, rest)
			all = append(all, &syntax.Regexp{Op: syntax.OpConcat, Sub: subs})
		}
	}
	return all
}
