package web

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"golang.org/x/net/http/httpguts"
)

// encoder compresses one answer at a time. It takes about a megabyte, and starts no goroutine.
type encoder interface {
	io.WriteCloser
	Flush() error
	Reset(to io.Writer)
}

// coding is a value of Content-Encoding, with its idle encoders.
type coding struct {
	name string
	idle sync.Pool
}

// codings are in the order of preference. The constructors fail only for invalid options.
var codings = []*coding{
	{name: "zstd", idle: sync.Pool{New: func() any {
		e, _ := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithWindowSize(128<<10),
			zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true),
			zstd.WithAllLitEntropyCompression(true)) // without it, text in which nothing repeats stays as large
		return e
	}}},
	{name: "gzip", idle: sync.Pool{New: func() any {
		e, _ := gzip.NewWriterLevel(nil, 5)
		return e
	}}},
}

// preferred returns the coding that a client wants most by its Accept-Encoding, or nil for none.
func preferred(accepts []string) (best *coding) {
	most := 0.0
	for _, c := range codings {
		if q := quality(accepts, c.name); q > most {
			best, most = c, q
		}
	}
	if quality(accepts, "identity") > most {
		return nil
	}
	return best
}

// open returns an encoder that writes to a writer. free takes it back.
func (c *coding) open(to io.Writer) encoder {
	e := c.idle.Get().(encoder)
	e.Reset(to)
	return e
}

func (c *coding) free(e encoder) {
	e.Reset(nil) // it must not keep the connection in memory
	c.idle.Put(e)
}

// pack compresses a whole body.
func (c *coding) pack(body []byte) *bytes.Buffer {
	packed := newBuffer()
	e := c.open(packed)
	defer c.free(e)

	_, _ = e.Write(body) // a buffer takes everything
	_ = e.Close()
	return packed
}

var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

func newBuffer() *bytes.Buffer { return buffers.Get().(*bytes.Buffer) }

func freeBuffer(b *bytes.Buffer) {
	b.Reset()
	buffers.Put(b)
}

// looseTypes gain by compression, besides text/*, *+json and *+xml. Most other types are compressed already.
var looseTypes = strings.Fields(`
	application/json application/x-ndjson application/javascript application/x-javascript application/xml
	application/yaml application/wasm application/rtf application/vnd.ms-fontobject font/ttf font/otf
	image/bmp image/x-icon image/vnd.microsoft.icon`)

// fixedBy are the headers that say that the bytes of a body are final.
var fixedBy = []string{"Content-Encoding", "Content-Digest", "Repr-Digest", "Digest", "Content-Md5"}

// compressible reports whether an answer with this head may be compressed, and gains by it.
func compressible(status int, h http.Header) bool {
	if status < http.StatusOK || status == http.StatusNoContent || status == http.StatusResetContent ||
		slices.ContainsFunc(fixedBy, func(name string) bool { return first(h[name]) != "" }) ||
		httpguts.HeaderValuesContainsToken(h["Cache-Control"], "no-transform") {
		return false
	}

	kind, _, _ := strings.Cut(first(h["Content-Type"]), ";")
	kind = strings.ToLower(strings.TrimSpace(kind))
	if strings.HasPrefix(kind, "text/") {
		return kind != "text/event-stream"
	}
	return strings.HasSuffix(kind, "+json") || strings.HasSuffix(kind, "+xml") || slices.Contains(looseTypes, kind)
}

// first is http.Header.Get for the lines of a header. It spares each answer the work of normalising a constant name.
func first(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return lines[0]
}
