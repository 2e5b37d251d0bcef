package dashboard

import (
	"bytes"
	"compress/gzip"
	"io"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

func TestThePageNamesFilesThatExist(t *testing.T) {
	t.Parallel()
	page, _ := Find("/")
	named := regexp.MustCompile(`assets/[^"]+`).FindAllString(string(page.Plain), -1)
	if len(named) == 0 || page.CacheControl != "no-cache" {
		t.Fatalf("%s: %s", page.CacheControl, page.Plain)
	}

	for _, path := range named {
		if f, ok := Find("/" + path); !ok || !strings.HasSuffix(f.CacheControl, "immutable") {
			t.Errorf("%s: %t %s", path, ok, f.CacheControl)
		}
	}
}

func TestEveryFileHasATypeAndItsGzip(t *testing.T) {
	t.Parallel()
	for name, f := range embedded().files {
		if f.ContentType == "application/octet-stream" {
			t.Errorf("%s needs a row in contentTypes", name)
		}
		if f.Gzipped == nil && f.ContentType == "font/woff2" {
			continue
		}

		r, err := gzip.NewReader(bytes.NewReader(f.Gzipped))
		if err != nil {
			t.Fatal(name, err)
		}
		if plain, err := io.ReadAll(r); err != nil || !bytes.Equal(plain, f.Plain) {
			t.Error(name, err)
		}
	}
}

func TestFilesOfAnotherVersionAreNotCached(t *testing.T) {
	t.Parallel()
	if f, ok := Find("/assets/0123/app.js"); !ok || f.CacheControl != "no-store" {
		t.Error(ok, f.CacheControl)
	}
	for _, path := range []string{
		"", "/index.html", "/assets/", "/assets/app.js", "/assets/1/lib", "/assets/1/index.html",
		"/assets/1/../dashboard.go", "/other/1/app.js",
	} {
		if _, ok := Find(path); ok {
			t.Errorf("%q is found", path)
		}
	}
}

func TestTheHashChangesWithAnyFile(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, file := range [][2]string{{"a.js", "1"}, {"a.js", "2"}, {"b.js", "1"}} {
		s, err := load(fstest.MapFS{
			"f/index.html": {Data: []byte("assets/VERSION/a assets/VERSION/b")},
			"f/" + file[0]: {Data: []byte(file[1])},
		}, "f")
		if err != nil || seen[s.hash] || strings.Count(string(s.files[index].Plain), s.hash) != 2 {
			t.Fatal(file, err)
		}
		seen[s.hash] = true
	}
}
