package admin

import (
	"bytes"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/valyala/fasthttp"
)

// compressFrom is the size from which a document is compressed. A shorter one takes a single round trip anyway.
const compressFrom = 12 << 10

// compressors holds *gzip.Writer. fasthttp's own compression starts goroutines that never end.
var compressors = sync.Pool{New: func() any {
	w, _ := gzip.NewWriterLevel(nil, gzip.BestSpeed) // fails only for an unknown level
	return w
}}

// compress replaces a long JSON answer with its gzip, if the client accepts that.
func compress(ctx *fasthttp.RequestCtx) {
	answer := &ctx.Response
	isJSON := string(answer.Header.ContentType()) == "application/json"
	if !isJSON || len(answer.Body()) < compressFrom || !ctx.Request.Header.HasAcceptEncoding("gzip") {
		return
	}

	w := compressors.Get().(*gzip.Writer)
	defer compressors.Put(w)
	var b bytes.Buffer
	w.Reset(&b)
	_, _ = w.Write(answer.Body()) // a buffer takes everything
	_ = w.Close()

	answer.Header.SetContentEncoding("gzip")
	answer.Header.Set("Vary", "Accept-Encoding")
	answer.SetBodyRaw(b.Bytes())
}
