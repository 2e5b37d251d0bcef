package programs

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// First arguments of pogod in the launchers.
const (
	// PHPPlain is followed by the arguments of php. Unlike after "php", none of them names a command of pogod.
	PHPPlain = "php-plain"
	// PHPWith is followed by the php command, the extension, the value of PHP_BINARY, and the arguments of php.
	PHPWith = "php-with"
)

// launcherScript is pogod-php with the files that a node holds. It must be a real file, because PHP resolves the links
// in PHP_BINARY.
//
// The script outlives the node, whose process id may then belong to another process. So it first checks that the
// process holds this very script. That also fails where Linux hides the node's descriptors, as it does if pogod has
// file capabilities. The installed programs are used then.
//
// The script is PHP_BINARY only once pogod was replaced, because other users cannot enter its directory.
const launcherScript = `#!/bin/sh
# Written at each start of the node: "pogod php", with the programs that it started with.
[ -n "$POGOD_SOCKET" ] || export POGOD_SOCKET=%[8]s
[ %[1]s -ef "$0" ] || exec %[2]s php "$@"
php=%[3]s
[ "$php" -ef %[4]s ] || php=%[4]s
name=%[5]s
[ %[2]s -ef %[6]s ] || [ ! -x "$0" ] || name=$0
exec %[6]s ` + PHPWith + ` "$php" %[7]s "$name" "$@"
`

// WriteLauncher writes a script of that name into the bin directory, and links it as "php" there. It returns a program
// and its first argument that do through it what "pogod php" does, with the held files. After an error, and without
// pogo.so, they use whatever is on the disk.
func (s *Set) WriteLauncher(bin Bin, name, socket string) ([2]string, error) {
	installed := [2]string{s.Pogod.Path, "php"}
	if !s.HoldsPHP() {
		return installed, nil
	}
	dir, err := bin.create()
	if err != nil {
		return installed, err
	}

	path := filepath.Join(dir, name)
	fresh := path + ".new" // a shell may still read the last one
	if err := errors.Join(s.writeScript(fresh, socket), os.Rename(fresh, path)); err != nil {
		_ = os.Remove(path) // it may be empty
		return installed, err
	}
	if err := os.Symlink(name, filepath.Join(dir, "php")); err != nil && !errors.Is(err, fs.ErrExist) {
		return installed, err
	}
	return [2]string{"/bin/sh", path}, nil
}

// PogodFunction returns the beginning of a line for the shell. After it, "pogod" is this program if PATH has none.
func (s *Set) PogodFunction() string {
	return `command -v pogod >/dev/null || pogod() { ` + quote(s.StartedAs) + ` "$@"; }; `
}

// HoldsPHP reports whether the set has all that a launcher needs.
func (s *Set) HoldsPHP() bool { return s.Host.FD != 0 && s.Extension.FD != 0 }

func (s *Set) writeScript(path, socket string) error {
	if err := os.WriteFile(path, nil, 0o700); err != nil {
		return err
	}
	fd, err := hold(path)
	if err != nil {
		return err
	}

	return os.WriteFile(path, fmt.Appendf(nil, launcherScript,
		File{FD: fd}.forChildren(), quote(s.StartedAs), quote(s.PHP.Path), s.PHP.forChildren(),
		quote(cmp.Or(s.Launcher, s.PHP.Path)), s.Pogod.forChildren(), s.Extension.forChildren(), quote(socket)), 0o700)
}

// forChildren returns the file's path for other processes, as a word of the shell.
func (f File) forChildren() string {
	if f.FD == 0 {
		return quote(f.Path)
	}
	return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), f.FD)
}

func quote(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" }
