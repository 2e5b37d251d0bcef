package link

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// HostProgram finds the program that runs PHP: in lib/ beside this one, as a release has it, or
// right beside it. "": there is none.
func HostProgram() string {
	self, err := os.Executable()
	if err != nil {
		return ""
	}

	for _, name := range []string{"lib/pogod-host", "pogod-host"} {
		path := filepath.Join(filepath.Dir(self), name)
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			return path
		}
	}
	return ""
}

// StartPHP returns the environment with which the program of PHP hosts starts PHP before
// anything else: role is "parent", or "host" for a host without one. ini are settings over
// php.ini.
func StartPHP(role string, ini map[string]string) []string {
	return []string{"POGOD_PHP=" + role, "POGOD_PHP_INI=" + iniText(ini)}
}

// plainIni is what php.ini takes without quotes, expressions of constants included.
var plainIni = regexp.MustCompile(`^[\w .,:/+\-&|~!^%@]*$`)

// iniText writes settings as php.ini has them, quoted where they would read as something else.
func iniText(ini map[string]string) string {
	var text bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(ini)) {
		v := ini[name]
		switch {
		case plainIni.MatchString(v):
		case !strings.Contains(v, "'"):
			v = "'" + v + "'"
		default:
			v = `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(v) + `"`
		}
		fmt.Fprintf(&text, "%s=%s\n", name, v)
	}
	return text.String()
}
