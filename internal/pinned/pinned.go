// Package pinned is for tests. It compares what the code has today with two lists, to which lines are only ever added:
// in the folder compatibility, offered.txt has the names that programs use, and formats.txt what pogod stores and what
// its processes say to each other.
//
// A line is a kind, a space and a name. One test owns all lines of a kind, and derives them from the code. Such tests
// are in files named pinned_test.go, and have Pinned in their names: that is how "make pin" finds them.
//
// Reference compares the generated pages of docs/reference with the code in the same way.
package pinned

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// List is a file of pinned lines, by its path in the repository.
type List string

// The lists.
const (
	Offered List = "compatibility/offered.txt"
	Formats List = "compatibility/formats.txt"
)

// Check fails the test unless the list has exactly these names of a kind. With UPDATE_GOLDEN=1, or the package's flag
// -update, it adds new names, unless one is gone.
func (l List) Check(t testing.TB, kind string, names []string) {
	t.Helper()
	update := os.Getenv("UPDATE_GOLDEN") != ""
	if f := flag.Lookup("update"); f != nil && f.Value.String() == "true" {
		update = true
	}

	if err := check(filepath.Join(root(t), string(l)), kind, names, update); err != nil {
		t.Errorf("%s: %v", l, err)
	}
}

// Names returns the names of a kind that the list has.
func (l List) Names(t testing.TB, kind string) (names []string) {
	t.Helper()
	text, err := readLocked(filepath.Join(root(t), string(l)))
	if err != nil {
		t.Fatal(err)
	}

	for line := range strings.SplitSeq(text, "\n") {
		if name, ours := strings.CutPrefix(line, kind+" "); ours {
			names = append(names, name)
		}
	}
	return names
}

// readLocked reads a list while no Check of another package writes it.
func readLocked(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = f.Close() }() // it was only read

	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_SH); err != nil {
		return "", err
	}
	text, err := io.ReadAll(f)
	return string(text), err
}

// root is the nearest directory above the package that has a go.mod.
func root(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	for ; err == nil && dir != "/"; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	t.Fatal("the test does not run in the repository:", err)
	return ""
}

func check(path, kind string, names []string, update bool) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // it was only read

	// The tests of several packages run at the same time.
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	text, err := io.ReadAll(f)
	if err != nil {
		return err
	}

	listed := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	gone, fresh := compare(listed, kind, names)
	switch {
	case len(gone) > 0:
		broken := report("gone or changed, which breaks an upgrade; bring it back", gone)
		return errors.Join(broken, report("not listed", fresh))
	case update && len(fresh) > 0:
		return os.WriteFile(path, []byte(strings.Join(sorted(append(listed, fresh...)), "\n")+"\n"), 0o644)
	}
	return report(`not listed yet; run "make pin"`, fresh)
}

// compare returns the listed lines of a kind that are not among the names, and the lines for names that are not listed.
func compare(listed []string, kind string, names []string) (gone, fresh []string) {
	for _, line := range listed {
		if name, ours := strings.CutPrefix(line, kind+" "); ours && !slices.Contains(names, name) {
			gone = append(gone, line)
		}
	}

	for _, name := range sorted(names) {
		if line := kind + " " + name; !slices.Contains(listed, line) {
			fresh = append(fresh, line)
		}
	}
	return gone, fresh
}

func sorted(lines []string) []string { return slices.Compact(slices.Sorted(slices.Values(lines))) }

func report(what string, lines []string) error {
	if len(lines) == 0 {
		return nil
	}
	return fmt.Errorf("%s:\n\t%s", what, strings.Join(lines, "\n\t"))
}
