package webhook

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

// longestPause bounds what a receiver may ask for, so that one wrong header does not use up a webhook's three days.
const longestPause = time.Hour

// busyError is the answer of a receiver that has asked for a pause.
type busyError struct {
	error
	pause time.Duration
}

// RetryAfter returns how long the next try must wait.
func (e busyError) RetryAfter() time.Duration { return e.pause }

// withRetryAfter adds the pause that an answer asks for to its error.
func withRetryAfter(refusal error, res *http.Response, now time.Time) error {
	if res.StatusCode != http.StatusTooManyRequests && res.StatusCode != http.StatusServiceUnavailable {
		return refusal
	}
	pause := min(AskedPause(res.Header, now), longestPause)
	if pause == 0 {
		return refusal
	}
	return busyError{fmt.Errorf("%w, and gets a pause of %s", refusal, pause.Round(time.Second)), pause}
}

// AskedPause reads Retry-After, which has seconds or a date (RFC 9110, 10.2.3). It returns 0 for anything else.
func AskedPause(h http.Header, now time.Time) time.Duration {
	text := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(text, 10, 32); err == nil || errors.Is(err, strconv.ErrRange) {
		return time.Duration(seconds) * time.Second
	}

	until, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	if sent, err := http.ParseTime(h.Get("Date")); err == nil { // the receiver's clock may differ
		now = sent
	}
	return max(until.Sub(now), 0)
}
