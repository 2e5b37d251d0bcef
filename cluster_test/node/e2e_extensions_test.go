//go:build php

package node_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// More extensions are packages of the distribution and a reload. What such a package brings is a library
// beside the others, and a file that has it loaded: here the files come while the node runs.
func TestMoreExtensionsAreAPackageAndAReload(t *testing.T) {
	version, err := exec.Command(os.Getenv("POGOD_PHP_CONFIG"), "--version").Output()
	if err != nil {
		t.Fatal("ask POGOD_PHP_CONFIG for PHP's version: ", err)
	}
	minor := string(version[:strings.LastIndexByte(string(version), '.')])
	files, err := filepath.Glob(filepath.Join("/etc/php", minor, "embed/conf.d/*.ini"))
	if err != nil {
		t.Fatal(err)
	}

	conf := t.TempDir()
	link := func(file string) {
		if err := os.Symlink(file, filepath.Join(conf, filepath.Base(file))); err != nil {
			t.Fatal(err)
		}
	}
	more := map[string]string{} // the file of each
	for _, file := range files {
		switch _, name, _ := strings.Cut(filepath.Base(file), "-"); name {
		case "apcu.ini", "redis.ini":
			more[strings.TrimSuffix(name, ".ini")] = file
		default:
			link(file)
		}
	}
	if len(more) != 2 {
		t.Skip("needs extensions of the distribution (Debian: php-apcu, php-redis)")
	}

	s := newSite(t, inApp(t, ""), "")
	s.Env = append(s.Env, "PHP_INI_SCAN_DIR="+conf)
	s.serve(t)
	loaded := func(want string) {
		for name := range more {
			if got := string(s.call(t, "extension_loaded", name).Result); got != want {
				t.Errorf("extension_loaded(%q) is %s, want %s", name, got, want)
			}
		}
	}
	loaded("false")

	for _, file := range more {
		link(file)
	}
	if err := s.reload(t); err != nil {
		t.Fatal(err)
	}
	loaded("true")
}
