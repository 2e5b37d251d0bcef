package scaffold

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/cli/scaffold/pogo"
	"pogod/server/config"
	"pogod/server/web/rules"
)

// KeepClosed is for a plan of Look. It returns the lines of the directory's Caddyfiles that keep visitors from what
// the plan would serve, and makes the plan hide those files. If named is not "", only that file counts.
func (p *Plan) KeepClosed(named string) (open []string, err error) {
	if p.Has(config.DefaultFile) {
		return nil, nil
	}
	files, unread, err := p.caddyfiles(named)
	if err != nil {
		return nil, err
	}
	if files != nil {
		p.note("A node does not read a Caddyfile. Its other settings, such as workers, headers and Mercure, have no effect.")
	}
	return p.keepClosed(files, unread), nil
}

// ClosedByCaddy returns the lines of an application's Caddyfiles that keep visitors from its folder public.
func ClosedByCaddy(dir string) ([]string, error) {
	p := &Plan{Dir: dir}
	files, unread, err := p.caddyfiles("")
	if err != nil {
		return nil, err
	}
	return p.keepClosed(files, unread), nil
}

// caddyfiles returns the Caddyfiles that no other imports, and a line for each that cannot be read. It fails for one
// that is named, or would be converted.
func (p *Plan) caddyfiles(named string) (files [][]caddyfile.Directive, unread []string, err error) {
	paths := findCaddyfiles(p.Dir)
	if named != "" {
		if named, err = filepath.Abs(named); err != nil {
			return nil, nil, err
		}
		paths = []string{named}
	}

	var imported []string
	failed := map[string]error{}
	for _, path := range paths {
		file, err := caddyfile.Read(p.Dir, path)
		if failed[path] = err; len(file) > 0 {
			files, imported = append(files, file), append(imported, file[0].Files[1:]...)
		}
	}

	for _, path := range paths {
		name, _ := filepath.Rel(p.Dir, path) // both are absolute
		switch err := failed[path]; {
		case err == nil, slices.Contains(imported, name):
		case named != "" || strings.Contains(p.read(name), "pogo"):
			return nil, nil, fmt.Errorf("nothing was written: %w", err)
		default:
			unread = append(unread, err.Error())
		}
	}
	isImported := func(file []caddyfile.Directive) bool { return slices.Contains(imported, file[0].Files[0]) }
	return slices.DeleteFunc(files, isImported), unread, nil
}

// caddyFolders are searched for Caddyfiles, with their own folders down to caddyDepth. The likeliest come first.
var caddyFolders = []string{
	"frankenphp", "docker", ".docker", "caddy", "deploy", "deployment", "infra", "config", "etc",
}

const caddyDepth = 2

var (
	caddyfileName = regexp.MustCompile(`(?i)^caddyfile([._-][\w.-]+)?$|\.caddyfile$`)
	notInUse      = regexp.MustCompile(`(?i)\.(bak|backup|old|orig|md|json|toml)$`)
)

// findCaddyfiles returns the paths of the Caddyfiles in the usual places. Those that are named "Caddyfile" come first.
func findCaddyfiles(dir string) []string {
	patterns := []string{"*"}
	for depth := range caddyDepth + 1 {
		for _, folder := range caddyFolders {
			patterns = append(patterns, folder+strings.Repeat("/*", depth+1))
		}
	}

	var exact, others []string
	for _, pattern := range patterns {
		names, _ := fs.Glob(os.DirFS(dir), pattern) // the pattern is valid
		for _, name := range names {
			base, path := filepath.Base(name), filepath.Join(dir, name)
			switch {
			case !caddyfileName.MatchString(base), notInUse.MatchString(base), !isPlainFile(path):
			case base == "Caddyfile":
				exact = append(exact, path)
			default:
				others = append(others, path)
			}
		}
	}
	return append(exact, others...)
}

func isPlainFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// keepClosed adds to open what the plan would open of Caddyfiles that are not converted.
func (p *Plan) keepClosed(files [][]caddyfile.Directive, open []string) []string {
	served, planned := p.served()
	var hidden []string
	for _, file := range files {
		open = append(open, pogo.Guards(file, p.Dir, served)...)
		for _, name := range file[0].Files {
			switch below, err := filepath.Rel(served.Root, name); {
			case err != nil, !filepath.IsLocal(below):
			case planned == nil:
				open = append(open, name+": a node would send this file")
			default:
				hidden = append(hidden, "/"+below)
			}
		}
	}

	if hidden != nil { // Caddy hides its own files
		slices.Sort(hidden)
		planned.Text += ruleTable(rules.Rule{Name: "Caddy's files", Path: slices.Compact(hidden), Deny: forbidden})
	}
	return printableLines(open)
}

// served returns what the planned pogod.toml serves, and its change. For Laravel there is none yet.
func (p *Plan) served() (pogo.Served, *Change) {
	laravel := pogo.Served{Root: "public"}
	i := slices.IndexFunc(p.Changes, Change.configures)
	if i < 0 {
		return laravel, nil
	}
	c, err := p.draft(p.Changes[i].Text)
	if err != nil { // Check reports it
		return laravel, nil
	}

	root, _ := filepath.Rel(p.Dir, c.Web.Root) // both are absolute
	scripts, _ := fs.Glob(os.DirFS(c.Web.Root), "*.php")
	hasOthers := slices.ContainsFunc(scripts, func(name string) bool { return name != c.Web.Index })
	runsOthers := hasOthers && !slices.Equal(c.Web.Scripts, []string{c.Web.Index}) || len(c.Web.Scripts) > 1
	return pogo.Served{Root: root, OtherScripts: runsOthers}, &p.Changes[i]
}
