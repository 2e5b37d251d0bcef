package web

import "testing"

// No list has all the names that people and programs give to the copy of a script.
func TestCopiesOfScriptsAreSources(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]bool{
		"/config.php.bak2": true, "/config.php.dpkg-old": true, "/config.php.rpmsave": true,
		"/config.php.2026-01-01": true, "/Config.PHP.copy.gz": true,
		"/mode.php.min.js": false, "/index.php.html": false, "/www.php.net/manual.pdf": false,
	} {
		if isSource(name) != want {
			t.Errorf("%s: want %v", name, want)
		}
	}
}
