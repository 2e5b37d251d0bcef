package misspelt

import "regexp"

// maxPasses bounds how often a value is corrected. One pass misses the matches that overlap.
const maxPasses = 20

// sign is a piece of another syntax in a value.
type sign struct {
	shape   *regexp.Regexp
	reason  string
	replace string // turns what shape matches into the right spelling; "": reason says what to do
	literal string // Finding.Literal, unless it is the usual one of its key

	// needs is for an expression: the sign counts only if no path matches without one of these characters.
	needs string
	// guardsOnly is set if a redirect may well be meant so, to mend the links that have the same mistake.
	guardsOnly bool
}

// in returns the finding for a value that has the sign, or nil.
func (s *sign) in(value string, use Use) *Finding {
	if (s.guardsOnly && use != Guards) || !s.shape.MatchString(value) {
		return nil
	}

	f := &Finding{Reason: s.reason, Literal: s.literal}
	if s.replace == "" {
		return f
	}
	f.Meant = value
	for range maxPasses {
		if !s.shape.MatchString(f.Meant) {
			break
		}
		f.Meant = s.shape.ReplaceAllString(f.Meant, s.replace)
	}
	return f
}
