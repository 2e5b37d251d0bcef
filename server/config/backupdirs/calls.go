package backupdirs

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/deployment"
	"pogod/server/config"
)

// This file reads only as much of the shell's language as a warning needs. It does not look into scripts.

// call is one "pogod backup --dir" in the command of a schedule.
type call struct {
	schedule string
	dir      string // as it is written
	path     string // dir without symbolic links; not absolute if only the shell knows where it begins
	node     string // how it names its node; "": the one that runs it
	prunes   bool
}

func (c call) sharesSeriesWith(other call) bool {
	return c.schedule != other.schedule && c.path == other.path && c.node == other.node
}

// callsOf returns the calls of the schedules that run on this node.
func callsOf(c *config.Config) (all []call) {
	for i := range c.Schedules {
		if s := &c.Schedules[i]; s.Processes > 0 {
			all = append(all, callsIn(s, c)...)
		}
	}
	return all
}

func callsIn(s *config.Schedule, c *config.Config) (all []call) {
	workDir := c.PHP.App
	variable := func(name string) string { return cmp.Or(s.Env[name], "$"+name) }

	for _, words := range commands(os.Expand(s.Command, variable)) {
		if len(words) == 2 && words[0] == "cd" {
			workDir = locate(workDir, words[1])
		}

		args := backupArguments(words)
		if dir := flag(args, "--dir"); dir != "" {
			all = append(all, call{
				schedule: s.Name,
				dir:      dir,
				path:     locate(workDir, Expand(dir, c.Node.DataDir)),
				node:     cmp.Or(flag(args, "--admin"), flag(args, "--config"), flag(args, "--data")),
				prunes:   flag(args, "--keep") != "",
			})
		}
	}
	return all
}

// locate returns where a path leads from a working directory.
func locate(workDir, path string) string {
	switch {
	case strings.IndexAny(path, "$~`") == 0:
		return filepath.Clean(path)
	case filepath.IsAbs(path):
		return deployment.RealPath(filepath.Clean(path))
	}
	return deployment.RealPath(filepath.Join(deployment.RealPath(workDir), path))
}

// backupArguments returns the arguments of pogod if it makes a backup. It may follow a program such as nice.
func backupArguments(words []string) []string {
	for i, word := range words {
		if filepath.Base(word) == "pogod" && slices.Contains(words[i:], "backup") {
			return words[i+1:]
		}
	}
	return nil
}

// flag returns the last value of a flag, or "".
func flag(args []string, name string) (value string) {
	for i, arg := range args {
		if joined, ok := strings.CutPrefix(arg, name+"="); ok {
			value = joined
		} else if arg == name && i+1 < len(args) {
			value = args[i+1]
		}
	}
	return value
}

var (
	quoted = regexp.MustCompile(`'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)`)
	// token matches a comment, the end of a command, or a word.
	token = regexp.MustCompile(`#.*|[;&|()\n]|(?:` + quoted.String() + `|\$\([^)]*\)|[^\s;&|()<>])+`)
)

// commands splits a line of the shell into its commands, and those into words without quotes.
func commands(line string) (all [][]string) {
	var words []string
	for _, t := range token.FindAllString(strings.ReplaceAll(line, "\\\n", ""), -1) {
		if strings.ContainsAny(t[:1], "#;&|()\n") {
			all = append(all, words)
			words = nil
			continue
		}
		words = append(words, quoted.ReplaceAllString(t, "$1$2$3"))
	}
	return append(all, words)
}
