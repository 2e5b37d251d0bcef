package reason

import (
	"strings"
	"unicode"
)

// The forms of values. A function that finds one returns its length at the beginning of a text, or 0.

// quoted returns what stands between the quotation mark that text begins with and the one that closes it.
func quoted(text string) (inside string, closed bool) {
	for i := 1; i < len(text); i++ {
		isApostrophe := i+1 < len(text) && isLetter(text[i+1]) && isLetter(text[i-1]) // as in 'O'Brien'
		if text[i] == text[0] && !isApostrophe {
			return text[1:i], true
		}
	}
	return "", false
}

func mailAddress(text string) int {
	const longest = 64 // of the part before the @; it also bounds the work
	inAddress := func(c byte) bool { return isAlphanumeric(c) || c == '.' || c == '_' || c == '-' || c == '+' }

	at := span(text[:min(len(text), longest)], inAddress)
	host, found := strings.CutPrefix(text[at:], "@")
	if !found {
		return 0
	}
	host = host[:span(host, inAddress)]
	if !strings.Contains(host, ".") { // Laravel writes Class@method
		return 0
	}
	return at + 1 + len(host)
}

func uuid(text string) (n int) {
	for i, digits := range [...]int{8, 4, 4, 4, 12} {
		if i > 0 {
			if !strings.HasPrefix(text[n:], "-") {
				return 0
			}
			n++
		}
		if span(text[n:], isHex) != digits {
			return 0
		}
		n += digits
	}
	return n
}

// ipv6 finds an address with at least three colons, or with "::" and a digit.
func ipv6(text string) int {
	const longest = 39
	text = text[:min(len(text), longest+1)]
	n := span(text, func(c byte) bool { return isHex(c) || c == ':' })
	if n < len(text) && isAlphanumeric(text[n]) {
		return 0
	}

	address := strings.TrimRight(text[:n], ":")
	hasColons := strings.Count(address, ":") >= 3 || strings.Contains(address, "::")
	if !hasColons || !strings.ContainsAny(address, "0123456789") {
		return 0
	}
	return len(address)
}

// numeral finds what begins with a digit: a number with its unit, a date, a time, a version or an IPv4 address.
func numeral(text string) (n int) {
	for n < len(text) && isDigit(text[n]) {
		n += span(text[n:], isAlphanumeric)
		if n+1 < len(text) && strings.IndexByte(".,:-+/", text[n]) >= 0 && isDigit(text[n+1]) {
			n++
		}
	}
	return n
}

// isID recognizes hashes, ULIDs, tokens and order numbers: words that have a digit, and are hexadecimal or not short.
func isID(word string) bool {
	const short = len("utf8")
	return span(word, isLetter) < len(word) && (len(word) > short || span(word, isHex) == len(word))
}

// endsPrefixedID recognizes the end of an id such as Stripe's cus_NffrFeUfNVaHib, which need not have a digit.
func (c *context) endsPrefixedID(word string) bool {
	const long, manyCapitals = 12, 3
	if c.sign != '_' || len(word) < long || c.word != strings.ToLower(c.word) {
		return false
	}

	capitals := 0
	for _, letter := range word {
		if unicode.IsUpper(letter) {
			capitals++
		}
	}
	return capitals >= manyCapitals
}

var daysAndMonths = set("Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec AM PM")

func isDayOrMonth(word string) bool { return daysAndMonths[word] }

// isName reports whether a text is one word without digits, such as card_declined.
func isName(text string) bool {
	return text != "" && span(text, func(c byte) bool { return isLetter(c) || c == '_' }) == len(text)
}

// nextWord returns the word that follows one space at the beginning of text, or "".
func nextWord(text string) string {
	rest, found := strings.CutPrefix(text, " ")
	if !found {
		return ""
	}
	return rest[:span(rest, isAlphanumeric)]
}

// span returns how many bytes at the beginning of text are of a kind.
func span(text string, is func(byte) bool) (n int) {
	for n < len(text) && is(text[n]) {
		n++
	}
	return n
}

func isAlphanumeric(c byte) bool { return isDigit(c) || isLetter(c) }
func isDigit(c byte) bool        { return c >= '0' && c <= '9' }
func isLetter(c byte) bool       { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') }
func isHex(c byte) bool          { return isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F') }
