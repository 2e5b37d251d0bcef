package cli

import (
	"bytes"
	"cmp"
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
	"strings"
	"time"
)

const (
	askTimeout    = 10 * time.Second
	changeTimeout = 130 * time.Second // a little longer than a node allows for a change or a reload
	maxAnswer     = 64 << 20          // bytes of an answer
)

// call is a request to the admin endpoint.
type call struct {
	method, path, query string
	body                []byte
	timeout             time.Duration

	member, value string      // see expecting
	progress      func(*line) // if set, show calls it each second on a terminal
}

func reading(path string) call { return call{method: http.MethodGet, path: path, timeout: askTimeout} }

func posting(path string) call {
	return call{method: http.MethodPost, path: path, timeout: changeTimeout}
}

func deleting(path string) call {
	return call{method: http.MethodDelete, path: path, timeout: changeTimeout}
}

// onQueue makes a call about a queue. kind is reading, posting or deleting.
func onQueue(kind func(string) call, name string, below ...string) call {
	return kind(queuePath(name, below...)).expecting("queue", name)
}

// onSchedule is onQueue for a schedule.
func onSchedule(kind func(string) call, name, what string) call {
	return kind(schedulePath(name, what)).expecting("schedule", name)
}

func (c call) with(query string) call {
	c.query = query
	return c
}

// withFlag adds NAME=1 to the query if the flag is set.
func (c call) withFlag(name string, set bool) call {
	if set {
		c.query = strings.TrimPrefix(c.query+"&"+name+"=1", "&")
	}
	return c
}

func (c call) within(timeout time.Duration) call {
	c.timeout = timeout
	return c
}

// anyValue stands for every value except null, false and "".
const anyValue = ""

// expecting names a member that the answer must have, so that another program's JSON is not mistaken for pogod's.
func (c call) expecting(member, value string) call {
	c.member, c.value = member, value
	return c
}

// fetch makes a call and decodes its answer.
func fetch[T any](ctx context.Context, t *target, c call) (doc T, err error) {
	body, err := ask(ctx, t, c)
	if err == nil {
		err = c.decode(t, body, &doc)
	}
	return doc, err
}

func (c call) decode(t *target, body []byte, into any) error {
	var members map[string]any
	if err := cmp.Or(json.Unmarshal(body, into), json.Unmarshal(body, &members)); err != nil {
		return unreadable(t, err)
	}

	got := members[c.member]
	empty := got == nil || got == false || got == ""
	if c.member != "" && (empty || c.value != anyValue && got != c.value) {
		return unreadable(t, errEmpty)
	}
	return nil
}

var errEmpty = errors.New("it is empty")

// unreadable is the error for an answer that this program cannot decode.
func unreadable(u *target, err error) error {
	return fmt.Errorf("the node at %s sent an answer that this pogod cannot read (%w): "+
		"use the node's version of pogod, or --json", u, err)
}

// ask makes a call and returns the JSON of its answer. If the node answers with a problem, the error is a *refusal.
func ask(ctx context.Context, base *target, c call) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()

	changes := c.method != http.MethodGet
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
func askOtherwise(ctx context.Context, base *target, c call, cause error) (body []byte, err error) {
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
func request(ctx context.Context, base *target, c call) (*http.Response, error) {
	u := base.JoinPath(c.path)
	u.RawQuery = c.query
	req, err := http.NewRequestWithContext(ctx, c.method, u.String(), bytes.NewReader(c.body))
	if err != nil {
		return nil, usage("%v", err)
	}

	req.Header.Set("Accept", "application/json")
	if base.token != "" {
		req.Header.Set("Authorization", "Bearer "+base.token)
	}
	if c.method != http.MethodGet {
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
