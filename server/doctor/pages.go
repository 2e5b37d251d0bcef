package doctor

import (
	"context"
	"slices"

	"pogod/server/web/audit"
)

// pages compares [web] with the files under its root.
func (p *checker) pages(ctx context.Context) {
	if !p.HasPHP {
		return
	}
	if !p.cfg.Web.Enabled {
		p.ok("pages", "this node serves none: [web] enabled is false")
		return
	}

	report := audit.Pages(ctx, &p.cfg.Web)
	for _, w := range slices.Concat(report.Scripts, report.Htaccess) {
		p.warn("pages", w.Advice, "%s", w.Text)
	}

	switch {
	case p.cfg.Web.RulesUnknown != nil:
		p.warn("pages", "give doctor the variables that the node has",
			".htaccess files were not compared with the rules: %v", p.cfg.Web.RulesUnknown)
	case report.Partial:
		p.ok("pages", "[web] root is large, so only a part of it was searched for .htaccess files")
	case report.Denying > 0 && len(report.Htaccess) == 0:
		p.ok("pages", "nothing is open that an .htaccess file denies")
	}
}
