package config

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	certs "pogod/internal/certificate"
)

// Check is like Load, but refuses all that a node does not start with. It also checks this machine: the application and
// the scripts that have processes must exist, and the data directory must be writable or creatable. It changes nothing,
// and works while a node runs. The error joins one *Error for each failed check.
func Check(o Options) (*Config, error) {
	d, err := load(o)
	if err != nil {
		return nil, err
	}
	return d.cfg, d.machine()
}

func (d *decoder) machine() error {
	c := d.cfg
	all := d.unheeded()
	look := func(p place, err error) {
		if err != nil {
			all = append(all, d.blamePlace(p, err))
		}
	}

	look(place{"[node]", 0, "data_dir"}, cmp.Or(c.checkNewDataDir(), canWrite(c.Node.DataDir)))
	if dir := filepath.Dir(c.Node.Socket); dir != c.Node.DataDir {
		look(place{"[node]", 0, "socket"}, takesFiles(dir))
	}
	if dir := filepath.Dir(c.Admin.Socket); dir != filepath.Dir(c.Node.Socket) && dir != c.Node.DataDir {
		look(place{"[admin]", 0, "socket"}, takesFiles(dir))
	}

	if !d.options.NoPHP {
		d.lookAtApplication(look)
		all = append(all, c.Web.faultsOfMistakes()...)
	}
	return errors.Join(all...)
}

func (d *decoder) lookAtApplication(look func(place, error)) {
	c := d.cfg
	app := isDirectory(c.PHP.App)
	look(place{"[php]", 0, "app"}, app)
	if app == nil && c.Web.Enabled { // otherwise everything in it would be reported too
		key, err := c.pages()
		_, isNamed := d.sources[place{"[web]", 0, key}]
		if isNamed { // an application that has only jobs lacks the default root
			look(place{"[web]", 0, key}, err)
		}
	}
	c.lookAtUsers(look)
	if c.PHP.ExtensionDir != "" {
		look(place{"[php]", 0, "extension_dir"}, isDirectory(c.PHP.ExtensionDir))
	}
	if h := &c.Web.HTTPS; h.On() && h.Roots != "" {
		look(place{"[web]", 0, "acme_root"}, hasRoots(h.Roots))
	}
	if to := c.Web.AccessLog; to != AccessOff && to != AccessLog {
		look(place{"[web]", 0, "access_log"}, takesFiles(filepath.Dir(to)))
	}

	script := func(at place, path string, processes int) {
		if processes > 0 && (app == nil || checkWithin(c.PHP.App, path) != nil) {
			look(at, isFile(path))
		}
	}
	for i, w := range c.Workers {
		script(place{workerTable, i + 1, "script"}, w.Script, w.Processes)
	}
	for i, p := range c.Pools {
		script(place{poolTable, i + 1, "script"}, p.Script, p.Processes)
	}
	for i, s := range c.Schedules {
		if s.Script != "" {
			script(place{scheduleTable, i + 1, "script"}, s.Script, s.Processes)
		} else if s.Worker != "" {
			script(place{scheduleTable, i + 1, "worker"}, s.Worker, s.Processes)
		}
	}
}

// ScriptsMoved reports whether, without a file, a script with a default name has appeared or
// disappeared since c was loaded. That adds or removes a worker or a pool.
func (c *Config) ScriptsMoved() bool {
	there := func(script string) bool { return isFile(filepath.Join(c.PHP.App, script)) == nil }
	return c.File == "" &&
		(there(defaultScript) != (len(c.Workers) > 0) || there(defaultPoolScript) != (len(c.Pools) > 0))
}

// IdleScript names a script with a default name that does not run because the file has no table
// for it. It returns nil if there is none.
func (c *Config) IdleScript() error {
	idle := func(script, table string, named int) error {
		if c.File == "" || named > 0 || isFile(filepath.Join(c.PHP.App, script)) != nil {
			return nil
		}
		return fmt.Errorf("%s does not run: %s has no %s table; add one", script, c.File, table)
	}
	return cmp.Or(idle(defaultScript, "[[worker]]", len(c.Workers)), idle(defaultPoolScript, "[[pool]]", len(c.Pools)))
}

// MissingPages says in one line which paths cannot be served because [web] root, worker or index is
// missing on this machine. It returns nil if all can be served, or none is meant to be.
func (c *Config) MissingPages() error {
	if !c.Web.Enabled {
		return nil
	}
	if key, err := c.pages(); err != nil {
		return fmt.Errorf("no page can be answered: [web] %s %w", key, err)
	}
	if index := filepath.Join(c.Web.Root, c.Web.Index); c.Web.Worker == "" {
		if err := isFile(index); err != nil {
			return fmt.Errorf("paths that are not files get 404: [web] index %w", err)
		}
	}
	return nil
}

// pages checks the files that the web server needs, and returns the key of a missing one. The index
// is optional, because a site may have only static files.
func (c *Config) pages() (key string, err error) {
	if err := isDirectory(c.Web.Root); err != nil {
		return "root", err
	}
	if c.Web.Worker != "" {
		return "worker", isFile(c.Web.Worker)
	}
	return "", nil
}

// blamePlace is like blame, but also works for a value in a list of tables.
func (d *decoder) blamePlace(p place, err error) error {
	name := p.table + " " + p.key
	s, ok := d.sources[p]
	switch {
	case !ok:
		return invalid("%s %v", name, err)
	case s.val == nil:
		return invalid("%s %v (set by %s)", name, err, s.where)
	}
	return fault(s.val.at, "%s %v", name, err)
}

// takesFiles returns nil for a directory that exists and is writable.
func takesFiles(dir string) error { return cmp.Or(isDirectory(dir), canWrite(dir)) }

func isDirectory(path string) error {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("must be a directory, but there is no %s: make it, or name another", path)
	case err != nil:
		return fmt.Errorf("must be a directory that can be read, but: %w", err)
	case !info.IsDir():
		return fmt.Errorf("must be a directory, but %s is not: name another", path)
	}
	return nil
}

func isFile(path string) error {
	info, err := os.Stat(path)
	if err == nil && info.Mode().IsRegular() {
		err = unix.Access(path, unix.R_OK)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("must be a PHP file, but there is no %s: write it, or name another", path)
	case err != nil:
		return fmt.Errorf("must be a PHP file that can be read, but %s cannot: %w", path, err)
	case !info.Mode().IsRegular():
		return fmt.Errorf("must be a PHP file, but %s is not: name another", path)
	}
	return nil
}

// canWrite returns nil for a directory that can be written to, or that can be made.
func canWrite(path string) error {
	dir := path
	info, err := os.Stat(dir)
	for (errors.Is(err, fs.ErrNotExist) || errors.Is(err, unix.ENOTDIR)) && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
		info, err = os.Stat(dir)
	}
	if err != nil {
		return fmt.Errorf("must be a directory that can be written to, but: %w", err)
	}
	if !info.IsDir() {
		return fmt.Errorf("must be a directory, but %s is not: name another", dir)
	}

	if err := unix.Access(dir, unix.W_OK|unix.X_OK); err != nil {
		what := "write to it"
		if dir != path {
			what = "make it in " + dir
		}
		return fmt.Errorf("must be a directory that can be written to, but this user cannot %s (%w): "+
			"change its permissions, or name another", what, err)
	}
	return nil
}

func hasRoots(path string) error {
	if _, err := certs.Authorities(path); err != nil {
		return fmt.Errorf("must be a PEM file with certificates: %w", err)
	}
	return nil
}
