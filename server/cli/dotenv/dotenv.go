// Package dotenv gives the variables that an application's framework takes from its .env files.
//
// Laravel and Symfony read the same text differently, and so do their versions. This package knows the usual forms of
// each. Any other form is an error with its file and line, but only for those who ask for that variable. No error has
// a value in it. A file that the framework itself refuses may be read here.
package dotenv

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"pogod/internal/textfile"
)

// DumpFile is written by "composer dump-env". Symfony then reads no other file.
const DumpFile = ".env.local.php"

const maxFile = 4 << 20 // bytes

// Variables are those of one process of an application.
type Variables struct {
	dir         string
	environment map[string]string // goes before the files, even where it is empty
	isLaravel   bool

	assignments []assignment      // in the order of reading
	dumped      map[string]string // not nil: it replaces the assignments
	broken      error             // spoils all that the environment lacks
}

// Environment returns the variables of this process.
func Environment() map[string]string {
	all := map[string]string{}
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		all[name] = value
	}
	return all
}

// Read returns what a command line would find in an application's directory. It may change environment. Without either
// framework, .env and .env.local are read in Symfony's syntax.
func Read(dir, command string, environment map[string]string) *Variables {
	v := &Variables{dir: dir, environment: environment}
	var chosen string
	option := compile(`(?:artisan|console)\s(?:.*\s)?(?:--env[=\s]|-e)\s*["']?([\w.-]+)`)
	if found := option.FindStringSubmatch(command); found != nil {
		chosen = found[1]
	}

	switch {
	case v.has("artisan"):
		v.isLaravel = true
		files := []string{".env." + chosen, ".env." + environment["APP_ENV"], ".env"}
		if i := slices.IndexFunc(files, v.has); i >= 0 {
			v.load(files[i])
		}
	case v.has("bin/console"):
		if chosen != "" {
			environment["APP_ENV"] = chosen
		}
		v.loadSymfony()
	default:
		v.load(".env")
		v.load(".env.local")
	}
	return v
}

// loadSymfony follows Dotenv::bootEnv.
func (v *Variables) loadSymfony() {
	if v.has(".env") {
		v.load(".env")
	} else {
		v.load(".env.dist")
	}
	if v.FileOf("APP_ENV") == "" {
		v.assignments = append(v.assignments, assignment{name: "APP_ENV", text: "dev", isSet: true})
	}

	name, err := v.Get("APP_ENV")
	if name != "test" {
		v.load(".env.local")
		name, err = v.Get("APP_ENV")
	}
	if v.broken = cmp.Or(v.broken, err); name != "local" {
		v.load(".env." + name)
		v.load(".env." + name + ".local")
	}

	dump := map[string]string{}
	for _, entry := range compile(`(?s)'(\w+)'\s*=>\s*'((?:\\.|[^'\\])*)'`).FindAllStringSubmatch(v.text(DumpFile), -1) {
		dump[entry[1]] = strings.NewReplacer(`\\`, `\`, `\'`, `'`).Replace(entry[2])
	}
	if given, ok := v.environment["APP_ENV"]; len(dump) > 0 && (!ok || given == dump["APP_ENV"]) {
		v.dumped = dump
	}
}

func (v *Variables) has(file string) bool {
	_, err := os.Stat(filepath.Join(v.dir, file))
	return err == nil
}

// text takes a file that cannot be opened for an empty one, as Laravel does.
func (v *Variables) text(file string) string {
	text, err := textfile.Read(filepath.Join(v.dir, file), maxFile)
	if _, isClosed := errors.AsType[*fs.PathError](err); err != nil && !isClosed {
		v.broken = err
	}
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(text)) // also in a file that is not UTF-8
}

// Get returns the value of a variable, or "" if it has none.
func (v *Variables) Get(name string) (string, error) {
	if _, isGiven := v.environment[name]; !isGiven && v.dumped != nil {
		return v.dumped[name], nil
	}
	value, _, err := v.value(name, len(v.assignments))
	if v.isLaravel { // as its env() does
		value = compile(`(?i)^(null|false|empty|\((null|false|empty)\))$`).ReplaceAllString(value, "")
		value = compile(`^(?:"(.*)"|'(.*)')$`).ReplaceAllString(value, "$1$2")
	}
	return value, err
}

// FileOf returns the name of the last file that sets a variable, or "".
func (v *Variables) FileOf(name string) string {
	if i := v.last(name, len(v.assignments)); i >= 0 {
		return v.assignments[i].file
	}
	return ""
}
