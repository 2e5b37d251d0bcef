package https

import (
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"testing"
	"time"
)

// advisedWorld has a certificate, and advice for it.
func advisedWorld(t *testing.T) *world {
	t.Helper()
	w := newWorld(t)
	w.window = func(c *x509.Certificate) (time.Time, time.Time) {
		return c.NotBefore.Add(50 * day), c.NotBefore.Add(51 * day)
	}
	w.work()
	return w
}

// advicePauses lets each of n requests for advice come due, and returns the pauses after them.
func (w *world) advicePauses(n int) string {
	w.t.Helper()
	var pauses []time.Duration
	for range n {
		asked := w.asked["advice"]
		w.now = time.UnixMilli(w.record().adviceAt - 1)
		w.work()
		w.now = w.now.Add(time.Millisecond)
		w.work()
		if sent := w.asked["advice"] - asked; sent != 1 {
			w.t.Fatalf("%d requests after %v", sent, pauses)
		}
		pauses = append(pauses, time.UnixMilli(w.record().adviceAt).Sub(w.now))
	}
	return fmt.Sprint(pauses)
}

func TestPausesBetweenRequestsForAdvice(t *testing.T) {
	t.Parallel()
	answering := func(body, retryAfter string) func(http.ResponseWriter) bool {
		return func(res http.ResponseWriter) bool {
			res.Header().Set("Retry-After", retryAfter)
			fmt.Fprint(res, body)
			return true
		}
	}
	const (
		window    = `{"suggestedWindow": {"start": "2000-01-01T00:00:00Z", "end": "2200-01-01T00:00:00Z"}}`
		backwards = `{"suggestedWindow": {"start": "2000-01-02T00:00:00Z", "end": "2000-01-01T00:00:00Z"}}`
		doubling  = "[1m0s 2m0s 4m0s 8m0s 6h0m0s 1m0s]"
	)
	six := func(d time.Duration) string { return fmt.Sprint([]time.Duration{d, d, d, d, d, d}) }

	for name, c := range map[string]struct {
		answer func(http.ResponseWriter) bool
		want   string
	}{
		"server error":      {refusing(500, "serverInternal", ""), doubling},
		"busy for a second": {refusing(503, "serverInternal", "1"), doubling},
		"busy for minutes":  {refusing(503, "serverInternal", "180"), "[3m0s 3m0s 4m0s 8m0s 6h0m0s 3m0s]"},
		"busy for years":    {refusing(503, "serverInternal", "99999999"), six(day)},
		"not found":         {refusing(404, "malformed", "1"), six(adviceEvery)},
		"rate limit":        {refusing(429, "rateLimited", "43200"), six(12 * time.Hour)},
		"no JSON":           {answering("<html>", "1"), six(adviceEvery)},
		"invalid window":    {answering(backwards, "1"), six(adviceEvery)},
		"no Retry-After":    {answering(window, "soon"), six(adviceEvery)},
		"short Retry-After": {answering(window, "1"), six(time.Minute)},
		"long Retry-After":  {answering(window, "99999999"), six(day)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := advisedWorld(t)
			advised := w.record().advised
			w.before["advice"] = c.answer
			if got := w.advicePauses(6); got != c.want || w.record().advised != advised {
				t.Errorf("%s, want %s and the same advice", got, c.want)
			}
		})
	}
}

func TestAdviceEndsTheBackoff(t *testing.T) {
	t.Parallel()
	w := advisedWorld(t)
	for range 2 {
		w.once("advice", refusing(500, "serverInternal", ""))
		if got := w.advicePauses(2); got != "[1m0s 3h0m0s]" {
			t.Error(got)
		}
	}
}

func TestWhichFailuresAreTemporary(t *testing.T) {
	t.Parallel()
	for cause, want := range map[error]bool{
		context.DeadlineExceeded: true, syscall.ETIMEDOUT: true,
		syscall.ECONNREFUSED: false, &net.DNSError{IsTimeout: true}: false,
	} {
		if (&authority{}).isTemporary(&url.Error{Err: cause}) != want {
			t.Errorf("%#v: want %v", cause, want)
		}
	}
}

func TestFailedAdviceDelaysNoRenewal(t *testing.T) {
	t.Parallel()
	w := advisedWorld(t)
	w.before["advice"] = refusing(503, "serverInternal", "86400")
	w.now = time.UnixMilli(w.record().advised).Add(-time.Second)
	w.work()
	w.has(1)
	w.pass(time.Second, time.Second)
	w.has(2)
}

func TestAdviceWaitsForTheOrderOfAnotherDomain(t *testing.T) {
	t.Parallel()
	w := advisedWorld(t)
	w.now = time.UnixMilli(w.record().adviceAt)
	w.cfg.Settings().Domains = []string{shop, "new.test"}
	expect(t, w.acmeRequest().run(t.Context()), errNotDue)
}
