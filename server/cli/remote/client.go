package remote

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"time"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
)

// The limits of a request, where they do not follow from its operation.
const (
	ShortTimeout = 10 * time.Second
	LongTimeout  = 130 * time.Second // a little longer than a node allows for a change or a reload
	MaxAnswer    = 64 << 20          // bytes of an answer
)

// ErrEmpty is the cause for Unreadable when an answer lacks what it must have.
var ErrEmpty = errors.New("it is empty")

// Unreadable is the error for an answer that this program cannot decode.
func Unreadable(u *Target, err error) error {
	return fmt.Errorf("the node at %s sent an answer that this pogod cannot read (%w): "+
		"use the node's version of pogod, or --json", u, err)
}

// FetchJSON makes a call and returns the JSON of its answer. If the node answers with a problem, StatusOf has
// its status.
func FetchJSON(ctx context.Context, base *Target, c Request) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()

	changes := c.Method != http.MethodGet
	r, err := Send(ctx, base, c)
	if DialFailed(err) {
		return askOtherwise(ctx, base, c, err)
	}
	if err != nil {
		return nil, Unanswered(base, changes, err)
	}
	defer func() { _ = r.Body.Close() }() // it was read to its end, or failed

	body, err := io.ReadAll(io.LimitReader(r.Body, MaxAnswer))
	if err != nil {
		return nil, Unanswered(base, changes, err)
	}
	if r.StatusCode == http.StatusOK && json.Valid(body) {
		return body, nil
	}
	return nil, Refused(base, r, body)
}

// askOtherwise tries the other ways to a node, after a connection has failed with cause.
func askOtherwise(ctx context.Context, base *Target, c Request, cause error) (body []byte, err error) {
	err = Unanswered(base, false, cause)
	if base.app != nil && errors.Is(cause, fs.ErrPermission) && groupOf(base.app.Socket) != "" {
		body, err = FetchJSON(ctx, base.app, c)
	}
	if err != nil && base.isPublic(c) {
		if body, err := FetchJSON(ctx, base.public, c); err == nil {
			return body, nil
		}
	}
	return body, err
}

// Refused is the error for a failed or unexpected answer.
func Refused(base *Target, r *http.Response, body []byte) error {
	var problem struct{ Detail string }
	if json.Unmarshal(body, &problem) == nil && problem.Detail != "" {
		err := fmt.Errorf("the node at %s answers %d: %s", base, r.StatusCode, terminal.Line(problem.Detail))
		return &refusal{beyondApp(base, r.StatusCode, err), r.StatusCode}
	}
	return fmt.Errorf("the server at %s (%s) is not pogod's admin endpoint: give its address with --admin",
		base, terminal.Line(r.Status))
}

// Send sends a call and returns the response, whatever its status. The caller bounds the time, and closes the body.
func Send(ctx context.Context, base *Target, c Request) (*http.Response, error) {
	u := base.JoinPath(c.Path)
	u.RawQuery = c.Query
	req, err := http.NewRequestWithContext(ctx, c.Method, u.String(), bytes.NewReader(c.Body))
	if err != nil {
		return nil, console.Usage("%v", err)
	}

	req.Header.Set("Accept", "application/json")
	if base.token != "" {
		req.Header.Set("Authorization", "Bearer "+base.token)
	}
	if c.Method != http.MethodGet {
		req.Header.Set("Content-Type", "application/json")
	}
	return (&http.Client{Transport: base.transport()}).Do(req)
}

// refusal is a problem document that a node answered with.
type refusal struct {
	error
	status int
}

// Unanswered is the error for a request that got no answer. If a change may have reached the node,
// its outcome is unknown.
func Unanswered(base *Target, changes bool, err error) error {
	untrusted, isUntrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case errors.Is(err, console.ErrUsage):
		return err
	case isUntrusted:
		return fmt.Errorf("the certificate of the node at %s is not trusted (%s): give its authority with "+
			"--admin-ca, or use the certificate's host name in --admin", base, terminal.Line(untrusted.Err.Error()))
	case changes && !DialFailed(err):
		return fmt.Errorf("the node at %s did not answer the request (%s): the change may be done, now or later; "+
			"check before you try again", base, terminal.Line(Cause(err).Error()))
	case base.Socket != "" && DialFailed(err):
		return unconnected(base.Socket, err)
	}
	return console.NoNode(
		`no node answers at %s (%s): start one with "pogod serve", or name its admin address with --admin`,
		base, terminal.Line(Cause(err).Error()))
}

// Cause strips the method and the URL from an error of the HTTP client.
func Cause(err error) error {
	if u, ok := err.(*url.Error); ok { //nolint:errorlint // client.Do returns just that
		return u.Err
	}
	return err
}

// DialFailed reports whether the connection could not be made.
func DialFailed(err error) bool {
	dial, ok := errors.AsType[*net.OpError](err)
	return ok && dial.Op == "dial"
}

// StatusOf returns the HTTP status of a node's refusal. It returns 0 for any other error, and for nil.
func StatusOf(err error) int {
	if r, ok := errors.AsType[*refusal](err); ok {
		return r.status
	}
	return 0
}

// IsFinal reports whether a node has refused the request itself, so that another try is of no use.
func IsFinal(err error) bool {
	return StatusOf(err) != 0 && StatusOf(err) < http.StatusInternalServerError
}
