package controls

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

func TestEveryPatchAppliesAndCompiles(t *testing.T) {
	if err := Build(t.Context(), filepath.Join(t.TempDir(), "pogod")); err != nil {
		t.Fatal(err)
	}
}

// A bug that is always on, or has another name than its file, would be in the wrong tests.
func TestEveryBugHasItsSwitch(t *testing.T) {
	patches, err := filepath.Glob("testdata/bugs/*.patch")
	if err != nil || len(patches) == 0 {
		t.Fatalf("no patches: %v", err)
	}
	for _, file := range patches {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		want := "seeded(" + strconv.Quote(strings.TrimSuffix(filepath.Base(file), ".patch")) + ")"
		if !strings.Contains(string(text), want) {
			t.Errorf("%s has no %s", file, want)
		}
	}
}

func TestAPatchAppliesInOnePlaceOrFails(t *testing.T) {
	hunks, err := parse("A description.\n\n--- a/f.go\n+++ b/f.go\n@@ -7,2 +7,2 @@\n one\n-two\n+three\n")
	if err != nil || len(hunks) != 1 || hunks[0].path != "f.go" {
		t.Fatalf("%q, %v", hunks, err)
	}
	for source, want := range map[string]string{ // "": it fails
		"one\ntwo\n":            "one\nthree\n",
		"two\none\ntwo\nfour\n": "two\none\nthree\nfour\n",
		"one\ntwo and more\n":   "",
		"none\ntwo\n":           "",
		"one\ntwo\none\ntwo\n":  "",
	} {
		if got, err := hunks[0].apply(source); got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q and %v, want %q", source, got, err, want)
		}
	}
}

func TestWhatIsNoPatchIsRefused(t *testing.T) {
	for _, text := range []string{"Only a description.\n", "+++ b/f.go\n-two\n", "+++ b/f.go\n@@\n-two\nthree\n"} {
		if hunks, err := parse(text); err == nil {
			t.Errorf("%q: got %q", text, hunks)
		}
	}
}
