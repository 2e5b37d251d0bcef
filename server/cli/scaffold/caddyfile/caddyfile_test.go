package caddyfile

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func show(all []Directive) string {
	var lines []string
	for _, d := range all {
		var words []string
		for _, w := range d.Words {
			words = append(words, w.Text)
		}
		if d.Block != nil {
			words = append(words, "["+show(d.Block)+"]")
		}
		lines = append(lines, strings.Join(words, "|"))
	}
	return strings.Join(lines, "; ")
}

func TestRead(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                          "",
		"{\n a b # c\n}\n:80 {\n d#e\n}":            "[a|b]; :80|[d#e]",
		":80\nroot * x\nphp {\n a\n}":               ":80|[root|*|x; php|[a]]",
		"{$MORE}\n{$SITE} {\n a\n}":                 "{$MORE}; {$SITE}|[a]",
		"{$MORE}\n:80 {\n a\n}":                     "{$MORE}; :80|[a]",
		"{$SITE}\n{$MORE}\na {\n b\n}":              "{$SITE}|[{$MORE}; a|[b]]",
		"{$SITE}\nimport a/near 1":                  "{$SITE}|[near|1]",
		"s {\n a \\\r\n b # \xe9\r\n}":              "s|[a|b]",
		"{$SITE}\na\nb {\n c\n}":                    "{$SITE}|[a; b|[c]]",
		"a,\nb {\n c \\\n d\n e\n}":                 "a|b|[c|d; e]",
		"s {\n a \"b \\\"c\\\" \\d\" `e\"` \"\"\n}": `s|[a|b "c" \d|e"|]`,
		"s {\n a \"{\" {$B:c d}/e \"x\ny\" z\n}":    "s|[a|{|{$B:c d}/e|x\ny|z]",
		"s {\n a <<T\n  }\n  T 200\n b\n}":          "s|[a|}|200; b]",
		"s {\n a {$B:\"c d\"}\n}":                   `s|[a|{$B:c d}]`,
		"s {\n a\u00a0b\v\n}":                       "s|[a|b]",

		"(x) {\n a {args[1]} {args.0}/b {args[2]}\n}\ns {\n import x 1 2\n}":         "s|[a|2|1/b|{args[2]}]",
		"(x) {\n a {args[:]} {args[1:]}\n}\ns {\n import x 1 2\n}":                   "s|[a|1|2|2]",
		"(x) {\n a {\n {block}\n }\n {blocks.b}\n}\ns {\n import x {\n b c d\n }\n}": "s|[a|[b|c|d]; c|d]",
		"&(x) {\n a\n}\ns {\n invoke /p x\n invoke y\n}":                             "s|[route|/p|[a]; invoke|y]",
		"s {\n invoke x\n}\n&(x) {\n import a/near 1\n}":                             "s|[route|[near|1]]",
		"import a/snippets\ns {\n import far 1\n}":                                   "s|[near|1]",
		"s {\n import a/none*\n import nowhere\n}":                                   "s|[import|nowhere]",
		"s {\n import no/where*\n import {$X}\n}":                                    "s|[import|no/where*; import|{$X}]",

		"s {\n a":            "Caddyfile:1: this block has no }",
		"s {\n a\n {\n }\n}": "Caddyfile:3: this { belongs at the end of the line before it",
		"s {\n invoke x\n}\n&(x) {\n invoke x\n}": "Caddyfile:5: the imports form a circle, or give over 100000 lines",
		"a\n}":                              "Caddyfile:2: this } closes no block",
		"s {\n a \"b\n}":                    "Caddyfile:2: the quoted text has no end",
		"s {\n a <<T\n}":                    "Caddyfile:2: the quoted text has no end",
		"import Caddyfile":                  "Caddyfile:1: the imports form a circle, or give over 100000 lines",
		"import a":                          "Caddyfile:1: DIR/a is not a plain file",
		strings.Repeat("a {\n", maxDepth+1): "Caddyfile:51: blocks are nested over 50 deep",
		"(x) {\n import x {args[:]} {args[:]} {args[0]}{args[0]}\n}\nimport x a": "Caddyfile:2: the imports form a " +
			"circle, or give over 100000 lines",
	} {
		dir := filepath.Join(t.TempDir(), "my [app]")
		_ = os.MkdirAll(filepath.Join(dir, "a"), 0o700)
		for name, text := range map[string]string{
			"Caddyfile": text, "a/snippets": "(far) {\n import near {args[0]}\n}", "a/near": "near {args[0]}",
		} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		all, err := Read(dir, filepath.Join(dir, "Caddyfile"))
		got := show(all)
		if err != nil {
			got = strings.ReplaceAll(err.Error(), dir, "DIR")
		}
		if got != want {
			t.Errorf("%q:\n got %s\nwant %s", text, got, want)
		}
	}
}
