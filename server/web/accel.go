package web

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
)

// AccelRedirect is the header by which a script names a file to send instead of its own answer.
const AccelRedirect = "X-Accel-Redirect"

// sendfile is the like header of Apache's module. Only a proxy can follow it.
const sendfile = "X-Sendfile"

// keptHeaders are the headers of a script that are sent with its file, as by nginx.
var keptHeaders = []string{"Content-Type", "Content-Disposition", "Cache-Control", "Expires", "Set-Cookie"}

// Accel sends the files that scripts name with AccelRedirect.
type Accel struct {
	OwnFiles []string // as in link.WebSpec; set it before the first request

	dirs     map[string]string
	prefixes []string // of dirs, the longest first
	log      *slog.Logger
	warned   atomic.Int64 // when a file that nobody can send was logged last
}

// NewAccel sends files from dirs, which has absolute paths by prefixes that begin and end with a slash.
func NewAccel(dirs map[string]string, log *slog.Logger) *Accel {
	prefixes := slices.Sorted(maps.Keys(dirs))
	slices.Reverse(prefixes) // a prefix sorts before all that begin with it
	return &Accel{dirs: dirs, prefixes: prefixes, log: log}
}

// HasDirs reports whether there is a directory to send files from.
func (a *Accel) HasDirs() bool { return len(a.dirs) > 0 }

// Takes reports whether Send answers in place of a script. A file that pogod cannot send is left to a trusted proxy.
func (a *Accel) Takes(r *http.Request, script http.Header) bool {
	return a.canSend(script) || first(script[AccelRedirect])+first(script[sendfile]) != "" && !isProxied(r)
}

func (a *Accel) canSend(script http.Header) bool {
	return a.HasDirs() && first(script[AccelRedirect]) != ""
}

// Offer sets the request headers from which Symfony's BinaryFileResponse learns the directories. They replace
// those of the client.
func (a *Accel) Offer(h http.Header) {
	pairs := make([]string, len(a.prefixes))
	for i, prefix := range a.prefixes {
		dir := a.dirs[prefix]
		if target, err := filepath.EvalSymlinks(dir); err == nil { // Symfony compares it with a file's real path
			dir = target
		}
		pairs[i] = quoted(strings.TrimSuffix(dir, "/")+"/") + "=" + quoted(prefix)
	}
	h.Set("X-Sendfile-Type", AccelRedirect)
	h.Set("X-Accel-Mapping", strings.Join(pairs, ","))
}

// quoted puts a path in quotes if a list in a header needs that.
func quoted(s string) string {
	if !strings.ContainsAny(s, `,=" \`) {
		return s
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(s) + `"`
}

// Send answers r with the file that the header of a script's answer names, or with an error. The script's
// status does not count.
func (a *Accel) Send(w http.ResponseWriter, r *http.Request, script http.Header) {
	if !a.canSend(script) {
		a.fail(w, r, script)
		return
	}

	target := script.Get(AccelRedirect)
	f, fi, err := a.open(target)
	if err != nil {
		a.log.Warn("the file that a page named in X-Accel-Redirect was not sent", "file", target, "error", err)
		w.Header()["Set-Cookie"] = script["Set-Cookie"]
		if !errors.Is(err, fs.ErrPermission) && !errors.Is(err, syscall.EMFILE) && !errors.Is(err, syscall.EIO) {
			err = fs.ErrNotExist
		}
		failFile(w, err)
		return
	}
	defer func() { _ = f.Close() }()

	for _, name := range keptHeaders {
		if script.Get(name) != "" {
			w.Header()[name] = script[name]
		}
	}
	if r.Method != http.MethodHead {
		r = r.WithContext(r.Context()) // a copy
		r.Method = http.MethodGet      // a form may be answered with a file
	}
	serveFile(w, withByteRanges(r), fi.Name(), f, fi, "")
}

// fail answers for a script whose file nobody would send. Its own answer would look like an empty file.
func (a *Accel) fail(w http.ResponseWriter, r *http.Request, script http.Header) {
	if isDue(&a.warned) {
		a.log.Error("a download was answered with 500, because nobody sends its file: name the file in "+AccelRedirect+
			" and its directory in [web] accel_redirect, or list the proxy that sends it in [web] trusted_proxies",
			"path", r.URL.Path, "file", cmp.Or(script.Get(AccelRedirect), script.Get(sendfile)))
	}
	w.Header()["Set-Cookie"] = script["Set-Cookie"]
	http.Error(w, "500 the file cannot be sent; the server's log says why", http.StatusInternalServerError)
}

// open opens the regular file that the path of a URL names. Links are followed only within its directory.
func (a *Accel) open(target string) (*os.File, fs.FileInfo, error) {
	name, _, _ := strings.Cut(target, "?")
	if decoded, err := url.PathUnescape(name); err == nil { // otherwise the % is a part of the name
		name = decoded
	}
	if slices.Contains(strings.Split(name, "/"), "..") {
		return nil, nil, errors.New(`its path has ".."`)
	}

	i := slices.IndexFunc(a.prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
	if i < 0 {
		return nil, nil, fmt.Errorf("its path begins with none of %q, the prefixes in [web] accel_redirect", a.prefixes)
	}
	dir, err := os.OpenRoot(a.dirs[a.prefixes[i]])
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = dir.Close() }()

	// Without O_NONBLOCK, a named pipe would wait for its writer.
	name = "./" + name[len(a.prefixes[i]):]
	f, fi, err := onlyRegular(dir.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0))
	if err == nil && findOwn(a.OwnFiles, "").has(withoutLinks(filepath.Join(dir.Name(), name)), fi) {
		_ = f.Close() // nothing was read
		return nil, nil, errors.New("it is one of pogod's own files")
	}
	return f, fi, err
}
