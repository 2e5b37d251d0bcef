package admin

import (
	"bytes"
	"path"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// A remote worker may be far away. If a large job never got through in time, it would repeat its call for ever.

// timePerMiB is that of the slowest line that is served, with about 1 Mbit/s.
const timePerMiB = 8 * time.Second

// timeToCarry returns what a body of that many bytes may take beyond the usual time.
func timeToCarry(size int) time.Duration { return time.Duration(max(size, 0)>>20) * timePerMiB }

// endsOfLongAnswers has the last part of the path of each route with a LongAnswer.
var endsOfLongAnswers = func() (ends [][]byte) {
	for _, route := range api.Routes() {
		if route.LongAnswer {
			ends = append(ends, []byte("/"+path.Base(route.Path)))
		}
	}
	return ends
}()

// timeForAnswer leaves a long answer the time for the longest payload. fasthttp asks before the request is routed.
func timeForAnswer(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	for _, end := range endsOfLongAnswers {
		if bytes.HasSuffix(h.RequestURI(), end) {
			return fasthttp.RequestConfig{WriteTimeout: call.WriteTimeout + timeToCarry(api.MaxPush)}
		}
	}
	return fasthttp.RequestConfig{}
}
