package doctor

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/link"
	"pogod/server/config"
)

// phpWithin bounds one call of php.
const phpWithin = 20 * time.Second

// about is a script that prints PHP's version and extensions.
const about = `echo json_encode(['version' => PHP_VERSION,
	'extensions' => array_map('strtolower', get_loaded_extensions())]);`

func (p *checker) php(ctx context.Context) {
	const check = "PHP"
	if p.PHP == nil && !needsPHP(p.cfg) {
		p.ok(check, "this node has none, and its configuration needs none")
		return
	}
	if p.PHP == nil {
		p.warn(check, "if pages and workers should run here, build it with \"make build\"",
			"this pogod was built without PHP: it serves the queue only")
		return
	}

	out, err := p.runPHP(ctx, "-r", about)
	begin := strings.LastIndex(out, `{"version":`) // warnings may come before it, and after it
	var v struct {
		Version    string
		Extensions []string
	}
	if err != nil || begin < 0 || json.NewDecoder(strings.NewReader(out[begin:])).Decode(&v) != nil {
		p.problem(check, "build pogod again with \"make build\", or fix php.ini: \"pogod php -v\" shows it",
			"the php command line does not run: %v %s", err, line(out))
		return
	}

	switch warning := line(out[:begin]); {
	case !slices.Contains(v.Extensions, "pogo"):
		p.problem(check, "build pogod again with \"make build\"",
			"%s on the command line is not the PHP of this build, or lacks its extension", v.Version)
	case warning != "":
		p.warn(check, "fix php.ini, or install the extension for this PHP",
			"%s says at its start: %s", v.Version, warning)
	default:
		p.ok(check, "%s with %s", v.Version, strings.Join(v.Extensions, " "))
	}
	if p.cfg.Node.Mode == config.ModeProduction && !slices.Contains(v.Extensions, "zend opcache") {
		p.warn(check, "install PHP's opcache", "it has no opcache: each request compiles the code again")
	}

	p.scripts(ctx)
}

// needsPHP reports whether a configuration asks the node to start PHP processes.
func needsPHP(c *config.Config) bool {
	processes := 0
	for _, w := range c.Workers {
		processes += w.Processes
	}
	for _, x := range c.Pools {
		processes += x.Processes
	}
	for _, s := range c.Schedules {
		if s.Script != "" || s.Worker != "" {
			processes += s.Processes
		}
	}
	return c.Web.Enabled || processes > 0
}

func (p *checker) runPHP(ctx context.Context, args ...string) (string, error) {
	bounded, cancel := context.WithTimeout(ctx, phpWithin)
	defer cancel()
	return p.PHP(bounded, args...)
}

// scripts compiles the scripts that run on this node, and looks for missing and unused ones.
func (p *checker) scripts(ctx context.Context) {
	lint := func(what, script string, processes int) {
		if info, err := os.Stat(script); processes <= 0 || err != nil || !info.Mode().IsRegular() {
			return // the check of the configuration reports a missing one
		}
		if out, err := p.runPHP(ctx, "-l", script); err != nil {
			p.problem(what, "fix the script",
				"%s: %s", script, line(strings.TrimPrefix(strings.TrimSpace(out), "PHP ")))
			return
		}
		p.ok(what, "%s can be compiled", script)
	}

	index := filepath.Join(p.cfg.Web.Root, p.cfg.Web.Index)
	if p.cfg.Web.Enabled {
		lint("[web] index", index, p.cfg.Web.Processes)
	}
	for _, w := range p.cfg.Workers {
		lint("worker "+w.Name, w.Script, w.Processes)
	}
	for _, x := range p.cfg.Pools {
		lint("pool "+x.Name, x.Script, x.Processes)
	}
	for _, s := range p.cfg.Schedules {
		lint("schedule "+s.Name, cmp.Or(s.Script, s.Worker), s.Processes)
	}

	if err := p.cfg.IdleScript(); err != nil {
		p.warn("configuration", "if the script runs elsewhere, set processes = 0 in that table", "%s", err)
	}
	if _, err := os.Stat(index); err != nil && p.cfg.Web.Enabled {
		p.warn("[web] index", "write it, or name another with [web] index",
			"there is no %s: paths that are not files have no page", index)
	}
}

// parent says whether PHP hosts are forked, and why not.
func (p *checker) parent(ctx context.Context) {
	const check = "PHP processes"
	program := link.HostProgram()
	if program == "" {
		return
	}

	ini := map[string]string{}
	if dir := p.cfg.PHP.ExtensionDir; dir != "" {
		ini["extension_dir"] = dir
	}
	maps.Copy(ini, p.cfg.PHP.Ini)

	switch word, err := askParent(ctx, program, ini); {
	case err != nil:
		p.problem(check, "do what it says, or fix the php.ini of PHP's embed SAPI", "PHP does not start: %v", err)
	case !p.cfg.PHP.Fork:
		p.ok(check, "each starts PHP by itself: [php] fork is false")
	case word != "ready":
		p.ok(check, "each starts PHP by itself: %s", strings.TrimPrefix(word, "plain "))
	default:
		p.ok(check, "forked from a parent, whose opcache and APCu they share")
	}
}

// askParent starts a parent (phpext/ext/parent.c) and returns its first message. The parent gets a
// pipe instead of its socket, so it exits after that message.
func askParent(ctx context.Context, program string, ini map[string]string) (string, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer func() { _ = r.Close() }()

	ctx, cancel := context.WithTimeout(ctx, phpWithin)
	defer cancel()
	cmd := exec.CommandContext(ctx, program)
	cmd.Env = append(os.Environ(), link.StartPHP("parent", ini)...)
	cmd.ExtraFiles, cmd.WaitDelay = []*os.File{w}, time.Second
	out, err := cmd.CombinedOutput()
	_ = w.Close()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return "", fmt.Errorf("%w: %s", err, line(string(out)))
	}

	word := make([]byte, 1024)
	n, err := r.Read(word) // not to the end: a process that an extension started may keep the pipe open
	return string(word[:n]), err
}
