//go:build php && extension

package phpext

import (
	"debug/elf"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// Every include, call and use of a global between the C files points down, so they form no circle.
func TestFloors(t *testing.T) {
	floors := listedFloors(t)
	files, _ := filepath.Glob("ext/*.[ch]") // the pattern is valid
	include := regexp.MustCompile(`(?m)^\s*#\s*include "(.+)"`)

	var sources []string
	for _, path := range files {
		file := filepath.Base(path)
		if _, ok := floors[stem(file)]; !ok {
			t.Fatalf("%s has no floor in ext/doc.go", file)
		}
		for _, m := range include.FindAllStringSubmatch(readExt(t, file), -1) {
			floors.checkDown(t, file, m[1], "includes the header")
		}
		if strings.HasSuffix(file, ".c") {
			sources = append(sources, file)
		}
	}

	t.Run("host", func(t *testing.T) { floors.checkSymbols(t, sources, "-DPOGO_STATIC") })
	t.Run("pogo.so", func(t *testing.T) { floors.checkSymbols(t, sharedSources(t)) })
}

// floors has the floor of each file of the extension, by its stem.
type floors map[string]int

// stem is what the names of a C file and its header share.
func stem(file string) string { return strings.TrimSuffix(file, filepath.Ext(file)) }

func listedFloors(t *testing.T) floors {
	t.Helper()
	all := floors{}
	for _, m := range regexp.MustCompile(`(?m)^//\t(\d+) +(\S+)`).FindAllStringSubmatch(readExt(t, "doc.go"), -1) {
		readExt(t, m[2])                        // it exists
		all[stem(m[2])], _ = strconv.Atoi(m[1]) // it is digits
	}
	return all
}

func (f floors) checkDown(t *testing.T, from, to, how string) {
	t.Helper()
	if a, b := stem(from), stem(to); a != b && f[a] <= f[b] {
		t.Errorf("%s (floor %d) %s of %s (floor %d), which is not below it: see ext/doc.go", from, f[a], how, b, f[b])
	}
}

// checkSymbols compiles the files, and follows each symbol that one lacks to the file that defines it.
func (f floors) checkSymbols(t *testing.T, sources []string, flags ...string) {
	dir := compile(t, sources, flags)
	defines, lacks := map[string]string{}, map[string][]string{}
	for _, file := range sources {
		for _, s := range symbols(t, filepath.Join(dir, stem(file)+".o")) {
			switch {
			case s.Section == elf.SHN_UNDEF:
				lacks[file] = append(lacks[file], s.Name)
			case elf.ST_BIND(s.Info) != elf.STB_LOCAL:
				defines[s.Name] = file
			}
		}
	}

	for file, names := range lacks {
		for _, name := range names {
			if other, ok := defines[name]; ok {
				f.checkDown(t, file, other, "uses "+name)
			} else if strings.Contains(name, "pogo_") {
				t.Errorf("%s uses %s, which none of %v defines", file, name, sources)
			}
		}
	}
}

// compile returns a directory with an object file for each source. Most of the work is in PHP's headers, so
// those are compiled once.
func compile(t *testing.T, sources, flags []string) (dir string) {
	t.Helper()
	ext, err := filepath.Abs("ext")
	if err != nil {
		t.Fatal(err)
	}
	dir = t.TempDir()
	first := fmt.Appendf(nil, "#include \"%s/base.h\"\n", ext)
	if err := os.WriteFile(filepath.Join(dir, "first.h"), first, 0o600); err != nil {
		t.Fatal(err)
	}

	flags = append(strings.Fields(phpConfig(t, "--includes")), flags...)
	cc := func(args ...string) {
		cmd := exec.CommandContext(t.Context(), "cc", append(args, flags...)...)
		cmd.Dir = dir
		run(t, cmd)
	}
	cc("first.h", "-o", "first.h.gch")
	for _, file := range sources {
		cc("-c", "-include", "first.h", filepath.Join(ext, file))
	}
	return dir
}

func symbols(t *testing.T, object string) []elf.Symbol {
	t.Helper()
	file, err := elf.Open(object)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()

	all, err := file.Symbols()
	if err != nil {
		t.Fatal(err)
	}
	return all
}
