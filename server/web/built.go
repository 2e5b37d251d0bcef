package web

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// Browsers may keep a built file for ever if its name changes with its content. In doubt a name has no hash: that costs
// one conditional request, and the opposite mistake keeps an old file in browsers for a year.

const (
	builtFiles = "/build/" // where build tools put their files
	forever    = "public, max-age=31536000, immutable"
)

// cachingOfBuilt returns the Cache-Control of a file in builtFiles.
func (h *Handler) cachingOfBuilt(name string) string {
	if h.Development || !hasHash(path.Base(name)) {
		return "no-cache"
	}
	return forever
}

// hasHash reports whether a hash comes before one of the dots in a file's name.
func hasHash(name string) bool {
	for i, c := range name {
		if c == '.' && (endsWithHex(name[:i]) || endsWithBase64(name[:i])) {
			return true
		}
	}
	return false
}

// endsWithHex finds the hash of webpack, Encore and Parcel, as in app.4f3a9c1e. A date or "facade01" is none.
func endsWithHex(stem string) bool {
	const shortest = 8
	hash := stem[strings.LastIndexAny(stem, ".-_")+1:]
	return len(hash) >= shortest && strings.Trim(hash, "0123456789abcdef") == "" &&
		strings.ContainsAny(hash, "abcdef") && !isWordAndNumber(hash)
}

// endsWithBase64 finds the hash of Vite, Rollup and esbuild, as in app-BvRk9kiK. "SemiBold" is none.
func endsWithBase64(stem string) bool {
	const length = 8
	start := len(stem) - length
	if start < 0 || start > 0 && stem[start-1] != '-' && stem[start-1] != '.' {
		return false
	}
	hash := stem[start:]
	return isBase64(hash) && hash != strings.ToLower(hash) && !looksWritten(hash)
}

// looksWritten reports whether a person may have chosen a text.
func looksWritten(text string) bool {
	parts := partOfName.FindAllString(text, -1)
	isLetter := func(part string) bool { return len(part) == 1 }
	return isLabel(text) || !slices.ContainsFunc(parts, isLetter) && slices.ContainsFunc(parts, isWord)
}

// isWord reports whether a part of a name can be spoken. Short runs of capitals often can, by chance.
func isWord(part string) bool {
	shortest := 3
	if part == strings.ToUpper(part) {
		shortest = 6
	}
	return len(part) >= shortest && isSyllables(part)
}

var (
	isBase64        = regexp.MustCompile(`^[\w-]+$`).MatchString
	isWordAndNumber = regexp.MustCompile(`^[a-f]{4,}\d*$`).MatchString
	partOfName      = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

	// isLabel matches a long word of any language, a long number, and a version at the end.
	isLabel = regexp.MustCompile(`^[A-Z][a-z]{6}|\d{4}|[-_]v\d+$`).MatchString

	isSyllables = regexp.MustCompile(`(?i)^(s?([bcfgpt][hlr]|[dw][hr]|qu|[^aeiouq])?[aeiouy]{1,2}` +
		`([cln]?[cst]h|ght|ck|[lmnrs]?[bdfgklmnprstx]|wn?)?s?)+$`).MatchString
)
