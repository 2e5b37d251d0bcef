package programs

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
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
const launcherScript = `#!/bin/sh
# Written at each start of the node: "pogod php", with the programs that it started with.
[ %[1]s -ef "$0" ] || exec %[2]s php "$@"
php=%[3]s
[ "$php" -ef %[4]s ] || php=%[4]s
name=$0
[ -x "$name" ] || name=%[5]s
exec %[6]s ` + PHPWith + ` "$php" %[7]s "$name" "$@"
`

// CommandLine is how the children of a node run PHP.
type CommandLine struct {
	Command [2]string // what "pogod php" does: a program and its first argument
	Binary  string    // the same as one program, for PHP_BINARY; "": there is none
}

// Installed returns the command line that uses whatever is on the disk.
func (s *Set) Installed() CommandLine {
	return CommandLine{Command: [2]string{s.Pogod.Path, "php"}, Binary: s.Launcher}
}

// WriteLauncher writes a script to path, and returns the command line that uses the held files through it. After an
// error, and without pogo.so, it returns the installed one.
func (s *Set) WriteLauncher(path string) (CommandLine, error) {
	if s.Host.FD == 0 || s.Extension.FD == 0 {
		return s.Installed(), nil
	}

	fresh := path + ".new" // a shell may still read the last one
	if err := errors.Join(s.writeScript(fresh), os.Rename(fresh, path)); err != nil {
		_ = os.Remove(path) // it may be empty
		return s.Installed(), err
	}

	c := CommandLine{Command: [2]string{"/bin/sh", path}, Binary: path}
	if unix.Access(path, unix.X_OK) != nil { // its file system is mounted with noexec
		c.Binary = s.Launcher
	}
	return c, nil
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
