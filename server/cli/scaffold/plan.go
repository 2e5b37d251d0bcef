// Package scaffold works out what a directory lacks to be served by pogod, and writes it. It only
// adds: new files and links, and lines at the end of .gitignore and pogod.toml.
package scaffold

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"pogod/server/config"
)

// Kind is the kind of application in a directory, in words for people.
type Kind string

// Values of Kind.
const (
	Empty   Kind = "a new application"
	Plain   Kind = "a PHP application"
	Laravel Kind = "a Laravel application"
	Symfony Kind = "a Symfony application"
	Pogo    Kind = "an application of Pogo"

	WordPress Kind = "a WordPress site"
	MediaWiki Kind = "a MediaWiki"
	DokuWiki  Kind = "a DokuWiki"

	Remote Kind = "the directory of a node for remote workers"
)

// UsesComposer reports whether such an application cannot run before Composer has installed its packages.
func (k Kind) UsesComposer() bool { return k == Laravel || k == Symfony || k == Pogo }

const (
	workerScript = "queue-worker.php"
	ignoreFile   = ".gitignore"
)

var (
	//go:embed files/index.php
	firstPage string
	//go:embed files/queue-worker.php
	firstWorker string
	//go:embed files/front.php
	frontPage string
	//go:embed files/backup.toml
	backupSchedule string
)

// Listen holds the addresses for a new configuration. "" leaves the default.
type Listen struct{ Web, Admin, Websocket string }

// Change is one addition to the directory.
type Change struct {
	Path   string // relative to the directory
	Text   string
	Link   string // not "": Path becomes a symbolic link to this
	Append bool   // Text goes to the end of an existing file
}

// Plan is what a directory lacks.
type Plan struct {
	Dir     string
	Kind    Kind
	Changes []Change // the configuration is last, so that an interrupted run can be repeated
	Notes   []string // what the user must know about them

	// Unconverted names each denial of an .htaccess or a Caddyfile that the configuration would leave open, with its
	// file and line.
	Unconverted []string

	UsesBundle bool     // the worker needs pogod's bundle for Symfony
	Edits      []string // what the user has yet to change in the application's own files

	// OutboxCommand adds the outbox. It is to run once pogod's package is installed, and before the Edits; or "".
	OutboxCommand string

	appEnv          string
	leavesTransport bool // an edit points dsnVariable at pogod
}

// Look makes the plan for a directory, which need not exist. It changes nothing.
// appEnv is the variable APP_ENV of the caller, which for Symfony goes before the application's files.
func Look(dir string, listen Listen, appEnv string) (*Plan, error) {
	p, err := newPlan(dir)
	if err != nil {
		return nil, err
	}

	p.appEnv = appEnv
	known := p.knownSite()
	p.Kind = p.kind(known)

	j := plainJobs()
	if p.Kind == Symfony {
		j = p.symfonyJobs()
	}

	// Laravel's package writes the rest, from the application's settings.
	if p.Kind == Laravel || p.Has(config.DefaultFile) {
		return p, nil
	}

	if known != nil && known.kind == p.Kind { // those push no jobs
		p.create(config.DefaultFile, p.configuration(*known, listen))
		if known.note != "" {
			p.Notes = append(p.Notes, known.note)
		}
		return p, nil
	}

	site := p.site()
	if p.Kind != Symfony {
		site.scripts = p.scriptsOf(site)
	} else if site.index != indexScript { // app_dev.php lies beside it
		site.scripts = []string{site.index}
	}
	p.create(workerScript, j.script)
	p.create(config.DefaultFile, p.configuration(site, listen)+backupSchedule+j.tables)
	if j.note != "" {
		p.Notes = append(p.Notes, j.note)
	}
	return p, nil
}

// Check fails if a node would refuse the planned pogod.toml.
func (p *Plan) Check() error {
	i := slices.IndexFunc(p.Changes, Change.configures)
	if i < 0 {
		return nil
	}
	if _, err := p.draft(p.Changes[i].Text); err != nil {
		return fmt.Errorf("nothing was written, because a node would refuse the result: %w\n"+
			"Fit these lines into pogod.toml, and run init again:\n%s", err, p.Changes[i].Text)
	}
	return nil
}

func (c Change) configures() bool { return c.Path == config.DefaultFile }

// draft reads pogod.toml, which may be missing, with an addition.
func (p *Plan) draft(addition string) (*config.Config, error) {
	o := config.Options{Dir: p.Dir, File: config.DefaultFile, Data: "/draft"} // Dir may be too long for a socket
	c, _, err := config.ExplainDraft(o, []byte(p.read(o.File)+addition))
	return c, err
}

// newPlan returns a plan with what every directory needs.
func newPlan(dir string) (*Plan, error) {
	if _, err := os.ReadDir(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w: name a directory that you can read, or a new one", err)
	}

	p := &Plan{Dir: dir}
	return p, p.ignoreData()
}

// Has reports whether the directory has something at that path. A dangling link counts.
func (p *Plan) Has(path string) bool {
	_, err := os.Lstat(filepath.Join(p.Dir, path))
	return err == nil
}

func (p *Plan) kind(known *site) Kind {
	switch {
	case p.Has("artisan") && p.Has("bootstrap/app.php"):
		return Laravel
	case p.Has("bin/console") && (p.Has(bundlesFile) || p.Has("app/AppKernel.php")):
		return Symfony
	case known != nil:
		return known.kind
	}

	entries, _ := os.ReadDir(p.Dir) // Look has checked it
	for _, e := range entries {
		if e.Name()[0] != '.' {
			return Plain
		}
	}
	return Empty
}

// create plans a file, unless it exists.
func (p *Plan) create(path, text string) {
	if !p.Has(path) {
		p.Changes = append(p.Changes, Change{Path: path, Text: text})
	}
}

// ignoresData matches a line of .gitignore that decides about .pogod.
var ignoresData = regexp.MustCompile(`(?m)^\x{FEFF}?!?(/|\*\*/)?\.pogod(/|\*|/\*\*?)? *\r?$`)

// ignoreData keeps the data directory out of git.
func (p *Plan) ignoreData() error {
	const line = "/.pogod"
	path := filepath.Join(p.Dir, ignoreFile)
	info, err := os.Lstat(path)
	if err != nil {
		p.create(ignoreFile, line+"\n")
		return nil
	}
	if !info.Mode().IsRegular() {
		p.Notes = append(p.Notes, ignoreFile+" is not a plain file, and stays as it is. Keep .pogod out of git.")
		return nil
	}

	old, err := os.ReadFile(path)
	if err != nil || ignoresData.Match(old) {
		return err
	}

	end := "\n"
	if bytes.Contains(old, []byte("\r\n")) {
		end = "\r\n"
	}
	text := line + end
	if len(old) > 0 && !bytes.HasSuffix(old, []byte("\n")) {
		text = end + text
	}
	p.Changes = append(p.Changes, Change{Path: ignoreFile, Text: text, Append: true})
	return nil
}

const (
	firstLine    = `# "pogod config docs" lists every key.` + "\n"
	portWasTaken = "the default port was in use"
)

// configuration returns the first tables of pogod.toml.
func (p *Plan) configuration(s site, listen Listen) string {
	text := firstLine + `
[web]
root = ` + config.TOML(s.root) + "\n"
	if s.index != indexScript {
		text += "index = " + config.TOML(s.index) + "\n"
	}
	if s.scripts != nil {
		text += "scripts = " + config.TOML(s.scripts) + " # no other PHP file under root runs, such as an upload\n"
	}

	const taken = " # " + portWasTaken + "\n"
	if listen.Web != "" {
		text += "listen = " + config.TOML(listen.Web) + taken
	}

	for _, r := range s.rules {
		text += ruleTable(r)
	}
	for _, r := range p.convertHtaccess(s) {
		text += r.table()
	}

	if listen.Admin != "" {
		text += "\n[admin]\nlisten = " + config.TOML(listen.Admin) + taken
	}
	return text
}

// jobs is how an application runs its jobs.
type jobs struct {
	script string // the text of the worker script
	tables string // the end of pogod.toml
	note   string // for the user, when these are written
}

// workAhead is a line of each [[worker]] that is written.
const workAhead = `work_ahead = "auto" # short jobs do not wait for the disk while the node runs alone`

func plainJobs() jobs {
	return jobs{script: firstWorker, tables: `
[queue]
auto_create = true

[[worker]]
script = "` + workerScript + `"
queues = ["default"]
` + workAhead + "\n"}
}
