package programs

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"
)

// PHPWith is the first argument of pogod in the launcher. Then come the php command, the extension, the value of
// PHP_BINARY, and the arguments of "pogod php".
const PHPWith = "php-with"

// launcherScript is pogod-php with the files that a node holds. It must be a real file, because PHP resolves the links
// in PHP_BINARY.
//
// The script outlives the node, whose process id may then belong to another process. So it first checks that the
// process holds this very script. That also fails where Linux hides the node's descriptors, as it does if pogod has
// file capabilities. The installed programs are used then.
//
// The script is PHP_BINARY only once pogod was replaced, because other users cannot enter the data directory.
const launcherScript = `#!/bin/sh
# Written at each start of the node: "pogod php", with the programs that it started with.
[ %[1]s -ef "$0" ] || exec %[2]s php "$@"
php=%[3]s
[ "$php" -ef %[4]s ] || php=%[4]s
name=%[5]s
[ %[2]s -ef %[6]s ] || [ ! -x "$0" ] || name=$0
exec %[6]s ` + PHPWith + ` "$php" %[7]s "$name" "$@"
`

// WriteLauncher writes a script to path, and returns a program and its first argument that do through it what
// "pogod php" does, with the held files. After an error, and without pogo.so, they use whatever is on the disk.
func (s *Set) WriteLauncher(path string) ([2]string, error) {
	installed := [2]string{s.Pogod.Path, "php"}
	if s.Host.FD == 0 || s.Extension.FD == 0 {
		return installed, nil
	}

	fresh := path + ".new" // a shell may still read the last one
	if err := errors.Join(s.writeScript(fresh), os.Rename(fresh, path)); err != nil {
		_ = os.Remove(path) // it may be empty
		return installed, err
	}
	return [2]string{"/bin/sh", path}, nil
}

func (s *Set) writeScript(path string) error {
	if err := os.WriteFile(path, nil, 0o700); err != nil {
		return err
	}
	fd, err := hold(path)
	if err != nil {
		return err
	}

	return os.WriteFile(path, fmt.Appendf(nil, launcherScript,
		File{FD: fd}.forChildren(), quote(s.Pogod.Path), quote(s.PHP.Path), s.PHP.forChildren(),
		quote(cmp.Or(s.Launcher, s.PHP.Path)), s.Pogod.forChildren(), s.Extension.forChildren()), 0o700)
}

// forChildren returns the file's path for other processes, as a word of the shell.
func (f File) forChildren() string {
	if f.FD == 0 {
		return quote(f.Path)
	}
	return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), f.FD)
}

func quote(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" }
