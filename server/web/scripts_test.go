package web

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlyListedScriptsRun(t *testing.T) {
	t.Parallel()
	root := siteRoot(t)
	const index, tool, blog = "/index.php|", "/admin/tool.php|", "/wp/index.php|"
	for list, want := range map[string][2]string{
		"index.php":            {index, index},
		"/":                    {tool, blog},
		"admin/tool.php":       {tool, index},
		"/admin/":              {tool, index},
		"admin":                {index, index},
		"adm/":                 {index, index},
		"*.php":                {index, index},
		"*/index.php":          {index, blog},
		"w*/ ./admin/tool.php": {tool, blog},
	} {
		h := New(root, "index.php", echoRunner{}, discard())
		h.Scripts = strings.Fields(list)
		for path, want := range map[string]string{
			"/admin/tool.php": want[0], "/wp/../admin//%74ool.php": want[0], "/wp/": want[1], "/index.php": index,
		} {
			if _, got := served(t, h, "GET", path); got != want {
				t.Errorf("with %s, %s gives %q", list, path, got)
			}
		}
		if _, got := served(t, h, "GET", "/admin/tool.php/a.png"); !strings.HasPrefix(got, want[0]) {
			t.Errorf("with %s, a path below a script gives %q", list, got)
		}
	}
}

// lay makes files, and links for the names that have a target. "@" stands for the directory.
func lay(t *testing.T, entries string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for entry := range strings.FieldsSeq(entries) {
		name, target, isLink := strings.Cut(entry, ">")
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o700)
		if err == nil && isLink {
			err = os.Symlink(strings.Replace(target, "@", dir, 1), path)
		} else if err == nil {
			err = os.WriteFile(path, []byte("<?php"), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestNoScriptRunsThroughALinkIntoStorage(t *testing.T) {
	t.Parallel()
	const laravel, link = "app/artisan ", " app/public/up>../storage/app/public"
	for layout, runs := range map[string]bool{
		laravel + "app/storage/app/public/a.php" + link:                                            false,
		laravel + "app/storage/app/public/a.php app/public/up>@/app/storage/app/public":            false,
		laravel + "shared/app/public/a.php app/storage>../shared" + link:                           false,
		laravel + "shared/app/public/a.php app/storage>@/shared app/public/up>@/shared/app/public": false,
		laravel + "volume/a.php app/storage/app/public>@/volume" + link:                            false,
		laravel + "app/storage/b.php app/public/up/a.php>../../storage/b.php":                      false,
		"app/bin/console app/var/uploads/a.php app/public/up>../var/uploads":                       false,

		laravel + "app/storage/b.php app/public/up/a.php":                          true,
		laravel + "app/storage/b.php app/vendor/x/a.php app/public/up>../vendor/x": true,
		"app/storage/app/public/a.php" + link:                                      true, // it has no framework
	} {
		dir := lay(t, "app/public/index.php current>app "+layout)
		h := New(dir+"/current/public", "index.php", echoRunner{}, discard())
		want := "/index.php|"
		if runs {
			want = "/up/a.php|"
		}
		for _, path := range []string{"/up/a.php", "/up/a.php/b.png"} {
			if _, got := served(t, h, "GET", path); !strings.HasPrefix(got, want) {
				t.Errorf("%s: %s gives %q", layout, path, got)
			}
		}
	}
}

func TestStorageIsFoundInOtherLayouts(t *testing.T) {
	t.Parallel()
	const laravel = "app/artisan app/storage/app/public/a.php "
	for name, c := range map[string]struct{ root, layout string }{
		"the root is a link": {
			"app/public",
			laravel + "www/html/index.php app/public>../www/html www/html/up>@/app/storage/app/public",
		},
		"the root is deeper": {
			"app/public/shop",
			laravel + "app/public/shop/index.php app/public/shop/up>../../storage/app/public",
		},
		"the root is the application": {"app", laravel + "app/index.php app/up>storage/app/public"},
		"only a folder of storage is shared": {"app/public", "app/artisan app/public/index.php " +
			"shared/app/public/a.php app/storage/app>@/shared/app app/public/up>@/shared/app/public"},
		"the link names the release before": {"2/public", "1/artisan 1/storage/app/public/a.php " +
			"2/artisan 2/storage/b 2/public/index.php 2/public/up>@/1/storage/app/public"},
	} {
		h := New(lay(t, c.layout)+"/"+c.root, "index.php", echoRunner{}, discard())
		if _, got := served(t, h, "GET", "/up/a.php"); got != "/index.php|" {
			t.Errorf("%s: ran %q", name, got)
		}
	}
}

func TestAPatternOfFoldersLeavesOutTheRoot(t *testing.T) {
	t.Parallel()
	if names("*/", "/setup.php") || !names("*/", "/admin/a/setup.php") {
		t.Error("*/ does not cover exactly the scripts in folders")
	}
}

func TestTheLogNamesOnlySoManyScriptsThatDidNotRun(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	var scripts []string
	for i := range maxUnlisted + 2 {
		scripts = append(scripts, fmt.Sprintf("/up/%d.php", i))
	}
	h := New(lay(t, "index.php "+strings.Join(scripts, " ")), "index.php", echoRunner{},
		slog.New(slog.NewTextHandler(&log, nil)))
	h.Scripts = []string{"*.php"}

	for _, path := range append([]string{"/up/0.php", "/up/missing.php"}, scripts...) {
		if _, got := served(t, h, "GET", path); got != "/index.php|" {
			t.Errorf("%s gives %q", path, got)
		}
	}
	got := log.String()
	if strings.Count(got, "[web] scripts") != maxUnlisted || strings.Count(got, "/up/0.php") != 1 ||
		strings.Contains(got, "missing") {
		t.Error(got)
	}
}
