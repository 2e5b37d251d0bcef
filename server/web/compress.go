package web

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"
)

// Sizes of an answer before compression, in bytes.
const (
	// leastCompressed is the smallest answer that is compressed. A smaller one fits into one packet anyway.
	leastCompressed = 1 << 10
	// mostAtOnce is the largest answer that is compressed in one go. Its encoder is free again before the
	// client reads anything.
	mostAtOnce = 128 << 10
)

// Admit is asked before an answer keeps an encoder for as long as its client reads. If ok is false, the answer
// is not compressed. Otherwise release is called when the encoder is free again.
type Admit func(r *http.Request) (release func(), ok bool)

// Compress compresses the answers of next with zstd or gzip, if the client accepts that and the answer gains by it.
// A flush sends all that was written. next cannot hijack a connection.
func Compress(next http.Handler, admit Admit) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := &compressor{ResponseWriter: w, request: r, admit: admit, length: -1}
		defer c.free() // also after a panic, which must leave the answer without its end
		next.ServeHTTP(c, r)

		if c.stage == streaming && c.length >= 0 {
			panic(http.ErrAbortHandler) // it is shorter than announced, and the client has no length to notice that by
		}
		_ = c.finish() // the client has gone
	})
}

// stage is how far a compressor is with its answer.
type stage int

const (
	headless  stage = iota // the handler has not written the head
	plain                  // the answer is passed on as it is
	holding                // the head and the body wait, until it is known how to send them
	streaming              // the body goes through an encoder
	finished               // all of the compressed body was sent
)

// compressor is the http.ResponseWriter of an answer that may be compressed.
type compressor struct {
	http.ResponseWriter
	request *http.Request
	admit   Admit

	stage   stage
	status  int
	coding  *coding
	length  int64 // as the handler has announced it; -1: it has not
	written int64 // by the handler

	held    *bytes.Buffer // while holding
	encoder encoder       // while streaming
	release func()        // of admit, while streaming
}

// Unwrap is for http.ResponseController.
func (c *compressor) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// WriteHeader implements http.ResponseWriter.
func (c *compressor) WriteHeader(status int) {
	if c.stage != headless {
		return
	}
	if status < http.StatusOK && status != http.StatusSwitchingProtocols {
		c.ResponseWriter.WriteHeader(status)
		return
	}

	c.status = status
	if c.coding = c.negotiate(); c.coding == nil {
		c.stage = plain
		c.ResponseWriter.WriteHeader(status)
		return
	}
	c.stage, c.held = holding, newBuffer()
}

// negotiate chooses the coding of the answer, or nil. It tells caches if another client may get another one.
func (c *compressor) negotiate() *coding {
	h, r := c.Header(), c.request
	if c.status == http.StatusNotModified { // it has no type, and its headers replace those in a cache
		vary(h)
		if tag := h.Get("Etag"); tag != "" && strings.Contains(r.Header.Get("If-None-Match"), "W/"+tag) {
			weaken(h)
		}
		return nil
	}

	if !compressible(c.status, h) {
		return nil
	}
	vary(h) // also if it is tiny: whether the length of a flushed page is known here is a matter of timing

	accepts := r.Header["Accept-Encoding"]
	if len(accepts) == 0 {
		return nil
	}
	if n, err := strconv.ParseUint(first(h["Content-Length"]), 10, 63); err == nil {
		c.length = int64(n)
	}
	tiny := c.length >= 0 && c.length < leastCompressed
	partial := c.status == http.StatusPartialContent || h["Content-Range"] != nil
	if tiny || partial || httpguts.HeaderValuesContainsToken(r.Header["Cache-Control"], "no-transform") {
		return nil
	}

	chosen := preferred(accepts)
	if chosen != nil && r.Method == http.MethodHead {
		h["Content-Length"] = nil // that of GET is not known, and net/http adds none either
		return nil
	}
	return chosen
}

// Write implements io.Writer.
func (c *compressor) Write(p []byte) (n int, err error) {
	c.WriteHeader(http.StatusOK)
	if c.stage == holding && c.held.Len()+len(p) > mostAtOnce {
		if err := c.stream(); err != nil {
			return 0, err
		}
	}

	switch {
	case c.stage == plain:
		return c.ResponseWriter.Write(p)
	case len(p) == 0:
		return 0, nil
	case c.length >= 0 && c.written+int64(len(p)) > c.length:
		return 0, http.ErrContentLength
	case c.stage == holding:
		n, err = c.held.Write(p)
	default:
		n, err = c.encoder.Write(p)
	}

	// A script may announce a length to let its client go, and then continue for long.
	if c.written += int64(n); err == nil && c.written == c.length {
		err = c.finish()
	}
	return n, err
}

// ReadFrom keeps sendfile for the files that are not compressed.
func (c *compressor) ReadFrom(r io.Reader) (int64, error) {
	if c.WriteHeader(http.StatusOK); c.stage != plain {
		return io.Copy(struct{ io.Writer }{c}, r)
	}
	return io.Copy(c.ResponseWriter, r)
}

// FlushError is for http.ResponseController.
func (c *compressor) FlushError() error {
	if c.WriteHeader(http.StatusOK); c.stage == holding {
		if err := c.stream(); err != nil {
			return err
		}
	}
	if c.stage == streaming {
		if err := c.encoder.Flush(); err != nil {
			return err
		}
	}
	return http.NewResponseController(c.ResponseWriter).Flush()
}

// stream begins to send an answer whose end has not come.
func (c *compressor) stream() error {
	var release func()
	ok := c.length < 0 || c.request.ProtoAtLeast(1, 1) // without chunks, only the length shows that an answer was cut
	if ok {
		release, ok = c.admit(c.request)
	}
	if !ok {
		c.stage = plain
		return c.sendHeld(c.ResponseWriter)
	}

	c.stage, c.release, c.encoder = streaming, release, c.coding.open(c.ResponseWriter)
	c.relabel()
	return c.sendHeld(c.encoder)
}

// finish sends the rest of the answer.
func (c *compressor) finish() error {
	defer c.free()
	switch {
	case c.stage == streaming:
		c.stage = finished
		return c.encoder.Close()
	case c.stage != holding:
		return nil
	case c.written < leastCompressed || c.written < c.length: // a client notices by the length what is missing
		c.stage = plain
		return c.sendHeld(c.ResponseWriter)
	}

	packed := c.coding.pack(c.held.Bytes())
	freeBuffer(c.held)
	c.stage, c.held = finished, packed
	c.relabel()
	c.Header().Set("Content-Length", strconv.Itoa(packed.Len()))
	return c.sendHeld(c.ResponseWriter)
}

// sendHeld writes the head, and then what is held.
func (c *compressor) sendHeld(to io.Writer) error {
	c.ResponseWriter.WriteHeader(c.status)
	_, err := c.held.WriteTo(to)
	freeBuffer(c.held)
	c.held = nil
	return err
}

// relabel makes the head describe the compressed body.
func (c *compressor) relabel() {
	h := c.Header()
	h.Set("Content-Encoding", c.coding.name)
	h.Del("Content-Length")
	h.Del("Accept-Ranges")
	weaken(h)
}

// free gives the encoder back.
func (c *compressor) free() {
	if c.encoder != nil {
		c.coding.free(c.encoder)
		c.release()
		c.encoder = nil
	}
}

// weaken marks an ETag as one that does not stand for exact bytes.
func weaken(h http.Header) {
	if tag := h.Get("Etag"); tag != "" && !strings.HasPrefix(tag, "W/") {
		h.Set("Etag", "W/"+tag)
	}
}

// onlyByEncoding is shared by all answers, and never written to.
var onlyByEncoding = []string{"Accept-Encoding"}

// vary tells caches that the answer depends on Accept-Encoding.
func vary(h http.Header) {
	if said := h["Vary"]; said == nil {
		h["Vary"] = onlyByEncoding
	} else if !httpguts.HeaderValuesContainsToken(said, "Accept-Encoding") &&
		!httpguts.HeaderValuesContainsToken(said, "*") {
		h["Vary"] = append(slices.Clip(said), "Accept-Encoding")
	}
}
