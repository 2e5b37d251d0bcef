// Package pinned is for tests. It compares what the code has today with two lists in the folder compatibility.
//
// offered.txt has the names that programs use. A program that follows the last release's manual keeps working, so a
// line may go only if the notes of the coming release name it.
//
// formats.txt has what pogod stores, and what its processes say to each other. What any release has stored opens in
// every later one, so no line ever goes.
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
// -update, it adds new names, and removes those from Offered that the release notes name. If any other is gone, it
// changes nothing.
func (l List) Check(t testing.TB, kind string, names []string) {
	t.Helper()
	update := os.Getenv("UPDATE_GOLDEN") != ""
	if f := flag.Lookup("update"); f != nil && f.Value.String() == "true" {
		update = true
	}

	if err := l.check(root(t), kind, names, update); err != nil {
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

func (l List) check(root, kind string, names []string, update bool) error {
	path := filepath.Join(root, string(l))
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
	wanted := slices.DeleteFunc(slices.Concat(listed, fresh), func(line string) bool { return slices.Contains(gone, line) })
	if err := l.checkGone(root, gone, wanted); err != nil {
		return errors.Join(err, report("not listed", fresh))
	}

	if update && len(gone)+len(fresh) > 0 {
		return os.WriteFile(path, []byte(strings.Join(sorted(wanted), "\n")+"\n"), 0o644)
	}
	return errors.Join(report(`still listed; run "make pin"`, gone), report(`not listed yet; run "make pin"`, fresh))
}

// checkGone fails for the lines that must not leave the list.
func (l List) checkGone(root string, gone, staying []string) error {
	const broken = "gone or changed, which breaks an upgrade; "
	if l != Offered || len(gone) == 0 {
		return report(broken+"bring it back", gone)
	}

	notes, err := readNotes(root)
	if err != nil {
		return err
	}
	unnamed := slices.DeleteFunc(slices.Clone(gone), func(line string) bool { return notes.excuse(line, staying) })
	return report(broken+"name it in the release notes as CONTRIBUTING.md says, or bring it back", unnamed)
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
