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
	"syscall"

	"golang.org/x/sys/unix"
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

// create is find, and makes the directory if it is missing.
func (b Bin) create() (string, error) {
	if err := os.Mkdir(filepath.Join(b.Data, binName), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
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
	if !info.IsDir() || owner(info) != os.Geteuid() || info.Mode().Perm()&0o077 != 0 {
		return "", fmt.Errorf("%s is not a directory that only this user can enter: remove it", dir)
	}
	return dir, b.checkAbove(data)
}

// checkAbove fails if another user can rename something in dir, or in a directory above it.
func (b Bin) checkAbove(dir string) error {
	trusted := []int{0, os.Geteuid()}
	app, _ := filepath.EvalSymlinks(b.App) // "": there is none, and all directories are checked
	if info, err := os.Stat(app); err == nil {
		trusted = append(trusted, owner(info))
	}

	for ; dir != filepath.Dir(dir) && !strings.HasPrefix(app+"/", dir+"/"); dir = filepath.Dir(dir) {
		info, err := os.Lstat(dir)
		if err != nil {
			return err
		}
		shared := info.Mode().Perm()&0o022 != 0 && info.Mode()&fs.ModeSticky == 0
		if shared || !slices.Contains(trusted, owner(info)) {
			return fmt.Errorf("another user can write to %s, and could replace the programs below it", dir)
		}
	}
	return nil
}

func owner(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
