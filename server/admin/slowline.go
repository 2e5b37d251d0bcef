package admin

import (
	"bytes"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/admin/call"
	"pogod/server/api"
)

// A remote worker may be far away. If a large job never got through in time, it would repeat its call for ever.

// timePerMiB is that of the slowest line that is served, with about 1 Mbit/s.
const timePerMiB = 8 * time.Second

// timeToCarry returns what a body of that many bytes may take beyond the usual time.
func timeToCarry(size int) time.Duration { return time.Duration(max(size, 0)>>20) * timePerMiB }

// timeForAnswer leaves the answer to an accept the time for the longest payload. fasthttp asks before the handler runs.
func timeForAnswer(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	if h.IsPost() && bytes.HasSuffix(h.RequestURI(), []byte("/accept")) {
		return fasthttp.RequestConfig{WriteTimeout: call.WriteTimeout + timeToCarry(api.MaxPush)}
	}
	return fasthttp.RequestConfig{}
}
