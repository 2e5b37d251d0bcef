// Package controls builds a node for tests, with deliberate bugs that the tests must find: a check that cannot fail
// shows nothing. The product's code has none of this. It is in testdata, and is built with go build -overlay.
//
//	bugs/NAME.patch         a bug, which the node has if POGOD_SEEDED_BUG is NAME
//	instruments/NAME.patch  a way to watch or disturb the node; the patch says how a test turns it on
//	added/                  new files, under the folders that they are added to; an instrument may be only that
//
// All patches go into one binary, because a binary for each would compile most of the program again. So a bug stands
// behind seeded("NAME"), a function that every patched package gets. With nothing turned on, the node is a normal one.
//
// A patch is a description and a unified diff. Its line numbers are not read: the old lines of each hunk must stand
// exactly once in the file. Give a hunk no more context than that takes. If you have changed such a line, change the
// patch too; `go test ./cluster_test/controls` says which one.
package controls

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// bugSwitch is the file that every patched package gets, after its package clause.
const bugSwitch = `

import "os"

var seededBug = os.Getenv("POGOD_SEEDED_BUG")

func seeded(bug string) bool { return bug == seededBug }
`

var packageClause = regexp.MustCompile(`(?m)^package \w+`)

// Build writes the patched node, without PHP, to the file binary. It fails if a patch no longer applies or compiles.
// The working directory must be within the checkout.
func Build(ctx context.Context, binary string) error { return compile(ctx, binary, "pogod", "build") }

// BuildTests is Build for the tests of a package. They find the bugs that need an exact order of events.
func BuildTests(ctx context.Context, binary, pkg string) error {
	return compile(ctx, binary, pkg, "test", "-c", "-vet=off")
}

// compile runs a command of go on a patched package.
func compile(ctx context.Context, binary, pkg string, command ...string) error {
	root, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return fmt.Errorf("find the checkout: %w", err)
	}
	o := overlay{root: strings.TrimSpace(string(root)), files: map[string]string{}}
	if err := o.load(os.DirFS(filepath.Join(o.root, "cluster_test", "controls", "testdata"))); err != nil {
		return err
	}

	dir, err := os.MkdirTemp("", "pogod-overlay")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a left-over in the temporary directory harms nobody
	list, err := o.write(dir)
	if err != nil {
		return err
	}

	// The tags are those of make build, so that what it has compiled is used.
	command = append(command, "-tags", "netgo,osusergo", "-overlay", list, "-o", binary, pkg)
	cmd := exec.CommandContext(ctx, "go", command...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build %s with the patches of cluster_test/controls: %w\n%s", pkg, err, out)
	}
	return nil
}

// overlay is what differs from a checkout.
type overlay struct {
	root  string
	files map[string]string // their text, by the path from root
}

// load takes all added files and patches.
func (o overlay) load(testdata fs.FS) error {
	return fs.WalkDir(testdata, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(testdata, name)
		if err != nil {
			return err
		}

		if path, added := strings.CutPrefix(name, "added/"); added {
			o.files[path] = string(text)
		} else if err := o.patch(string(text)); err != nil {
			return fmt.Errorf("cluster_test/controls/testdata/%s no longer applies: %w", name, err)
		}
		return nil
	})
}

// patch applies a patch on top of the earlier ones.
func (o overlay) patch(text string) error {
	hunks, err := parse(text)
	if err != nil {
		return err
	}

	for _, h := range hunks {
		source, patched := o.files[h.path]
		if !patched {
			b, err := os.ReadFile(filepath.Join(o.root, h.path))
			if err != nil {
				return err
			}
			source = string(b)
		}
		if o.files[h.path], err = h.apply(source); err != nil {
			return err
		}
		o.files[filepath.Join(filepath.Dir(h.path), "seeded.go")] = packageClause.FindString(source) + bugSwitch
	}
	return nil
}

// write puts the files into dir, and returns the path of their list for go build.
func (o overlay) write(dir string) (string, error) {
	replace := map[string]string{}
	for path, text := range o.files {
		file := filepath.Join(dir, strings.ReplaceAll(path, "/", "-"))
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			return "", err
		}
		replace[filepath.Join(o.root, path)] = file
	}

	b, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	list := filepath.Join(dir, "overlay.json")
	return list, os.WriteFile(list, b, 0o600)
}
