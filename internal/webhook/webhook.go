// Package webhook posts JSON to a receiver that the configuration names. Time and the size of the answer are bounded,
// and errors name only the receiver's host, because the rest of a URL may be a secret.
package webhook

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"pogod/internal/command"
)

const (
	answerWithin = 10 * time.Second
	answerBytes  = 64 << 10 // read of the answer's header, and of its body
)

// Options are those of a job that posts a webhook. It is retried for three days, and then kept as a failed job.
func Options() command.Options {
	return command.Options{
		MaxAttempts: command.Some(0), Expires: 72 * time.Hour, Timeout: 3 * answerWithin,
		Backoff: []time.Duration{time.Second, 2 * time.Second, 10 * time.Second, time.Minute, 5 * time.Minute},
	}
}

var client = &http.Client{Timeout: answerWithin, Transport: newTransport()}

// transport follows no redirect: that would drop the body, and the answer would look like success.
type transport struct{ http.RoundTripper }

func newTransport() transport {
	t := http.DefaultTransport.(*http.Transport).Clone()
	t.MaxResponseHeaderBytes = answerBytes
	return transport{t}
}

// RoundTrip drops Location, which the client would follow, or quote in an error.
func (t transport) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := t.RoundTripper.RoundTrip(req)
	if err == nil {
		res.Header.Del("Location")
	}
	return res, err
}

// Post returns an error unless the receiver answers 2xx within ten seconds. The error has a method RetryAfter if the
// receiver has asked for a pause.
func Post(ctx context.Context, url string, body []byte, header map[string]string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return errors.New("the webhook's URL is invalid")
	}
	req.Header.Set("Content-Type", "application/json")
	for name, value := range header {
		req.Header.Set(name, value)
	}

	res, err := client.Do(req)
	if err != nil { // unwrap it: its text has the URL
		return fmt.Errorf("%s does not answer: %w", req.URL.Host, errors.Unwrap(err))
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.CopyN(io.Discard, res.Body, answerBytes) // so that the connection is used again

	if res.StatusCode/100 != 2 {
		status := fmt.Sprint(res.StatusCode, " ", http.StatusText(res.StatusCode)) // not the receiver's own words
		return withRetryAfter(fmt.Errorf("%s answers %s", req.URL.Host, strings.TrimSpace(status)), res, time.Now())
	}
	return nil
}
