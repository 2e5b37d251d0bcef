package config

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/lists"
	"pogod/server/web/rules"
	"pogod/server/web/rules/misspelt"
)

// Mistake is a value of a rule that is valid, but surely misspelt.
type Mistake struct {
	key, entry string
	fault      *Error
}

// MistakesError joins one *Error for each of the Mistakes. It returns nil if there are none.
func (w *Web) MistakesError() error { return errors.Join(w.faultsOfMistakes()...) }

func (w *Web) faultsOfMistakes() []error {
	return lists.Map(w.Mistakes, func(m Mistake) error { return m.fault })
}

// noteMistakes adds the mistakes of the last rule, which was decoded from v.
func (d *decoder) noteMistakes(r *rules.Rule, v *value) {
	w := &d.cfg.Web
	for _, bad := range r.Mistakes() {
		at := v.spanOfEntry(bad.Key, bad.Entry)
		written := at.text()
		if strings.Contains(written, "{${") { // "/{${FOLDERS}}/**" may well get one folder
			continue
		}

		text := bad.Error()
		if v.entry(bad.Key).val.hasVariable(bad.Entry) {
			text = withoutValues(bad, written)
		}
		w.Mistakes = append(w.Mistakes, Mistake{bad.Key, bad.Entry, fault(at, "%s %s", ruleTable, text)})
	}
}

// hasVariable reports whether a string, or its entry in a list, was made with a variable.
func (v *value) hasVariable(text string) bool {
	return v.expanded || slices.ContainsFunc(v.items, func(item *value) bool { return item.text == text && item.expanded })
}

// rightSpelling matches the advice that repeats an entry.
var rightSpelling = regexp.MustCompile(`: write ("(\\.|[^"\\])*"|'[^']*')`)

// withoutValues words a mistake with its entry as the file has it, because a variable may hold a secret.
func withoutValues(bad *rules.Error, written string) string {
	reason := strings.TrimPrefix(bad.Err.Error(), "has "+misspelt.Quote(bad.Entry))
	return bad.Key + " has " + written + rightSpelling.ReplaceAllString(reason, "")
}

// dropMistakesThatExist acquits each pattern that names a file or a folder under the root, as "/{vendor}/**" may.
func (w *Web) dropMistakesThatExist() {
	withoutBraces := strings.NewReplacer("{", "", "}", "")
	w.Mistakes = slices.DeleteFunc(w.Mistakes, func(m Mistake) bool {
		if m.key != "path" && m.key != "except" {
			return false
		}
		name := withoutBraces.Replace(strings.TrimRight(m.entry, "/*"))
		_, err := os.Lstat(filepath.Join(w.Root, name))
		return err == nil
	})
}
