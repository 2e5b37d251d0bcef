package web

import (
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path"
	"strings"
	"sync/atomic"
	"time"

	"pogod/server/web/htaccess"
	"pogod/server/web/rules"
)

// Runner runs a PHP script for a request.
type Runner interface {
	// Run answers r with the script, a path under the root that begins with a slash. The script
	// exists, unless it is the index script of NewWorker. pathInfo is what followed it in the
	// request's path, or "". r is the client's request, so its path is not the script's.
	Run(w http.ResponseWriter, r *http.Request, script, pathInfo string)
}

// Handler serves an application's public root.
type Handler struct {
	// Set these before the first request.
	IndexHTML   bool // a directory without an index script names its index.html
	Development bool // built files may change under the same name
	// Scripts are patterns of those that may run beside the index, relative to the root. One that ends with a slash
	// covers all below a folder. nil allows all.
	Scripts []string
	Rules   *rules.Set // nil: none

	htaccess *htaccess.Site
	storage  storage
	ownPaths []string
	lastOwn  atomic.Pointer[ownFiles] // spares most requests the work of findOwn
	root     string
	index    string
	worker   bool
	php      Runner
	log      *slog.Logger
	seen     atomic.Bool  // the index script was found once, and is not checked again
	warned   atomic.Int64 // when its absence was logged last, in nanoseconds of Unix time

	warnedOfUsers atomic.Int64 // likewise, for an htpasswd or .htaccess file that cannot be used
	unlisted      unlisted
}

// missingEvery is how often it is logged that a file which requests need is missing.
const missingEvery = time.Minute

// New makes a handler for root, an absolute path. index is the script, relative to root, that
// answers every path that is not a file.
func New(root, index string, php Runner, log *slog.Logger) *Handler {
	return &Handler{
		root: root, htaccess: htaccess.NewSite(root), storage: findStorage(root), index: path.Clean("/" + index),
		php: php, log: log,
	}
}

// NewWorker makes a handler for worker mode: php answers every path that is not a file, as if it
// were index. Neither root nor index need exist.
func NewWorker(root, index string, php Runner) *Handler {
	h := New(root, index, php, nil)
	h.worker = true
	return h
}

// ServeHTTP serves the file or runs the script that the path names. Otherwise it runs the index
// script, or answers 404 if there is none. A directory with an index.php names that script. A path
// with a part that begins with a dot names nothing, except for /.well-known/. The source of a
// script is never served.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if status, text := refusal(r); status != 0 {
		http.Error(w, text, status)
		return
	}

	ruled{h}.serve(w, r)
}

// target returns what answers for a path.
func (h *Handler) target(p, method string) rules.Target {
	k, name, info := h.find(p, method)
	switch {
	case k != rules.Nothing:
		index := k == rules.Script && (name == h.index || strings.HasSuffix(name, "/index.php"))
		return rules.Target{Kind: k, Name: name, PathInfo: info, Index: index}
	case h.isScript(h.index):
		return rules.Target{Kind: rules.Script, Name: h.index, Index: true, Missing: p != "/"}
	}
	return rules.Target{Missing: true}
}

func (h *Handler) answer(w http.ResponseWriter, r *http.Request, t rules.Target) {
	switch t.Kind {
	case rules.File:
		h.file(w, r, t.Name)
	case rules.Script:
		h.php.Run(w, r, t.Name, t.PathInfo)
	case rules.Directory:
		http.Redirect(w, r, prefixed(r, withSlash(t.Name, r.URL.RawQuery)), http.StatusMovedPermanently)
	default:
		if isDue(&h.warned) {
			h.log.Error("paths that are not files are answered with 404: there is no index script; "+
				"write it, or name another in [web] root and index", "index", h.path(h.index))
		}
		http.Error(w, "404 "+nothingText, http.StatusNotFound)
	}
}

const nothingText = "this path is not a file, and the application has no index script"

// withSlash returns the address of a directory.
func withSlash(dir, query string) string {
	return (&url.URL{Path: dir + "/", RawQuery: query}).String()
}

// isDue reports whether a warning is to be logged again, and notes the time if so.
func isDue(warned *atomic.Int64) bool {
	now, last := time.Now().UnixNano(), warned.Load()
	return now-last >= int64(missingEvery) && warned.CompareAndSwap(last, now)
}

// find resolves a request's path to a file or a script under the root, and what
// follows the script. As in nginx, ".", ".." and doubled slashes are resolved in both.
func (h *Handler) find(p, method string) (k rules.Kind, name, info string) {
	name = path.Clean("/" + p)
	slash := strings.HasSuffix(p, "/") || strings.HasSuffix(p, "/.") || strings.HasSuffix(p, "/..")
	end := 0
	for part := range strings.SplitSeq(name[1:], "/") { // from the left: /app.php/img/a.png goes to app.php
		end += len("/") + len(part)
		if strings.HasPrefix(part, ".") && rules.IsHidden(name[:end]) {
			return rules.Nothing, "", ""
		}
		if strings.HasSuffix(part, ".php") {
			script := name[:end]
			if h.isScript(script) {
				if info = name[end:]; slash {
					info += "/"
				}
				return rules.Script, script, info
			}
			if _, err := os.Stat(h.path(script)); err != nil { // nothing below it exists either
				return rules.Nothing, "", ""
			}
		}
	}

	if !slash && !isSource(name) && h.shown(name) {
		return rules.File, name, ""
	}

	k, index := h.indexOf(name, method)
	if k != rules.Nothing && !slash && name != "/" {
		return rules.Directory, name, ""
	}
	return k, index, ""
}

// indexOf returns the script or the file that answers for a directory, if that is not the application's index script.
func (h *Handler) indexOf(dir, method string) (k rules.Kind, name string) {
	if dir == "/" && h.isScript(h.index) {
		return rules.Nothing, ""
	}
	script, page := path.Join(dir, "index.php"), path.Join(dir, "index.html")
	if dir != "/" && !h.worker && h.isScript(script) {
		return rules.Script, script
	}

	// A file can only be read, so other methods are for the application. An index.php comes first also where
	// it is not run.
	if h.IndexHTML && reads(method) && h.shown(page) && !h.regular(script) {
		return rules.File, page
	}
	return rules.Nothing, ""
}

// isScript reports whether name is run when a path names it.
func (h *Handler) isScript(name string) bool {
	switch {
	case name != h.index:
		return !h.worker && h.regular(name) && h.mayRun(name)
	case h.worker || h.seen.Load():
		return true
	}
	h.seen.Store(h.regular(name))
	return h.seen.Load()
}

// regular reports whether name is a regular file, or leads to one by symbolic links.
func (h *Handler) regular(name string) bool {
	fi, err := os.Stat(h.path(name))
	return err == nil && fi.Mode().IsRegular()
}
