package scaffold

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"pogod/internal/lists"
	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/cli/scaffold/pogo"
	"pogod/server/config"
)

// usualCaddyfiles are the places of a Caddyfile, the likeliest first.
var usualCaddyfiles = []string{"Caddyfile", "frankenphp/Caddyfile", "docker/Caddyfile"}

// LookForPogo makes the plan for an application of Pogo, from its Caddyfile. It changes nothing. If named is "", it
// looks in the usual places, and returns nil if the directory has a pogod.toml, or no such file.
func LookForPogo(dir, named string, listen Listen) (*Plan, error) {
	p, err := newPlan(dir)
	if err != nil {
		return nil, err
	}

	if p.Has(config.DefaultFile) {
		if named != "" {
			return nil, errors.New("there is a pogod.toml already, and init replaces no file: rename it first")
		}
		return nil, nil
	}
	file, err := p.caddyfile(named)
	if file == nil {
		return nil, err
	}

	c := pogo.Convert(file, dir)
	if web := c.Table("[web]"); listen.Web != "" && !web.Has("listen") && !web.Has("enabled") {
		web.Set("listen", config.TOML(listen.Web), portWasTaken)
	}
	if listen.Websocket != "" && c.HasHub {
		c.Table("[websocket]").Set("listen", config.TOML(listen.Websocket), portWasTaken)
	}
	if listen.Admin != "" {
		c.Table("[admin]").Set("listen", config.TOML(listen.Admin), portWasTaken)
	}

	p.Kind = Pogo
	p.create(config.DefaultFile, firstLine+c.String()+backupSchedule)
	p.tellOf(c)
	return p, nil
}

// caddyfile returns nil if there is none with Pogo's options.
func (p *Plan) caddyfile(named string) ([]caddyfile.Directive, error) {
	if named != "" {
		file, err := caddyfile.Read(p.Dir, named)
		if err == nil && !pogo.IsUsed(file) {
			return nil, fmt.Errorf("%s has no option of Pogo: run init without --caddyfile", named)
		}
		return file, err
	}

	for _, path := range usualCaddyfiles {
		file, err := caddyfile.Read(p.Dir, filepath.Join(p.Dir, path))
		switch {
		case err == nil && pogo.IsUsed(file):
			return file, nil
		case err != nil && p.isPlainFile(path) && strings.Contains(p.read(path), "pogo"): // any other is not our matter
			return nil, fmt.Errorf("nothing was written: %w", err)
		}
	}
	return nil, nil
}

func (p *Plan) tellOf(c *pogo.Conversion) {
	lines := func(all []string) []string {
		return lists.Map(all, func(line string) string { return printable("%s", line) })
	}

	p.Unconverted = lines(c.Open)
	if len(c.Differences) > 0 {
		p.note("These lines of the Caddyfile have no effect now, or another:\n  %s", strings.Join(lines(c.Differences), "\n  "))
	}
	if len(c.Variables) > 0 {
		p.note("The node needs these variables in its environment, and does not read .env: %s",
			strings.Join(lines(c.Variables), ", "))
	}
}

func (p *Plan) isPlainFile(path string) bool {
	info, err := os.Stat(filepath.Join(p.Dir, path))
	return err == nil && info.Mode().IsRegular()
}
