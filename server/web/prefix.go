package web

import (
	"context"
	"log/slog"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"unicode"

	"pogod/internal/forwarded"
)

const (
	prefixHeader = "X-Forwarded-Prefix"
	maxPrefix    = 256 // bytes, as the proxy writes it
)

type prefixKey struct{}

// Prefix returns the path that a trusted proxy has removed from the front of the request's, such as "/shop", or "".
// Like URL.Path, it is not escaped. It belongs in front of every path that the client is sent to.
func Prefix(r *http.Request) string {
	prefix, _ := r.Context().Value(prefixKey{}).(string)
	return prefix
}

// NewPrefixHint returns a handler that passes requests to next unchanged. It logs the first one in which a trusted
// address names a prefix. It must get a request before NewProxies changes that address.
func NewPrefixHint(next http.Handler, trusted forwarded.Proxies, log *slog.Logger) http.Handler {
	var said atomic.Bool
	return fromProxies(next, trusted, func(r *http.Request, peer netip.Addr) *http.Request {
		if !said.Load() && last(r, prefixHeader) != "" && !said.Swap(true) {
			log.Warn("a trusted proxy sends "+prefixHeader+", and pogod does not use it: add forwarded_prefix = true "+
				"to [web] if the proxy sets it and pages need it in their paths, or else forwarded_prefix = false",
				"proxy", peer.String(), "prefix", parsePrefix(last(r, prefixHeader)))
		}
		return r
	})
}

// prefixed puts the request's prefix in front of a location that is a path. One with a host stays as it is.
func prefixed(r *http.Request, location string) string {
	if !strings.HasPrefix(location, "/") {
		return location
	}
	return (&url.URL{Path: Prefix(r)}).EscapedPath() + location
}

// withPrefix moves the prefix from its header to where Prefix finds it. A framework that trusts the header would
// otherwise add it a second time, or use one that is invalid.
func withPrefix(r *http.Request) *http.Request {
	if r.Header[prefixHeader] == nil {
		return r
	}

	moved := r.WithContext(context.WithValue(r.Context(), prefixKey{}, parsePrefix(last(r, prefixHeader))))
	moved.Header = maps.Clone(r.Header)
	delete(moved.Header, prefixHeader)
	return moved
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
