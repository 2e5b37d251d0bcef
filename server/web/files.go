package web

import (
	"errors"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// encodings are the siblings that hold a file compressed, the smaller one first.
var encodings = []struct{ name, suffix string }{{"br", ".br"}, {"gzip", ".gz"}}

// siblingSlack is how much older than its file a sibling may be. Tools round times, and copy files in any order. One
// that is older still has an earlier content.
const siblingSlack = 2 * time.Second

// leftBehind are the endings of backup files of editors, patches and people. Such a file often holds source
// code, whatever else its name says; .inc always does.
var leftBehind = []string{
	".bak", ".backup", ".orig", ".rej", ".save", ".sav", ".old", ".swp", ".swo", ".tmp", ".dist", ".inc", "~",
}

// published are the only extensions that are served if a name contains ".php.". Any other may be a script's copy.
var published = strings.Fields(".txt .html .css .js .mjs .map .json .svg .png .jpg .jpeg .gif .webp .pdf")

// isSource reports whether PHP, here or behind another server, would run a file of that name, or whether
// it may be a compressed or backup copy of one.
func isSource(name string) bool {
	name = strings.ToLower(name)
	ext := path.Ext(name)
	for ext == ".br" || ext == ".gz" || ext == ".zst" || isNumber(ext) { // index.php.1, index.php.20260101
		name = strings.TrimSuffix(name, ext)
		ext = path.Ext(name)
	}
	switch {
	case strings.HasPrefix(ext, ".php"), ext == ".phtml", ext == ".phar", ext == ".pht":
		return true
	case strings.Contains(path.Base(name), ".php."):
		return !slices.Contains(published, ext)
	}
	return slices.ContainsFunc(leftBehind, func(end string) bool { return strings.HasSuffix(name, end) })
}

func isNumber(ext string) bool { return len(ext) > 1 && strings.Trim(ext[1:], "0123456789") == "" }

// shown reports whether name is a regular file, or a symlink to one. name itself must not be a
// dotfile or a source. Symlinks may lead anywhere except to those, or to one of pogod's own files. For example,
// deployments keep Laravel's storage outside the release.
func (h *Handler) shown(name string) bool { return h.shownInfo(name) != nil }

// shownInfo describes the file, or returns nil if shown is false.
func (h *Handler) shownInfo(name string) fs.FileInfo {
	full := h.path(name)
	fi, err := os.Lstat(full)
	if err == nil && fi.Mode()&fs.ModeSymlink != 0 {
		if full, err = filepath.EvalSymlinks(full); err != nil {
			return nil
		}
		if base := filepath.Base(full); strings.HasPrefix(base, ".") || isSource(base) {
			return nil
		}
		fi, err = os.Lstat(full)
	}
	if err != nil || !fi.Mode().IsRegular() || h.isOwn(name, fi) {
		return nil
	}
	return fi
}

func (h *Handler) path(name string) string { return filepath.Join(h.root, filepath.FromSlash(name)) }

const fileText = "this is a file"

func reads(method string) bool { return method == http.MethodGet || method == http.MethodHead }

// file answers with the file name, for which shown is true.
func (h *Handler) file(w http.ResponseWriter, r *http.Request, name string) {
	if !reads(r.Method) {
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "405 "+fileText, http.StatusMethodNotAllowed)
		return
	}

	f, fi, err := h.open(name)
	if err != nil {
		failFile(w, err)
		return
	}
	defer func() { _ = f.Close() }()

	header := w.Header()
	if strings.HasPrefix(name, builtFiles) {
		header.Set("Cache-Control", h.cachingOfBuilt(name))
	}
	r = withByteRanges(r)
	encoding, suffix, negotiated := h.encoding(r, name, fi.ModTime())
	if negotiated {
		header.Add("Vary", "Accept-Encoding")
	}
	if encoding != "" {
		if c, ci, err := h.open(name + suffix); err == nil { // else it is served as it is
			defer func() { _ = c.Close() }()
			header.Set("Content-Encoding", encoding)
			// ServeContent omits the length for encoded content. Without a range or conditions that
			// may fail, it answers with the whole file, or with 304, from which it removes the
			// length.
			header.Set("Content-Length", strconv.FormatInt(ci.Size(), 10))
			f, fi = c, ci
		} else {
			encoding = ""
		}
	}
	serveFile(w, r, name, f, fi, encoding)
}

// failFile answers a request for a file that could not be opened.
func failFile(w http.ResponseWriter, err error) {
	code := http.StatusInternalServerError
	if errors.Is(err, fs.ErrNotExist) {
		code = http.StatusNotFound
	} else if errors.Is(err, fs.ErrPermission) {
		code = http.StatusForbidden
	}
	http.Error(w, http.StatusText(code), code)
}

// serveFile answers with an open file, or with what the ranges and conditions of r ask for. r is a result of
// withByteRanges.
func serveFile(w http.ResponseWriter, r *http.Request, name string, f *os.File, fi fs.FileInfo, encoding string) {
	if w.Header().Get("Content-Type") == "" {
		w.Header().Set("Content-Type", contentType(name))
	}
	changed := fi.ModTime()
	if changed.Unix() <= 1 { // the build erased the time, so it means nothing
		changed = time.Time{}
	} else {
		w.Header().Set("Etag", etag(fi, encoding))
	}
	http.ServeContent(w, r, name, changed, f)
}

// withByteRanges returns r with its Range as ServeContent knows it. A range of another unit must be ignored.
func withByteRanges(r *http.Request) *http.Request {
	unit, ranges, found := strings.Cut(r.Header.Get("Range"), "=")
	if !found || unit == "bytes" {
		return r
	}

	r = r.Clone(r.Context())
	r.Header.Del("Range")
	if strings.EqualFold(unit, "bytes") {
		r.Header.Set("Range", "bytes="+ranges)
	}
	return r
}

// open opens a regular file.
func (h *Handler) open(name string) (*os.File, fs.FileInfo, error) {
	return onlyRegular(os.Open(h.path(name)))
}

// onlyRegular takes the results of opening a file, and fails with fs.ErrNotExist unless it is a regular one.
func onlyRegular(f *os.File, err error) (*os.File, fs.FileInfo, error) {
	if err != nil {
		return nil, nil, err
	}
	fi, err := f.Stat()
	if err == nil && !fi.Mode().IsRegular() {
		err = fs.ErrNotExist
	}
	if err != nil {
		_ = f.Close()
		return nil, nil, err
	}
	return f, fi, nil
}

// etag is different for each content of a file, and for each of its encodings.
func etag(fi fs.FileInfo, encoding string) string {
	if encoding != "" {
		encoding = "-" + encoding
	}
	return fmt.Sprintf(`"%x-%x%s"`, fi.ModTime().UnixNano(), fi.Size(), encoding)
}

// contentType is the type of a file. As in nginx, its content does not count, or an upload could become a page.
func contentType(name string) string {
	if t := mime.TypeByExtension(path.Ext(name)); t != "" {
		return t
	}
	return "application/octet-stream"
}

// encoding chooses a compressed sibling of the file for the client, or "". negotiated reports
// whether there is a choice, which caches must know. A request with a range, If-Match or
// If-Unmodified-Since gets the file itself.
func (h *Handler) encoding(r *http.Request, name string, changed time.Time) (encoding, suffix string, negotiated bool) {
	plain := r.Header.Get("Range") != "" || r.Header.Get("If-Match") != "" || r.Header.Get("If-Unmodified-Since") != ""
	best := 0.0
	for _, e := range encodings {
		sibling := h.shownInfo(name + e.suffix)
		if sibling == nil || changed.Sub(sibling.ModTime()) > siblingSlack ||
			(h.Rules != nil && h.Rules.LeadsToGuarded(name, e.suffix, ruled{h})) {
			continue
		}
		negotiated = true
		if q := quality(r.Header.Values("Accept-Encoding"), e.name); !plain && q > best {
			encoding, suffix, best = e.name, e.suffix, q
		}
	}
	return encoding, suffix, negotiated
}

// quality is how much a client wants an encoding, 0 to 1, by its Accept-Encoding. An encoding that
// it does not name gets 0, unless it names "*".
func quality(accepts []string, encoding string) (q float64) {
	for _, part := range strings.Split(strings.Join(accepts, ","), ",") {
		name, params, _ := strings.Cut(part, ";")
		name = strings.ToLower(strings.TrimSpace(name))
		if name == "x-gzip" {
			name = "gzip"
		}
		if name != encoding && name != "*" {
			continue
		}

		now := 1.0
		if key, value, ok := strings.Cut(params, "="); ok && strings.EqualFold(strings.TrimSpace(key), "q") {
			now, _ = strconv.ParseFloat(strings.TrimSpace(value), 64) // 0 if it is not a number
			if !(now > 0 && now <= 1) {
				now = 0
			}
		}
		if name == encoding {
			return now // overrides "*", in any order
		}
		q = now
	}
	return q
}
