package pinned

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	lastRelease = regexp.MustCompile(`(?m)^last_release=(\d+\.\d+)`)
	codeBlock   = regexp.MustCompile("(?s)```.*?```")
	codeSpan    = regexp.MustCompile("`([^`]+)`")

	// ownName finds, at the end of a line, a name that can mean nothing else: a function, class, command, metric or
	// variable with pogod's prefix, a key with its table, or a route with its method.
	ownName = regexp.MustCompile(` ((?:(?i:pogod?)[_\\: ]|frankenphp_|\[|[A-Z]+ /).+)`)

	// detail is how a line goes on after a name: with a type, a value, labels, parameters, a member or a flag.
	detail = regexp.MustCompile(`^($|[ {(=]|->|::)`)
)

// notes are the pieces of code in the release notes of the coming release.
type notes []string

// readNotes reads the section for those who upgrade from the last release. There is none until someone writes it.
func readNotes(root string) (notes, error) {
	script, err := os.ReadFile(filepath.Join(root, "scripts/version.sh"))
	if err != nil {
		return nil, err
	}
	last := lastRelease.FindSubmatch(script)
	if last == nil {
		return nil, fmt.Errorf("scripts/version.sh does not match %s", lastRelease)
	}
	page, err := os.ReadFile(filepath.Join(root, "docs/release-notes.md"))
	if err != nil {
		return nil, err
	}

	_, section, _ := strings.Cut(codeBlock.ReplaceAllString(string(page), ""), "\n## From "+string(last[1])+"\n")
	section, _, _ = strings.Cut(section, "\n## ")

	var all notes
	for _, span := range codeSpan.FindAllStringSubmatch(section, -1) {
		all = append(all, strings.TrimSuffix(strings.Join(strings.Fields(span[1]), " "), "()"))
	}
	return all, nil
}

// excuse reports whether the notes name a line that is gone. The name of something that stays excuses nothing, so a
// note on a command does not cover its flags.
func (n notes) excuse(gone string, staying []string) bool {
	return slices.ContainsFunc(n, func(name string) bool {
		isNamed := func(line string) bool { return hasName(line, name) }
		return isNamed(gone) && !slices.ContainsFunc(staying, isNamed)
	})
}

// hasName reports whether a line is about that name. A name that could mean something else needs the line's kind.
func hasName(line, name string) bool {
	if own := ownName.FindStringSubmatch(line); own != nil && ownName.MatchString(" "+name) && beginsWith(own[1], name) {
		return true
	}
	return strings.Contains(name, " ") && beginsWith(line, name)
}

func beginsWith(text, name string) bool {
	rest, has := strings.CutPrefix(text, name)
	return has && detail.MatchString(rest)
}
