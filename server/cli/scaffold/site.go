package scaffold

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const indexScript = "index.php"

// site is a document root, and how it is served.
type site struct {
	root   string
	source string // where the application's own pages are: root, or the folder that root links to
	recipe
}

// plainSite returns a site without a recipe.
func plainSite(root, source, index string) site {
	return site{root: root, source: source, recipe: recipe{index: index}}
}

// usualRoots are the names of document roots, the likeliest first.
var usualRoots = []string{"public", "web", "htdocs", "public_html", "www", "webroot", "html"}

// What is taken to be meant for visitors, in a directory that also has private files.
var (
	assetNames = []string{
		"assets", "css", "fonts", "images", "img", "js", "media", "public", "static", "robots.txt", "sitemap.xml",
		".well-known",
	}
	assetTypes = []string{".css", ".gif", ".html", ".ico", ".jpeg", ".jpg", ".png", ".svg", ".webp"}
)

// site finds the application's pages, or plans a first one.
func (p *Plan) site() site {
	for _, root := range usualRoots {
		switch hasIndex := p.Has(filepath.Join(root, indexScript)); {
		case hasIndex && p.Has(filepath.Join(root, "vendor/autoload.php")):
			return p.shield(root)
		case hasIndex:
			return plainSite(root, root, indexScript)
		case p.Kind == Symfony && p.Has(filepath.Join(root, "app.php")):
			return plainSite(root, root, "app.php")
		}
	}
	if p.Has(indexScript) {
		return p.shield(".")
	}

	// A site without an index script gets none: it would take the place of index.html, and answer every wrong path.
	for _, root := range usualRoots {
		entries, _ := os.ReadDir(filepath.Join(p.Dir, root)) // none if it is no directory
		if slices.ContainsFunc(entries, isPage) && !p.Has(filepath.Join(root, "vendor/autoload.php")) {
			return plainSite(root, root, indexScript)
		}
	}

	root := "public"
	if info, err := os.Stat(filepath.Join(p.Dir, root)); p.Has(root) &&
		(err != nil || !info.IsDir() || p.Has("public/vendor/autoload.php")) {
		root = ownRoot
	}
	p.create(filepath.Join(root, indexScript), firstPage)
	return plainSite(root, root, indexScript)
}

func isPage(e os.DirEntry) bool {
	return slices.Contains([]string{".php", ".html"}, filepath.Ext(e.Name()))
}

func isAsset(name string) bool {
	return slices.Contains(assetNames, name) || slices.Contains(assetTypes, strings.ToLower(filepath.Ext(name)))
}

// ownRoot is the name of a new document root where the application uses "public" for something else.
const ownRoot = "pogod-public"

// shield plans a document root for pages that lie in dir beside private files. It has a script that
// runs their index.php, and links to what is clearly public.
func (p *Plan) shield(dir string) site {
	root := filepath.Join(dir, "public")
	if p.Has(root) {
		root = filepath.Join(dir, ownRoot)
	}
	p.create(filepath.Join(root, indexScript), frontPage)

	entries, _ := os.ReadDir(filepath.Join(p.Dir, dir)) // without links, the note still says what to do
	for _, e := range entries {
		name, link := e.Name(), filepath.Join(root, e.Name())
		if isAsset(name) && !p.Has(link) {
			p.Changes = append(p.Changes, Change{Path: link, Link: "../" + name})
		}
	}

	p.Notes = append(p.Notes, fmt.Sprintf("%s lies beside private files, so only %s/ is served. "+
		"Link each other page or directory that visitors need: ln -s ../about.php %[2]s/",
		filepath.Join(dir, indexScript), root))
	return plainSite(root, dir, indexScript)
}
