package web

import (
	"io/fs"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	"pogod/server/web/rules"
)

// Questions about a root that are asked without a request.

// Exposed says what a stranger gets who asks for a file by its own name: File, Script or Nothing. The file need not
// exist yet. Only set is asked, and not the rules of h.
func Exposed(h *Handler, set *rules.Set, host, method, name string) rules.Kind {
	stranger := &rules.Request{Host: host, Method: method, URL: &url.URL{Path: name}}
	stranger.Login = func(*rules.Users) error { return rules.ErrLogin }

	var site rules.Site = ruled{h}
	if _, err := os.Lstat(h.path(name)); err != nil {
		site = unwritten{h, h.nearestFolder(name)}
	}
	d := set.Decide(stranger, site)
	if d.Status != 0 || d.Target.Missing || d.Target.Name != name || d.Target.Kind == rules.Directory {
		return rules.Nothing
	}
	return d.Target.Kind
}

// nearestFolder returns the longest beginning of a name that exists.
func (h *Handler) nearestFolder(name string) string {
	for name != "/" {
		name = path.Dir(name)
		if _, err := os.Stat(h.path(name)); err == nil {
			break
		}
	}
	return name
}

// unwritten is the rules.Site in which a file has been written somewhere below folder.
type unwritten struct {
	*Handler
	folder string
}

// Find implements rules.Site.
func (u unwritten) Find(name, _ string) rules.Target {
	switch {
	case rules.IsHidden(name), u.regular(u.folder):
	case strings.HasSuffix(name, ".php") && !u.worker && u.lists(name) && !u.storage.holds(u.folder):
		return rules.Target{Kind: rules.Script, Name: name}
	case !isSource(name):
		return rules.Target{Kind: rules.File, Name: name}
	}
	return rules.Target{Missing: true}
}

// Links implements rules.Site.
func (u unwritten) Links(name string, folders []string) (names []string) {
	for _, other := range otherNames(u.storage.root, u.folder, folders) {
		names = append(names, path.Join(other, strings.TrimPrefix(name, u.folder)))
	}
	return names
}

// NamesNothing reports whether an entry of Handler.Scripts matches no script or folder under root.
func NamesNothing(root, entry string) bool {
	pattern := path.Clean("./" + entry)
	matches, _ := fs.Glob(os.DirFS(root), pattern) // the configuration has checked it
	return !slices.ContainsFunc(matches, func(name string) bool {
		info, err := os.Stat(path.Join(root, name))
		if err != nil || strings.HasSuffix(entry, "/") {
			return err == nil && info.IsDir()
		}
		return info.Mode().IsRegular() && strings.HasSuffix(name, ".php")
	})
}
