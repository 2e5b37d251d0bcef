package web

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
)

// singleHeaders have one value. If a request has two, a proxy and the application might each take another.
var singleHeaders = []string{"Authorization", "Content-Range", "If-Modified-Since", "If-Unmodified-Since", "If-Range"}

// refusal returns the answer to a request that nginx would pass to no application, or status 0.
func refusal(r *http.Request) (status int, text string) {
	switch {
	case strings.ContainsRune(r.URL.Path, 0), climbs(r.URL.Path):
		return http.StatusBadRequest, "400 bad path"
	case strings.ContainsFunc(r.Method, func(c rune) bool { return (c < 'A' || c > 'Z') && c != '_' && c != '-' }):
		return http.StatusBadRequest, "400 bad method"
	case r.Method == http.MethodTrace, r.Method == http.MethodConnect:
		return http.StatusMethodNotAllowed, "405 this method is not served"
	}

	if i := slices.IndexFunc(singleHeaders, func(name string) bool { return len(r.Header[name]) > 1 }); i >= 0 {
		return http.StatusBadRequest, "400 more than one " + singleHeaders[i] + " header"
	}
	return 0, ""
}

// climbs reports whether the ".." of a path lead above the root.
func climbs(p string) bool {
	return strings.Contains(p, "..") && !filepath.IsLocal("./"+p)
}
