package scaffold

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/cli/scaffold/pogo"
	"pogod/server/config"
)

// LookForPogo makes the plan for an application of Pogo, from its Caddyfile. It changes nothing. If named is "", it
// looks in the usual places. It returns nil if the directory has a pogod.toml, or no file has an option of Pogo.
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
	files, unread, err := p.caddyfiles(named)
	i := slices.IndexFunc(files, pogo.IsUsed)
	if i < 0 {
		return nil, err
	}

	c := pogo.Convert(files[i], dir)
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
	p.listScripts(c)
	p.create(config.DefaultFile, firstLine+c.String()+backupSchedule)
	p.Unconverted = p.keepClosed(slices.Delete(files, i, i+1), append(c.Open, unread...))
	p.tellOf(c)
	return p, nil
}

// listScripts lets the scripts in folders go on running, as they do under Caddy.
func (p *Plan) listScripts(c *pogo.Conversion) {
	web := c.Table("[web]")
	cfg, err := p.draft(c.String())
	if err != nil || !cfg.Web.Enabled || web.Has("scripts") || c.HasFoldersWithoutPHP { // Check reports an error
		return
	}

	root, _ := filepath.Rel(p.Dir, cfg.Web.Root) // both are absolute
	if scripts := p.scriptsOf(plainSite(root, root, cfg.Web.Index)); scripts != nil {
		web.Set("scripts", config.TOML(scripts), "")
	}
}

func (p *Plan) tellOf(c *pogo.Conversion) {
	if len(c.Differences) > 0 {
		p.note("These lines of the Caddyfile have no effect now, or another:\n  %s",
			strings.Join(printableLines(c.Differences), "\n  "))
	}
	if len(c.Variables) > 0 {
		p.note("The node needs these variables in its environment, and does not read .env: %s",
			strings.Join(printableLines(c.Variables), ", "))
	}
}

// printableLines also drops repeated lines, as of a file that two others import.
func printableLines(all []string) (lines []string) {
	for _, line := range all {
		line = printable("%s", line)
		if !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	return lines
}
