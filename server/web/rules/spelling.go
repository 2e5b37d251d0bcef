package rules

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
)

// Clean returns a decoded path without ".", ".." and doubled slashes. It keeps the slash that marks a folder.
func Clean(p string) string {
	if strings.HasPrefix(p, "/") && !strings.Contains(p, "//") && !strings.Contains(p, "/.") {
		return p
	}
	name := path.Clean("/" + p)
	if name != "/" && (strings.HasSuffix(p, "/") || strings.HasSuffix(p, "/.") || strings.HasSuffix(p, "/..")) {
		return name + "/"
	}
	return name
}

// spell returns how the client wrote each byte of Clean(u.Path). A redirect passes that on, because %2F and / may mean
// different things to the application.
func spell(u *url.URL) []string {
	var parts [][]string // each begins with its slash
	for _, part := range writtenParts(u) {
		name, _ := url.PathUnescape(strings.Join(part[1:], "")) // writtenParts has escaped it
		last := len(parts) - 1
		if last >= 0 && len(parts[last]) == 1 { // a doubled slash counts as one
			part[0] = parts[last][0] + strings.TrimPrefix(part[0], "/")
			parts = parts[:last]
		}

		switch name {
		case "..":
			parts = append(parts[:max(len(parts)-1, 0)], []string{"/"})
		case ".":
			parts = append(parts, []string{"/"})
		default:
			parts = append(parts, part)
		}
	}
	return slices.Concat(parts...)
}

// writtenParts splits a path before each slash, escaped or not, and each part into the spellings of its bytes.
func writtenParts(u *url.URL) [][]string {
	parts := [][]string{{"/"}}
	for rest := cmp.Or(u.RawPath, u.EscapedPath()); rest != ""; {
		size := 1
		if rest[0] == '%' && len(rest) >= len("%2F") {
			size = len("%2F")
		}
		written := escape(rest[:size], "%"+inPath)
		rest = rest[size:]

		if written == "/" || strings.EqualFold(written, "%2F") {
			parts = append(parts, nil)
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], written)
	}
	return parts
}

// What needs no escape, beside letters and digits.
const (
	inValue = "-._~/:@!$'()*,"   // of a query's parameter
	inPath  = inValue + "&+;=[]" // of a URL
	inQuery = inPath + "%?"      // that is escaped already
)

// escape writes all bytes as %XX but letters, digits and those in kept.
func escape(s, kept string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		plain := (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
		if plain || strings.IndexByte(kept, c) >= 0 {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, "%%%02X", c)
		}
	}
	return b.String()
}
