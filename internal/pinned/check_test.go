package pinned

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestCheck(t *testing.T) {
	t.Parallel()
	const before = "flag b\nflag c\nflags d\n"
	for name, c := range map[string]struct {
		names        string
		update       bool
		fails, after string
	}{
		"the same":              {"c b b", false, "", before},
		"a new name":            {"a b c", false, "\"make pin\":\n\tflag a", before},
		"a new name, update":    {"a b c", true, "", "flag a\n" + before},
		"one is gone":           {"b", false, "bring it back:\n\tflag c", before},
		"one is gone, update":   {"b", true, "bring it back:\n\tflag c", before},
		"a renamed one, update": {"a b", true, "\tflag c\nnot listed:\n\tflag a", before},
	} {
		root := repositoryWith(t, before, "")
		path := filepath.Join(root, string(Offered))

		err := Offered.check(root, "flag", strings.Fields(c.names), c.update)
		if (err != nil) != (c.fails != "") || err != nil && !strings.HasSuffix(err.Error(), c.fails) {
			t.Errorf("%s: the error is %v, want %q", name, err, c.fails)
		}
		if after, err := os.ReadFile(path); err != nil || string(after) != c.after {
			t.Errorf("%s: the list became %q, %v", name, after, err)
		}
	}
}

// repositoryWith makes one whose last release is 0.7, and in which both lists have these lines.
func repositoryWith(t *testing.T, lines, notes string) (root string) {
	t.Helper()
	root = t.TempDir()
	err := os.CopyFS(root, fstest.MapFS{
		string(Offered):         {Data: []byte(lines)},
		string(Formats):         {Data: []byte(lines)},
		"scripts/version.sh":    {Data: []byte("#!/bin/sh\nlast_release=0.7.0\n")},
		"docs/release-notes.md": {Data: []byte("# Notes\n\n" + notes)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return root
}

func TestOnlyALineThatTheNotesNameMayGo(t *testing.T) {
	t.Parallel()
	const staying = "command pogod\ncommand pogod queue retry\nkey [web] listen\nphp-package Pogod\\Client\n"
	for _, c := range []struct {
		gone, note string
		mayGo      bool
	}{
		{"key [web] threads", "`[web] threads` is gone.", true},
		{"key [web] threads", "Remove `[web]\n  threads`.", true},
		{"key [web] threads", "```sh\nls\n```\n\n### Keys\n\n`[web] threads`", true},
		{"metric pogod_up gauge\nmetric pogod_up{host}", "`pogod_up`", true},
		{"flag pogod queue retry --error VALUE", "`pogod queue retry --error`", true},
		{"php function pogo_await($handle)", "`pogo_await()`", true},
		{"php-package Pogod\\Old\nphp-package Pogod\\Old->run()", "`Pogod\\Old`", true},
		{"variable php/src POGOD_OLD", "`POGOD_OLD`", true},
		{"route GET /old", "`GET /old`", true},
		{"job-state suspect", "`job-state suspect`", true},
		{"json api.Worker .pid number", "`json api.Worker .pid`", true},

		{"key [web] threads", "", false},
		{"key [web] threads", "[web] threads is no code.", false},
		{"key [web] threads", "`threads` and `[web]`", false},
		{"key [web] threads", "`[web] thread` and `[web] threads_max`", false},
		{"key [web] threads", "Nothing.\n\n## From 0.6\n\n`[web] threads`", false},
		{`key [web] listen = "none"`, "`[web] listen`", false},
		{"metric pogod_up_total counter", "`pogod_up`", false},
		{"metric pogod_down gauge\nmetric pogod_up gauge", "`pogod_up`", false},
		{"flag pogod queue retry --error VALUE", "`pogod queue retry` and `--error`", false},
		{"php-package Pogod\\Client->push()", "`Pogod\\Client` and `push()`", false},
		{"route GET /old/{id}", "`GET /old`", false},
		{"job-state suspect", "`suspect` and `job-state`", false},
		{"run-outcome cut_off", "`cut_off`", false},
		{"laravel-driver php/laravel/src pogod", "`pogod`", false},
		{"json api.Worker .pid number", "`pid` and `.pid`", false},
	} {
		before, want := staying+c.gone+"\n", staying
		if !c.mayGo {
			want = before
		}
		root := repositoryWith(t, before, "## From 0.7\n\n"+c.note+"\n")

		if after, err := pin(t, Offered, root, c.gone, staying, true); after != want || (err == nil) != c.mayGo {
			t.Errorf("%q with the note %q: the list became %q, %v", c.gone, c.note, after, err)
		}
	}
}

func TestANamedLineStays(t *testing.T) {
	t.Parallel()
	const line = "key [web] threads"
	for name, c := range map[string]struct {
		list           List
		release, fails string
		update         bool
	}{
		"in the list of formats":         {Formats, "0.7", "bring it back", true},
		"until make pin":                 {Offered, "0.7", `still listed; run "make pin"`, false},
		"in the notes of a past release": {Offered, "0.6", "name it in the release notes", true},
	} {
		root := repositoryWith(t, line+"\n", "## From "+c.release+"\n\n`[web] threads` and `"+line+"`\n")

		after, err := pin(t, c.list, root, line, "", c.update)
		if after != line+"\n" || err == nil || !strings.Contains(err.Error(), c.fails) {
			t.Errorf("%s: the list became %q, %v", name, after, err)
		}
	}
}

// pin checks the kind of a line that is gone, and returns the list.
func pin(t *testing.T, l List, root, gone, staying string, update bool) (after string, failure error) {
	t.Helper()
	kind, _, _ := strings.Cut(gone, " ")
	var names []string
	for line := range strings.SplitSeq(staying, "\n") {
		if name, ours := strings.CutPrefix(line, kind+" "); ours {
			names = append(names, name)
		}
	}

	failure = l.check(root, kind, names, update)
	text, err := os.ReadFile(filepath.Join(root, string(l)))
	if err != nil {
		t.Fatal(err)
	}
	return string(text), failure
}
