package misspelt

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

const (
	delimiters = "/#~@%!|;`\"'{" // those of PHP that are in use, and the quotes of Apache and nginx
	modifiers  = "imsxuADSU"
)

// delimited finds an expression that is written as in PHP, such as `#^/admin#i`.
func (e *expression) delimited() *Finding {
	opening := e.text[:1]
	inner, flags, ok := undelimit(e.text)
	if !ok {
		return nil
	}
	tree, err := parse(inner)
	if err != nil {
		return nil
	}

	f := &Finding{Reason: "an expression has no delimiters or quotes around it here", Meant: inner}
	if strings.Contains(flags, "i") {
		f.Meant = "(?i)" + inner
	}
	if !(search{}).finds(tree) && strings.HasPrefix(inner, "^") {
		f.Meant = strings.Replace(f.Meant, "^", "^/", 1)
	}
	if !(search{}).finds(e.tree) {
		return f
	}

	// It can match, so the delimiters may be meant as text.
	f.Literal = "if paths do have that " + opening + ", write [" + opening + "] for the first"
	switch {
	case opening == "/": // `/\.git/` is right. Only PHP makes one escape the inner slashes and not the outer ones.
		ok = flags == "i" && !mayBeFolder(inner) || flags == "" && (isFileName(inner) || areEndings(inner)) ||
			strings.Contains(inner, `\/`) || strings.HasPrefix(inner, "^") || endsAnchored(inner)
	case strings.HasPrefix(inner, "$"), strings.HasPrefix(inner, "|"), strings.HasSuffix(inner, "|"): // `~$|\.bak|~`
		ok = false
	case opening == "%" && strings.Trim(inner, "0123456789abcdefABCDEF") == "": // `%2e%`
		ok = false
	default: // `#.*#` is the name of an editor's copy
		ok = hasName(tree)
	}
	if !ok {
		return nil
	}
	return f
}

// undelimit splits a text as PHP would: at the first closing delimiter that is not escaped.
func undelimit(text string) (inner, flags string, ok bool) {
	closing := text[0]
	switch {
	case strings.IndexByte(delimiters, closing) < 0:
		return "", "", false
	case closing == '{':
		closing = '}'
	}

	for i := 1; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case closing:
			inner, flags = text[1:i], text[i+1:]
			return inner, flags, inner != "" && strings.Trim(flags, modifiers) == ""
		}
	}
	return "", "", false
}

// mayBeFolder reports whether `/users/i` may be the beginning of a path. Nobody guards only a part of /admin so.
func mayBeFolder(inner string) bool {
	guarded := strings.Fields("admin backup config debug install login private secret vendor")
	return !strings.ContainsFunc(inner, func(c rune) bool { return !unicode.IsLetter(c) }) &&
		!slices.ContainsFunc(guarded, func(word string) bool { return strings.Contains(strings.ToLower(inner), word) })
}

// isFileName reports whether an expression is the name of one file, after which a path has no slash. Routes do follow
// a front controller.
func isFileName(inner string) bool {
	name, ending, _ := strings.Cut(inner, `\.`)
	return name != "" && name != "index" && name != "app" && regexp.QuoteMeta(name) == name && isEnding(ending)
}

// areEndings reports whether an expression is like `\.(sql|log)`. `\.(git|log)` may name only folders.
func areEndings(inner string) bool {
	list, opens := strings.CutPrefix(inner, `\.(`)
	list, closes := strings.CutSuffix(list, ")")
	names := strings.Split(list, "|")
	onlyFolders := slices.Contains(names, "git") && !slices.ContainsFunc(names, isNoHiddenFolder)
	return opens && closes && slices.ContainsFunc(names, isEnding) && !onlyFolders
}

func isNoHiddenFolder(name string) bool {
	return !slices.Contains(strings.Fields("git svn hg bzr idea vscode ssh cache log"), name)
}

func isEnding(text string) bool {
	return slices.Contains(strings.Fields("php json lock sql ini log yml yaml xml txt"), text)
}

func endsAnchored(text string) bool {
	return strings.HasSuffix(text, "$") && !strings.HasSuffix(text, `\$`)
}

// hasName reports whether an expression spells out a letter anywhere.
func hasName(tree *syntax.Regexp) bool {
	return (tree.Op == syntax.OpLiteral && slices.ContainsFunc(tree.Rune, unicode.IsLetter)) ||
		slices.ContainsFunc(tree.Sub, hasName)
}
