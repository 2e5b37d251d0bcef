package pogo

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"pogod/internal/textfile"
)

// withEnvironment has patterns for the files of an application in which Caddy may get its variables.
var withEnvironment = []string{".env*", "*compose*.y*ml", "Dockerfile*", "config/octane.php"}

var isNoValue = regexp.MustCompile(`^["']?(\$\{\w+(:?-)?\})?["']?,?\s*$`)

const maxWithEnvironment = 1 << 20 // bytes

// definedIn says where a variable gets a value, or returns "".
func (c *converter) definedIn(name string) string {
	if os.Getenv(name) != "" {
		return "the environment"
	}

	assignment := regexp.MustCompile(`(?m)^[^#\n]*?\b` + regexp.QuoteMeta(strings.ToValidUTF8(name, "?")) +
		`["']?[ \t]*(?:=>|[:= ])[ \t]*(.*)$`)
	for _, pattern := range withEnvironment {
		files, _ := fs.Glob(os.DirFS(c.dir), pattern) // the pattern is valid
		for _, file := range files {
			for _, found := range assignment.FindAllStringSubmatch(textOf(filepath.Join(c.dir, file)), -1) {
				if !isNoValue.MatchString(found[1]) {
					return file
				}
			}
		}
	}
	return ""
}

// textOf returns "" for anything but a plain file that can be read.
func textOf(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	text, _ := textfile.Read(path, maxWithEnvironment)
	return string(text)
}
