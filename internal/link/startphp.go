package link

import (
	"os"
	"path/filepath"

	"pogod/internal/phpini"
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
	return []string{"POGOD_PHP=" + role, "POGOD_PHP_INI=" + phpini.Text(ini)}
}
