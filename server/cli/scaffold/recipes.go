package scaffold

import (
	"path/filepath"
	"slices"

	"pogod/server/web/rules"
)

// recipe is how a well-known application is served. docs/recipes.md shows each, and a test holds them equal.
type recipe struct {
	kind    Kind
	marks   []string // files that its root has
	index   string
	scripts []string
	rules   []rules.Rule
	note    string // what the user has yet to set in the application
}

const forbidden = 403

var recipes = []recipe{
	{
		kind: WordPress, marks: []string{"wp-login.php", "wp-includes"},
		index: indexScript, scripts: []string{"wp-*.php", "xmlrpc.php", "wp-admin/"},
		rules: []rules.Rule{
			{Name: "private files", Deny: forbidden, Path: []string{
				"/wp-config*", "/wp-settings.php", "/wp-admin/includes/**", "/wp-includes/**/*.php",
				"/wp-content/{upgrade,upgrade-temp-backup}/**", "/**/*.{log,sql}",
			}},
			{Name: "uploads", Path: []string{"/wp-content/uploads/**"}, NoPHP: true},
		},
	},
	{
		kind: MediaWiki, marks: []string{"load.php", "includes/WebStart.php"},
		index: indexScript, scripts: []string{"*.php", "mw-config/"},
		rules: []rules.Rule{
			{Name: "private files", Deny: forbidden, Path: []string{
				"/LocalSettings*", "/autoload.php", "/composer.*",
				"/{cache,config,includes,languages,maintenance,tests,vendor}/**",
				"/images/{deleted,lockdir,temp}/**", "/skins/*/dev-scripts/**",
			}},
			{
				Name: "uploads", Path: []string{"/images/**"}, NoPHP: true,
				Headers: map[string]string{"X-Content-Type-Options": "nosniff"},
			},
		},
		note: `For addresses such as /wiki/Main_Page, set $wgScriptPath = ""; and $wgArticlePath = "/wiki/$1"; ` +
			"in LocalSettings.php.",
	},
	{
		kind: DokuWiki, marks: []string{"doku.php", "lib/exe"},
		index: "doku.php", scripts: []string{"*.php", "lib/exe/", "lib/plugins/*/popup.php"},
		rules: []rules.Rule{
			{Name: "private files", Deny: forbidden, Path: []string{
				"/{bin,conf,data,inc,vendor}/**", "/**/{README,VERSION,COPYING}", "/**/_ht*",
			}},
			{Path: []string{"/_media/**"}, Rewrite: "/lib/exe/fetch.php?media=$1"},
			{Path: []string{"/_detail/**"}, Rewrite: "/lib/exe/detail.php?media=$1"},
			{Path: []string{"/_export/*/**"}, Rewrite: "/doku.php?do=export_$1&id=$2"},
			{Path: []string{"/**"}, Rewrite: "/doku.php?id=$1", IfMissing: true},
		},
		note: "For addresses such as /wiki:syntax, set $conf['userewrite'] = 1; in local.php.",
	},
}

// knownSite returns the site of a well-known application in the directory or in a usual root, or nil.
func (p *Plan) knownSite() *site {
	for _, root := range slices.Concat(usualRoots, []string{"."}) {
		lacks := func(mark string) bool { return !p.Has(filepath.Join(root, mark)) }
		for _, r := range recipes {
			if !slices.ContainsFunc(r.marks, lacks) {
				return &site{root: root, source: root, recipe: r}
			}
		}
	}
	return nil
}
