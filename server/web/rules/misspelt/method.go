package misspelt

import (
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"
)

var usualMethods = []string{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}

// Method returns what is wrong with a valid entry of a list of methods, or nil. Clients may invent methods, so one
// that is only unknown passes.
func Method(text string, list []string) *Finding {
	if i := slices.Index(list, text); slices.Contains(list[i+1:], text) {
		return nil
	}

	f := &Finding{Reason: "that is no method of HTTP", Literal: "if clients do send it, list it twice"}
	method := strings.ToUpper(text)
	parts := strings.FieldsFunc(method, func(c rune) bool { return c == '-' || c == '_' })
	unusual := func(part string) bool { return !slices.Contains(usualMethods, part) }
	near := slices.IndexFunc(usualMethods, func(usual string) bool { return isSlip(method, usual) })

	switch {
	case !unusual(method):
		return nil
	case method == "ANY", method == "ALL":
		f.Reason += ": leave method out for all methods"
	case method == "MATCH", !slices.ContainsFunc(parts, unusual):
		f.Reason += `: list each method, as in ["GET", "POST"]`
	case near >= 0:
		f.Meant = usualMethods[near]
	default:
		return nil
	}
	return f
}

// isSlip reports whether a word is another with a letter more, a letter less, or two letters swapped. Another letter
// in the same place makes words of their own, such as READ and BATCH.
func isSlip(word, meant string) bool {
	changed, _ := edlib.HammingDistance(word, meant) // 0 if their lengths differ
	return edlib.OSADamerauLevenshteinDistance(word, meant) == 1 && changed != 1
}
