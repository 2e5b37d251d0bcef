package config

import (
	"fmt"
	"slices"
	"strings"
)

// ScriptsOfRoot is the entry of [web] scripts for those directly in the root, and the default. Uploads lie in folders.
const ScriptsOfRoot = "*.php"

// checkScripts refuses the entries of [web] scripts that could name no script.
func checkScripts(list []string) error {
	for _, entry := range list {
		switch {
		case strings.ContainsAny(entry, `?[]{}\!,`), entry != strings.TrimSpace(entry):
			return fmt.Errorf("has %q, but each entry is one path with forward slashes, in which only * is special", entry)
		case strings.Contains(entry, "**"):
			return fmt.Errorf(`has %q, but ** means nothing here: "admin/" names all scripts below a folder`, entry)
		case slices.Contains(strings.Split(entry, "/"), ".."):
			return fmt.Errorf("has %q, but only scripts under [web] root can run", entry)
		case !strings.HasSuffix(entry, ".php") && !strings.HasSuffix(entry, "/") && !strings.HasSuffix(entry, "*"):
			return fmt.Errorf(`has %q, but an entry is a script, such as "index.php", or a folder with a slash at its `+
				`end, such as "admin/"`, entry)
		}
	}
	return nil
}
