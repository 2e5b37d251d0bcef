// Package doctor checks a configuration, the machine and the node that runs here, if any. It says
// what is wrong and what to do. It changes nothing: the file that it writes to measure the disk has
// no name, and it releases each port that it tries at once.
package doctor

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"pogod/server/api"
	"pogod/server/config"
)

// Level is how bad a finding is.
type Level string

// Values of Level.
const (
	OK      Level = "ok"
	Warning Level = "warning" // it works, and could be better
	Problem Level = "problem" // something does not work, or will not
)

// Finding is what one check has found.
type Finding struct {
	Check  string `json:"check"` // such as "data directory"
	Level  Level  `json:"level"`
	Text   string `json:"text"`   // one line
	Advice string `json:"advice"` // what to do; "" for OK
}

// Options says what to check.
type Options struct {
	Config  config.Options
	Version string // of this program
	HasPHP  bool   // whether it was built with PHP
	// RuntimeDir is a directory that exists only while the node runs, because systemd makes it. "": none.
	RuntimeDir string
	// PHP runs the php command line of this build, connected as "pogod php" is, and returns
	// what it printed, errors after output. nil without PHP.
	PHP func(ctx context.Context, args ...string) (out string, err error)
	// Get asks the running node.
	Get Getter
}

// Getter returns the answer of the node with that configuration on a route. names are those in the route's path.
type Getter func(ctx context.Context, of config.Admin, route *api.Route, query string, names ...string) ([]byte, error)

// read asks a node, and decodes its answer.
func read[A any](
	ctx context.Context, get Getter, of config.Admin, op api.Operation[api.Empty, A], query string, names ...string,
) (doc A, err error) {
	body, err := get(ctx, of, op.Route, query, names...)
	if err == nil {
		err = json.Unmarshal(body, &doc)
	}
	return doc, err
}

// patient is one examination.
type patient struct {
	Options
	starting bool // the node waits for something before it opens its ports and sockets
	cfg      *config.Config
	node     int        // process id of the node that runs on the data directory; 0: none does
	status   api.Status // of that node; empty: it has given none
	all      []Finding
}

// Examine makes all checks, the most basic first.
func Examine(ctx context.Context, o Options) []Finding {
	p := &patient{Options: o}
	if p.configuration(ctx) {
		p.node = holder(p.cfg.Node.DataDir)
		p.dataDirectory()
		p.disk()
		answers := p.running(ctx)
		if !p.starting {
			p.ports()
		}
		if answers && !p.starting { // a node that gives no status might never answer on its sockets either
			p.sockets(ctx)
			p.receivers(ctx) // which may be the node's own pages
		}
		p.php(ctx)
		p.pages(ctx)
		p.parent(ctx)
		p.all = append(p.all, ofMemory(p.cfg, &p.status, p.HasPHP))
	}
	p.machine()
	return p.all
}

func (p *patient) ok(check, format string, args ...any) {
	p.all = append(p.all, Finding{check, OK, line(fmt.Sprintf(format, args...)), ""})
}

func (p *patient) warn(check, advice, format string, args ...any) {
	p.all = append(p.all, Finding{check, Warning, line(fmt.Sprintf(format, args...)), advice})
}

func (p *patient) problem(check, advice, format string, args ...any) {
	p.all = append(p.all, Finding{check, Problem, line(fmt.Sprintf(format, args...)), advice})
}

// line is the first line of a text.
func line(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return first
}

// configuration reads the configuration, and reports whether the other checks can use it.
func (p *patient) configuration(ctx context.Context) bool {
	const check = "configuration"
	c, err := p.checkForNode(ctx)
	p.cfg = c
	if c == nil {
		advice := "fix it; \"pogod config docs\" lists every key"
		if errors.Is(err, fs.ErrNotExist) {
			advice = "name a file that exists with --config, or leave it out to run without one"
		}
		p.problem(check, advice, "%v", err)
		return false
	}

	p.inert()
	if err := c.DataAtRisk(); err != nil {
		p.problem(check, "do what the line says", "%v", err)
	}
	p.backupSchedules()

	all := []error{err}
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		all = joined.Unwrap()
	}
	all = slices.DeleteFunc(all, func(e error) bool { return e == nil || p.madeAtStart(e) })
	if len(all) == 0 {
		p.ok(check, "%s: %s mode", cmp.Or(c.File, "no file, all defaults"), c.Node.Mode)
	}
	for _, e := range all {
		p.problem(check, "do what the line says: \"pogod config check\" shows the place", "%v", e)
	}
	return true
}

// checkForNode is config.Check, except that a node of a cluster may have the secret in its environment, where doctor
// does not see it.
func (p *patient) checkForNode(ctx context.Context) (*config.Config, error) {
	p.Config.NoPHP = !p.HasPHP
	c, err := config.Check(p.Config)
	if c != nil && (c.Cluster.BootstrapExpect == 0 || c.Cluster.FormsItself()) {
		return c, err // it misses no secret
	}

	lenient := p.Config
	lenient.SecretElsewhere = true
	located := c
	if c == nil {
		located, _ = config.Load(lenient) // err says what is wrong
	}
	if located != nil && p.runsInCluster(ctx, located) {
		return config.Check(lenient)
	}
	return c, err
}

// runsInCluster reports whether a node runs on the data directory that is in a cluster, waits for one, or cannot say.
func (p *patient) runsInCluster(ctx context.Context, c *config.Config) bool {
	if holder(c.Node.DataDir) == 0 {
		return false
	}

	st, err := read(ctx, p.Get, c.Admin, api.GetStatus, "")
	if err != nil {
		return true
	}
	return st.Node.IsStarting() || st.Node.CertificateExpiresAt != nil
}

// inert reports the keys that have no effect.
func (p *patient) inert() {
	for _, key := range p.cfg.Inert {
		p.warn("configuration", "correct it, or remove it", "%s", key)
	}
}

// madeAtStart reports whether an error is only that the service's directory for sockets is missing.
func (p *patient) madeAtStart(err error) bool {
	e, ok := errors.AsType[*config.Error](err)
	return ok && p.RuntimeDir != "" &&
		strings.Contains(e.Message, "socket must be a directory, but there is no "+p.RuntimeDir+":")
}
