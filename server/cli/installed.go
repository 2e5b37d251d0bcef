package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"pogod/internal/link"
	"pogod/server/node/programs"
)

// Installed finds the programs that belong to this pogod. built is the php command that it was built with.
func Installed(built string) programs.Set {
	found := programs.Set{Host: programs.File{Path: link.HostProgram()}}
	if php, err := FindCommandLine(built); err == nil { // a node also works without it
		found.PHP.Path, found.Extension.Path, found.Launcher = php.Binary, php.Extension, php.Name
	}
	return found
}

// WithGivenPHP turns the call of a node's launcher into that of pogod-php, with the files that it names. It leaves any
// other command as it is.
func WithGivenPHP(deps Deps, args []string) (Deps, []string) {
	if len(args) < 4 || args[0] != programs.PHPWith {
		return deps, args
	}

	given := CommandLine{Binary: args[1], Extension: args[2], Name: args[3]}
	deps.HasPHP, deps.PHP = true, func() (CommandLine, error) { return given, nil }
	return deps, append([]string{programs.PHPPlain}, args[4:]...)
}

// FindCommandLine finds php and pogo.so. A release has both in lib/ beside the binary; a
// build in a checkout has pogo.so beside the binary, and php where it was built.
func FindCommandLine(built string) (CommandLine, error) {
	self, err := os.Executable()
	if err != nil {
		return CommandLine{}, err
	}
	return commandLineOf(filepath.Dir(self), built)
}

func commandLineOf(dir, built string) (c CommandLine, err error) {
	lib := filepath.Join(dir, "lib")
	if c.Binary, err = firstOf("php", filepath.Join(lib, "php"), built); err != nil {
		return c, err
	}
	if c.Extension, err = firstOf("pogo.so", filepath.Join(lib, "pogo.so"), filepath.Join(dir, "pogo.so")); err != nil {
		return c, err
	}
	// Without pogod-php, a script that starts PHP_BINARY gets php without the extension.
	c.Name, _ = firstOf("pogod-php", filepath.Join(dir, "pogod-php"))
	return c, nil
}

// firstOf returns the first of the paths that is a file.
func firstOf(what string, paths ...string) (string, error) {
	for _, p := range paths {
		if st, err := os.Stat(p); err == nil && st.Mode().IsRegular() {
			return p, nil
		}
	}
	const remedy = "run make build, or restore the missing files of the release"
	return "", fmt.Errorf("%s is not at any of %q: %s", what, paths, remedy)
}
