// Package instance sets up an instance of pogod@.service: the node of one application.
package instance

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"pogod/internal/deployment"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// Plan is an instance that is checked, and not made yet.
type Plan struct {
	Name        local.Instance
	Dir         string // has all releases of the application; a path without symbolic links
	App         string // what the node serves: Dir, or its link "current"
	Listen      Listen
	Includes    bool // the configuration includes AppFile
	ServesPages bool
	Warnings    []string

	given *account // who runs the node; nil: a user is made for it
}

// AppFile is the configuration that is deployed with the application. It need not exist.
func (p *Plan) AppFile() string { return filepath.Join(p.App, config.DefaultFile) }

// A user's name has at most 32 bytes, of which "pogod-" takes six.
var isName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,25}$`).MatchString

// NewPlan checks a new instance for the application in dir, and changes nothing. inUse reports whether something
// listens on an address.
func NewPlan(name local.Instance, dir string, inUse func(address string) bool) (*Plan, error) {
	if !isName(string(name)) {
		return nil, console.Usage("an instance's name has at most 26 lower-case letters, digits and hyphens, "+
			"and begins with a letter, unlike %q", name)
	}
	for _, file := range []string{name.Link(), name.File()} {
		if _, err := os.Lstat(file); err == nil {
			return nil, fmt.Errorf("the instance %s exists, with %s: choose another name", name, file)
		}
	}

	p := &Plan{Name: name, ServesPages: true}
	if err := p.findApp(dir); err != nil {
		return nil, err
	}
	others, err := otherNodes()
	if err != nil {
		return nil, err
	}
	if err := p.checkUnclaimed(others); err != nil {
		return nil, err
	}

	if left, _ := os.ReadDir(p.guard()); len(left) > 0 { // only root can carry out the plan, and root can read it
		p.Warnings = append(p.Warnings, p.guard()+" has the data of another node, which PHP no longer reaches: "+
			`move its jobs with "pogod backup" and "pogod restore"`)
	}
	p.Listen, err = freeListen(others, inUse)
	return p, err
}

// findApp sets Dir and App. PHP finds an instance by real paths, so every release must really be in Dir.
func (p *Plan) findApp(dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	info, err := os.Lstat(dir)
	switch {
	case err != nil:
		return fmt.Errorf("the application's directory cannot be used: %w", err)
	case !info.IsDir() || dir == "/":
		return fmt.Errorf("%s is no directory of an application: name the one that has all its releases, "+
			"and no link to it or to a release", dir)
	}
	if p.Dir, err = filepath.EvalSymlinks(dir); err != nil {
		return err
	}
	if r, ok := deployment.ReleaseAt(p.Dir); ok {
		return fmt.Errorf("%s is only one release, and the next would not reach the instance: name %s, which has all "+
			"releases", r.Dir, r.Top)
	}

	p.App = filepath.Join(p.Dir, "current")
	release, err := filepath.EvalSymlinks(p.App)
	if errors.Is(err, fs.ErrNotExist) {
		p.App = p.Dir
		return nil
	}
	if err == nil && !deployment.Within(p.Dir, release) {
		err = fmt.Errorf("%s leads to %s, which is outside %s: name the directory that has all releases",
			p.App, release, p.Dir)
	}
	return err
}

// checkUnclaimed refuses a directory with an application that another node serves.
func (p *Plan) checkUnclaimed(others []*config.Config) error {
	if other := local.InstanceAt(p.Dir); other != "" {
		return fmt.Errorf("%s belongs to the instance %s: give each application its own directory", p.Dir, other)
	}

	for _, c := range others {
		if app, err := filepath.EvalSymlinks(c.PHP.App); err == nil && deployment.Within(p.Dir, app) {
			return fmt.Errorf("%s is the [php] app of %s: take it out of that file first, or name a directory "+
				"without it", c.PHP.App, c.File)
		}
	}
	return nil
}

// guard is the directory .pogod of the application. PHP that does not know the instance stops at it, and so does PHP
// in a copy of the application. Neither goes on to the machine's node.
func (p *Plan) guard() string { return filepath.Join(p.Dir, config.DataDirName) }

// otherNodes reads the configurations of the machine's node and of the instances, whether they run or not.
func otherNodes() (all []*config.Config, err error) {
	files := []string{local.MachineFile}
	for _, i := range local.Instances() {
		files = append(files, i.File())
	}

	noVariables := func(string) (string, bool) { return "", false } // those of this shell are not the nodes'
	for _, file := range files {
		c, err := local.LoadPart(config.Options{File: file, Env: noVariables})
		switch {
		case errors.Is(err, fs.ErrNotExist):
		case errors.Is(err, fs.ErrPermission):
			return nil, errNotRoot
		case err != nil:
			return nil, fmt.Errorf("the ports of another node are not known: %w", err)
		default:
			all = append(all, c)
		}
	}
	return all, nil
}
