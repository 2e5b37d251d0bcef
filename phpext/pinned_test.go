//go:build php

package phpext

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/internal/pinned"
)

// A function is listed once for each number of arguments that it takes. So a new optional parameter adds a line, and
// a new required one removes some.
func TestPinnedExtension(t *testing.T) {
	out := run(t, php(t, "", "-r", `
		$extension = new ReflectionExtension('pogo');
		foreach ($extension->getFunctions() as $name => $f) {
			$parameters = array_map(fn ($p) => '$' . $p->getName(), $f->getParameters());
			foreach (range($f->getNumberOfRequiredParameters(), count($parameters)) as $n) {
				echo "function $name(", implode(', ', array_slice($parameters, 0, $n)), ")\n";
			}
		}
		foreach ($extension->getINIEntries() as $name => $_) echo "ini $name\n";
		foreach ($extension->getConstants() as $name => $_) echo "constant $name\n";
		foreach ($extension->getClassNames() as $name) echo "class $name\n";`))
	pinned.Offered.Check(t, "php", strings.Split(strings.TrimSpace(out), "\n"))
}

// What is internal is not offered, so "make pin" adds none of its names. Those that are listed must stay: a release
// has offered them. If a job or a cached configuration stores the name of a new one, add its line by hand.
func TestPinnedPackages(t *testing.T) {
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	// With php.ini, which loads the tokenizer.
	out := run(t, exec.Command(phpConfig(t, "--php-binary"), "testdata/declared.php", root))

	listed := pinned.Offered.Names(t, "php-package")
	var names []string
	for line := range strings.SplitSeq(strings.TrimSpace(out), "\n") {
		name, internal := strings.CutPrefix(line, "internal ")
		if !internal || slices.Contains(listed, name) {
			names = append(names, name)
		}
	}
	pinned.Offered.Check(t, "php-package", names)
}
