package cli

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
)

const (
	askTimeout    = 10 * time.Second
	changeTimeout = 130 * time.Second // a little longer than a node allows for a change or a reload
	maxAnswer     = 64 << 20          // bytes of an answer
)

var errEmpty = errors.New("it is empty")

// unreadable is the error for an answer that this program cannot decode.
func unreadable(u *target, err error) error {
	return fmt.Errorf("the node at %s sent an answer that this pogod cannot read (%w): "+
		"use the node's version of pogod, or --json", u, err)
}

// ask makes a call and returns the JSON of its answer. If the node answers with a problem, the error is a *refusal.
func ask(ctx context.Context, base *target, c Request) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()

	changes := c.Method != http.MethodGet
	r, err := request(ctx, base, c)
	if dialFailed(err) {
		return askOtherwise(ctx, base, c, err)
	}
	if err != nil {
		return nil, unanswered(base, changes, err)
	}
	defer func() { _ = r.Body.Close() }() // it was read to its end, or failed

	body, err := io.ReadAll(io.LimitReader(r.Body, maxAnswer))
	if err != nil {
		return nil, unanswered(base, changes, err)
	}
	if r.StatusCode == http.StatusOK && json.Valid(body) {
		return body, nil
	}
	return nil, refused(base, r, body)
}

// askOtherwise tries the other ways to a node, after a connection has failed with cause.
func askOtherwise(ctx context.Context, base *target, c Request, cause error) (body []byte, err error) {
	err = unanswered(base, false, cause)
	if base.app != nil && errors.Is(cause, fs.ErrPermission) && groupOf(base.app.socket) != "" {
		body, err = ask(ctx, base.app, c)
	}
	if err != nil && base.isPublic(c) {
		if body, err := ask(ctx, base.public, c); err == nil {
			return body, nil
		}
	}
	return body, err
}

// refused is the error for a failed or unexpected answer.
func refused(base *target, r *http.Response, body []byte) error {
	var problem struct{ Detail string }
	if json.Unmarshal(body, &problem) == nil && problem.Detail != "" {
		err := fmt.Errorf("the node at %s answers %d: %s", base, r.StatusCode, clean(problem.Detail))
		return &refusal{beyondApp(base, r.StatusCode, err), r.StatusCode}
	}
	return fmt.Errorf("the server at %s (%s) is not pogod's admin endpoint: give its address with --admin",
		base, clean(r.Status))
}

// request sends a call and returns the response, whatever its status. The caller bounds the time, and closes the body.
func request(ctx context.Context, base *target, c Request) (*http.Response, error) {
	u := base.JoinPath(c.Path)
	u.RawQuery = c.Query
	req, err := http.NewRequestWithContext(ctx, c.Method, u.String(), bytes.NewReader(c.Body))
	if err != nil {
		return nil, usage("%v", err)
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

// unanswered is the error for a request that got no answer. If a change may have reached the node,
// its outcome is unknown.
func unanswered(base *target, changes bool, err error) error {
	untrusted, isUntrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case errors.Is(err, ErrUsage):
		return err
	case isUntrusted:
		return fmt.Errorf("the certificate of the node at %s is not trusted (%s): give its authority with "+
			"--admin-ca, or use the certificate's host name in --admin", base, clean(untrusted.Err.Error()))
	case changes && !dialFailed(err):
		return fmt.Errorf("the node at %s did not answer the request (%s): the change may be done, now or later; "+
			"check before you try again", base, clean(cause(err).Error()))
	case base.socket != "" && dialFailed(err):
		return unconnected(base.socket, err)
	}
	return noNode(`no node answers at %s (%s): start one with "pogod serve", or name its admin address with --admin`,
		base, clean(cause(err).Error()))
}

// cause strips the method and the URL from an error of the HTTP client.
func cause(err error) error {
	if u, ok := err.(*url.Error); ok { //nolint:errorlint // client.Do returns just that
		return u.Err
	}
	return err
}

// dialFailed reports whether the connection could not be made.
func dialFailed(err error) bool {
	dial, ok := errors.AsType[*net.OpError](err)
	return ok && dial.Op == "dial"
}
