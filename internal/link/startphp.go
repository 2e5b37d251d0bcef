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

// HostProgram finds the program that runs PHP. It looks in lib/ next to this program, as in a
// release, and then directly next to it. It returns "" if there is none.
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

// StartPHP returns the environment that makes pogod-host start PHP before anything else. role is
// "parent", or "host" for a host without a parent. ini overrides php.ini.
func StartPHP(role string, ini map[string]string) []string {
	return []string{"POGOD_PHP=" + role, "POGOD_PHP_INI=" + iniText(ini)}
}

// plainIni is what php.ini accepts without quotes, expressions of constants included.
var plainIni = regexp.MustCompile(`^[\w .,:/+\-&|~!^%@]*$`)

// iniText writes settings in php.ini syntax, and quotes values that would otherwise be misread.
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
