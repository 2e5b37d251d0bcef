// Package dashboard holds the files of the dashboard, a page that is a client of /api/v1. They have no data, so
// anybody may read them.
//
// The page is at "/", and every other file below /assets/HASH/, where HASH changes with any file. So a browser keeps
// the files for ever, and asks only whether the page has changed. All addresses are relative, so that the dashboard
// works under any prefix.
package dashboard

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"sync"
)

// Policy is the Content-Security-Policy of every file. It also forbids the DOM's ways to turn text into markup.
const Policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; " +
	"connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; " +
	"require-trusted-types-for 'script'; trusted-types 'none'"

// File is the answer for a path. The caller must not change its bytes.
type File struct {
	ContentType  string
	CacheControl string
	ETag         string
	Plain        []byte
	Gzipped      []byte // nil: the format is compressed already
}

// Find returns the file at a path of a URL.
func Find(urlPath string) (File, bool) {
	if urlPath == "/" {
		return embedded().find(index, "no-cache")
	}

	below, isAsset := strings.CutPrefix(urlPath, "/assets/")
	hash, name, _ := strings.Cut(below, "/")
	switch {
	case !isAsset || name == index:
		return File{}, false
	case hash != embedded().hash:
		// During an upgrade a load balancer may take the page from one node, and its files from another.
		return embedded().find(name, "no-store")
	}
	return embedded().find(name, "public, max-age=31536000, immutable")
}

const index = "index.html"

// contentTypes does not ask package mime, whose answers depend on the machine.
var contentTypes = map[string]string{
	".html":  "text/html; charset=utf-8",
	".js":    "text/javascript; charset=utf-8",
	".css":   "text/css; charset=utf-8",
	".txt":   "text/plain; charset=utf-8",
	".svg":   "image/svg+xml",
	".woff2": "font/woff2",
}

//go:embed files
var files embed.FS

// embedded is made at the first request, so that commands and nodes without visitors do not pay for it.
var embedded = sync.OnceValue(func() *site {
	s, err := load(files, "files")
	if err != nil {
		panic(err) // embedded files can always be read
	}
	return s
})

// site is a set of files, ready to be sent.
type site struct {
	hash  string          // of all names and contents
	files map[string]File // by name below the root
}

func load(from fs.FS, root string) (*site, error) {
	contents, sum := map[string][]byte{}, sha256.New()
	err := fs.WalkDir(from, root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(from, name)
		contents[strings.TrimPrefix(name, root+"/")] = content
		fmt.Fprintf(sum, "%q %d %s", name, len(content), content)
		return err
	})
	if err != nil {
		return nil, err
	}

	s := &site{hash: hex.EncodeToString(sum.Sum(nil)[:8]), files: map[string]File{}}
	contents[index] = bytes.ReplaceAll(contents[index], []byte("assets/VERSION/"), []byte("assets/"+s.hash+"/"))
	for name, content := range contents {
		f := File{
			ContentType: cmp.Or(contentTypes[path.Ext(name)], "application/octet-stream"),
			ETag:        `W/"` + s.hash + `"`, // weak, because both encodings have it
			Plain:       content,
		}
		if path.Ext(name) != ".woff2" {
			f.Gzipped = gzipped(content)
		}
		s.files[name] = f
	}
	return s, nil
}

func (s *site) find(name, cacheControl string) (File, bool) {
	f, ok := s.files[name]
	f.CacheControl = cacheControl
	return f, ok
}

func gzipped(content []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write(content) // a buffer takes everything
	_ = w.Close()
	return b.Bytes()
}
