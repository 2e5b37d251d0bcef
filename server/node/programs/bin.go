package programs

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"pogod/internal/private"
)

// binName is the name of the bin directory in the data directory.
const binName = "pogod-bin"

// usualPath is where programs are looked for if PATH is not set.
const usualPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// Bin is the directory that holds a node's launcher. It comes first in the PATH of scripts, so it is used only if no
// other user can put a program there. Whoever can replace the application is trusted.
type Bin struct {
	Data string // the data directory
	App  string // the application's directory
}

// FirstIn returns a value of PATH in which "php" is the launcher. It fails if the launcher is missing, cannot be
// started that way, or could be replaced by another user.
func (b Bin) FirstIn(path string) (string, error) {
	dir, err := b.find()
	if err != nil {
		return "", err
	}
	if strings.Contains(dir, ":") {
		return "", fmt.Errorf("%s has a colon, and so cannot be in PATH", dir)
	}
	if err := unix.Access(filepath.Join(dir, "php"), unix.X_OK); err != nil {
		return "", fmt.Errorf("%s/php cannot be started, as on a file system with noexec: %w", dir, err)
	}

	rest := slices.DeleteFunc(filepath.SplitList(cmp.Or(path, usualPath)), func(d string) bool { return d == dir })
	return strings.Join(slices.Insert(rest, 0, dir), ":"), nil
}

// create is find, and makes the directory if it is missing. One that was opened is made anew, because somebody may
// have put a program there.
func (b Bin) create() (string, error) {
	dir := filepath.Join(b.Data, binName)
	if info, err := os.Lstat(dir); err == nil && info.IsDir() && !private.IsClosed(info) {
		_ = os.RemoveAll(dir) // find refuses what is left
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return b.find()
}

// find checks the directory and those above it. Its path has no symbolic links, which could be changed later.
func (b Bin) find() (string, error) {
	data, err := filepath.EvalSymlinks(b.Data)
	if err != nil {
		return "", err
	}

	dir := filepath.Join(data, binName)
	info, err := os.Lstat(dir)
	if err != nil {
		return "", err
	}
	if !info.IsDir() || private.Owner(info) != os.Geteuid() || !private.IsClosed(info) {
		return "", fmt.Errorf("%s is not a directory that only this user can enter: remove it", dir)
	}
	return dir, private.CheckWay(data, b.App)
}
