package web

import (
	"net/http"
	"net/url"
	"strings"
	"unicode"
)

const (
	prefixHeader = "X-Forwarded-Prefix"
	maxPrefix    = 256 // bytes, as the proxy writes it
)

// Prefix returns the path that a trusted proxy has removed from the front of the request's, such as "/shop", or "".
// Like URL.Path, it is not escaped. It belongs in front of every path that the client is sent to.
func Prefix(r *http.Request) string {
	prefix, _ := r.Context().Value(proxiedKey{}).(string)
	return prefix
}

// prefixed puts the request's prefix in front of a location that is a path. One with a host stays as it is.
func prefixed(r *http.Request, location string) string {
	if !strings.HasPrefix(location, "/") {
		return location
	}
	return (&url.URL{Path: Prefix(r)}).EscapedPath() + location
}

// parsePrefix returns "" for anything but a plain path. Pages put it into links, often without escaping it.
func parsePrefix(text string) string {
	prefix, err := url.PathUnescape(strings.TrimSuffix(text, "/"))
	if err != nil || len(text) > maxPrefix || !strings.HasPrefix(prefix, "/") {
		return ""
	}

	for part := range strings.SplitSeq(prefix[1:], "/") {
		if strings.Trim(part, ".") == "" || strings.ContainsFunc(part, isOddInPrefix) {
			return ""
		}
	}
	return prefix
}

func isOddInPrefix(c rune) bool {
	return !unicode.In(c, unicode.Letter, unicode.Mark, unicode.Digit) && !strings.ContainsRune("-._~@:+", c)
}
