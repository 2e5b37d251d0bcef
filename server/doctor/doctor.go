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
	"os"
	"slices"
	"strings"
	"time"

	"pogod/server/api"
	"pogod/server/config"
)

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

// checker gathers the findings of one run.
type checker struct {
	Options
	starting bool // the node waits for something before it opens its ports and sockets
	cfg      *config.Config
	node     int        // process id of the node that runs on the data directory; 0: none does
	status   api.Status // of that node; empty: it has given none

	hasProblems bool // that node lists its own, so the checks of the machine leave those out
	all         []api.Finding
}

// Examine makes all checks, the most basic first.
func Examine(ctx context.Context, o Options) []api.Finding {
	p := &checker{Options: o}
	if p.configuration(ctx) {
		p.node = holder(p.cfg.Node.DataDir)
		err := p.askNode(ctx)
		p.dataDirectory()
		p.disk()
		answers := p.running(ctx, err)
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
	} else {
		p.warn("node", `mend the configuration first, or ask a running node with "pogod status --admin ADDRESS"`,
			"no node was asked for its problems, because only the configuration says where it is")
	}
	p.machine()
	return p.all
}

// Self makes the checks of the machine that a running node can make often. It writes, binds, starts and asks nothing.
func Self(cfg *config.Config) []api.Finding {
	p := checkNode(cfg)
	p.space()
	p.machine()
	return p.all
}

// OfNode is the part of Self that belongs among a node's problems. It leaves out the user, the limits and NTP: those
// are often not the operator's to choose, and would hide what has just gone wrong. A node watches its free space itself.
func OfNode(cfg *config.Config) []api.Finding {
	p := checkNode(cfg)
	p.fileSystem()
	p.clockIsSet(time.Now())
	return p.all
}

func checkNode(cfg *config.Config) *checker {
	p := &checker{cfg: cfg, node: os.Getpid(), hasProblems: true}
	p.inert()
	p.dataDirectory()
	return p
}

func (p *checker) add(level api.Level, check, advice, text string) {
	p.all = append(p.all, api.Finding{Check: check, Level: level, Text: line(text), Advice: advice})
}

func (p *checker) ok(check, format string, args ...any) {
	p.add(api.OK, check, "", fmt.Sprintf(format, args...))
}

func (p *checker) warn(check, advice, format string, args ...any) {
	p.add(api.Warning, check, advice, fmt.Sprintf(format, args...))
}

func (p *checker) problem(check, advice, format string, args ...any) {
	p.add(api.Broken, check, advice, fmt.Sprintf(format, args...))
}

// line is the first line of a text.
func line(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return first
}

// configuration reads the configuration, and reports whether the other checks can use it.
func (p *checker) configuration(ctx context.Context) bool {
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
func (p *checker) checkForNode(ctx context.Context) (*config.Config, error) {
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
func (p *checker) runsInCluster(ctx context.Context, c *config.Config) bool {
	if holder(c.Node.DataDir) == 0 {
		return false
	}

	st, err := read(ctx, p.Get, c.Admin, api.GetStatus, "")
	return err != nil || st.Node.IsStarting() || st.Node.CertificateExpiresAt != nil
}

// inert reports the keys that have no effect.
func (p *checker) inert() {
	for _, key := range p.cfg.Inert {
		p.warn("configuration", "correct it, or remove it", "%s", key)
	}
}

// madeAtStart reports whether an error is only that the service's directory for sockets is missing.
func (p *checker) madeAtStart(err error) bool {
	e, ok := errors.AsType[*config.Error](err)
	return ok && p.RuntimeDir != "" &&
		strings.Contains(e.Message, "socket must be a directory, but there is no "+p.RuntimeDir+":")
}
