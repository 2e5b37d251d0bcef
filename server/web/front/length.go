package front

import (
	"io"
	"math"
	"net/http"
	"strconv"
)

// announced writes a body up to its Content-Length. net/http would drop all of a write that goes
// beyond that.
type announced struct {
	to   io.Writer
	left uint64
}

// expect takes the length from the head of the answer.
func (a *announced) expect(h http.Header) {
	a.left = math.MaxUint64
	if n, err := strconv.ParseUint(h.Get("Content-Length"), 10, 63); err == nil {
		a.left = n
	}
}

// write writes what fits, and fails with http.ErrContentLength if that is not all.
func (a *announced) write(p []byte) error {
	n, err := a.to.Write(p[:min(uint64(len(p)), a.left)])
	a.left -= uint64(n)
	if err == nil && n < len(p) {
		return http.ErrContentLength
	}
	return err
}
