package config

import (
	"fmt"
	"path/filepath"
	"strings"
	"unicode"
)

// directories decodes a table from prefixes of URL paths to directories. A prefix is stored with a slash at its end.
func directories(to *map[string]string) field {
	const bounds = "prefixes of paths, each with a directory"
	return newField(to, map[string]string{}, "table of strings", bounds, func(d *decoder, key string, v *value) error {
		for _, e := range v.entries {
			prefix := strings.TrimSuffix(e.key, "/") + "/"
			if !isPrefix(e.key) {
				return fault(e.at, `%s must have prefixes such as "/protected/" on the left, not %q`, key, e.key)
			}
			if _, ok := (*to)[prefix]; ok {
				return fault(e.at, "%s names %q twice: remove one", key, prefix)
			}

			var dir string
			if err := path(&dir, "", aPath).decode(d, fmt.Sprintf("%s.%q", key, e.key), e.val); err != nil {
				return err
			}
			(*to)[prefix] = dir
		}
		return nil
	}).only(kindTable, `a table of directories, such as { "/protected/" = "storage/app" }`)
}

// isPrefix reports whether s is the beginning of a URL's path that needs neither cleaning nor decoding.
func isPrefix(s string) bool {
	clean := filepath.Clean(s)
	return strings.HasPrefix(s, "/") && (s == clean || s == clean+"/") && s != "//" &&
		!strings.ContainsAny(s, "?%") && !strings.ContainsFunc(s, unicode.IsControl)
}
