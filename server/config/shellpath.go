package config

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

// A shell replaces ~ and $NAME in a path, and pogod does not. Taken as it is, such a path would put the data into a
// directory called "$HOME".

var (
	forShell      = regexp.MustCompile(`^(~[^/]*|\$[A-Za-z_]\w*|\$\([^)]*\))`) // at the start of a path
	bareVariable  = regexp.MustCompile(`\$[A-Z][A-Z0-9_]+\b`)
	braceVariable = regexp.MustCompile(`\$\{\w+\}`)
)

// checkExpanded refuses a path with a part that only a shell would replace. If something is stored under the
// literal name, the error says where.
func (d *decoder) checkExpanded(v *value) error {
	inFile := d.doc != nil
	part := forShell.FindString(v.text)
	if part == "" && !inFile { // in the file, ${ is left only where it was asked for
		part = braceVariable.FindString(v.text)
	}
	if part == "" {
		part = d.variableInside(v)
	}
	if part == "" {
		return nil
	}

	err := notExpanded(v.text, part, inFile)
	if literal := d.pathAt(v.at, v.text); holdsData(literal) {
		return fmt.Errorf("has its data in %s: move that to the path that you mean first. It %w", literal, err)
	}
	return err
}

// variableInside returns the first $NAME in a path that is meant as a variable, or "". It is not meant as one if
// there is no such variable, and a directory has that very name.
func (d *decoder) variableInside(v *value) string {
	path := v.text
	for _, at := range bareVariable.FindAllStringIndex(path, -1) {
		name := path[at[0]+1 : at[1]]
		rest, _, _ := strings.Cut(path[at[1]:], "/")

		_, set := d.options.Env(name)
		_, missing := os.Lstat(d.pathAt(v.at, path[:at[1]]+rest))
		if set || missing != nil || slices.Contains([]string{"HOME", "USER", "PWD", "HOSTNAME"}, name) {
			return "$" + name
		}
	}
	return ""
}

// notExpanded is the error for a part of a path that is not replaced. Only the file has a form that is.
func notExpanded(path, part string, inFile bool) error {
	advice := "write the full path"
	switch name := strings.TrimPrefix(part, "$"); {
	case inFile && part == "~":
		advice += ", or ${HOME} for the home of the user who runs pogod"
	case inFile && isVariable(name):
		advice += ", or ${" + name + "} for the variable"
	}
	return fmt.Errorf("must be a plain path, not %q, in which %s is not replaced: %s", path, part, advice)
}

// holdsData reports whether a path is a file or a directory that is not empty.
func holdsData(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() {
		return err == nil && info.Size() > 0
	}
	entries, err := os.ReadDir(path)
	return err != nil || len(entries) > 0
}
