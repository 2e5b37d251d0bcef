//go:build php

package node_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2ETestingGuide runs the recipe for plain PHP of docs/testing.md. A block with a name behind its language is a
// file, and the block "sh" is the command.
func TestE2ETestingGuide(t *testing.T) {
	t.Parallel()
	text := string(harness.ReadFile(t, "../../docs/testing.md"))
	g := newGuideReader(t)

	var command string
	for _, block := range regexp.MustCompile("(?ms)^```(\\w+) ?(\\S*)\n(.*?)^```").FindAllStringSubmatch(text, -1) {
		language, name, content := block[1], block[2], block[3]
		switch {
		case name != "":
			harness.WriteFile(t, filepath.Join(g.dir, name), []byte(content))
		case language == "sh":
			command = content
		}
	}

	if err := g.try(command); err != nil || !strings.Contains(g.said[command], "all is well\n") {
		t.Errorf("%s: %v\n%s", command, err, g.said[command])
	}
}
