package wshub

import (
	"crypto/hmac"
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/valyala/fasthttp"
)

// Pusher's HTTP API, which all server SDKs use. Requests go to /apps/{id}/..., signed with the application's secret.

const (
	apiPrefix = "/apps/"
	// maxPosts is how many channels all events of a request may have together.
	maxPosts = 100_000
	// signedFor is how far the time of a signature may be from ours.
	signedFor = 600 * time.Second
	// maxUnsigned is how much of a body is read before the signature is checked, in bytes.
	maxUnsigned = 4 << 10
)

// refusal is an answer other than 200.
type refusal struct {
	status int
	reason string
	allow  string // for 405: the allowed method
}

func (r *refusal) Error() string { return r.reason }

func refused(status int, format string, args ...any) *refusal {
	return &refusal{status: status, reason: fmt.Sprintf(format, args...)}
}

func invalid(format string, args ...any) error {
	return refused(fasthttp.StatusBadRequest, format, args...)
}

func unauthorized(reason string) error { return refused(fasthttp.StatusUnauthorized, "%s", reason) }

// refusalOf returns the answer to an error: to a refusal, or to why the hub has not taken an event.
func refusalOf(err error) *refusal {
	if r, ok := errors.AsType[*refusal](err); ok {
		return r
	}
	if errors.Is(err, ErrTooWide) {
		return refused(fasthttp.StatusRequestEntityTooLarge, "the event was not taken: %v", err)
	}
	return refused(fasthttp.StatusServiceUnavailable, "the event was not taken: %v: try again", err)
}

// api answers a request to /apps/.
func (h *Hub) api(ctx *fasthttp.RequestCtx) {
	s := h.newPosts()
	defer s.release() // its claim covers the answer too
	answer, err := h.call(ctx, s)
	if err == nil {
		body, _ := json.Marshal(answer) // of strings and numbers
		ctx.Success("application/json", body)
		return
	}

	r := refusalOf(err)
	ctx.Error(r.reason+"\n", r.status)
	if r.allow != "" {
		ctx.Response.Header.Set("Allow", r.allow)
	}
	ctx.SetConnectionClose() // the body may not have been read
}

// call routes a request, checks its signature, and runs it.
func (h *Hub) call(ctx *fasthttp.RequestCtx, s *Posts) (answer, error) {
	path, err := url.PathUnescape(string(ctx.URI().PathOriginal()))
	if err != nil {
		return nil, invalid("the path cannot be read: %v", err)
	}
	id, rest, _ := strings.Cut(strings.TrimPrefix(path, apiPrefix), "/")
	a := h.apps[id]
	if a == nil {
		return nil, refused(fasthttp.StatusNotFound, "no application has the id %q", clip(id))
	}

	do, method, subject := a.route(rest)
	if do == nil {
		return nil, refused(fasthttp.StatusNotFound, "there is nothing at %s", clip(path))
	}
	if string(ctx.Method()) != method {
		return nil, &refusal{fasthttp.StatusMethodNotAllowed, clip(path) + " takes " + method, method}
	}

	if err := a.checkSignature(ctx, path, h.cfg.Clock.Now()); err != nil {
		return nil, err
	}
	if a.Disabled {
		return nil, refused(fasthttp.StatusForbidden, "the application is disabled")
	}

	s.body = claim{of: h.bodies}
	defer s.body.free()
	body, err := a.body(ctx, &s.body)
	if err != nil {
		return nil, err
	}
	s.App, s.claim.waited = a, s.body.waited
	return do(apiRequest{subject, ctx.QueryArgs(), body, s})
}

// apiRequest is a request whose signature is good.
type apiRequest struct {
	subject string // the channel or user that the path names
	query   *fasthttp.Args
	body    []byte
	posts   *Posts // none yet
}

// route returns what is at a path below /apps/{id}/.
func (a *LiveApp) route(path string) (do func(apiRequest) (answer, error), method, subject string) {
	first, rest, more := strings.Cut(path, "/")
	switch {
	case path == "events":
		return a.postEvent, fasthttp.MethodPost, ""
	case path == "batch_events":
		return a.postBatch, fasthttp.MethodPost, ""
	case path == "channels":
		return a.getChannels, fasthttp.MethodGet, ""
	case path == "connections":
		return a.getConnections, fasthttp.MethodGet, ""
	case first == "channels" && more:
		if name, ok := strings.CutSuffix(rest, "/users"); ok {
			return a.getUsers, fasthttp.MethodGet, name
		}
		return a.getChannel, fasthttp.MethodGet, rest
	case first == "users" && more:
		if id, ok := strings.CutSuffix(rest, "/terminate_connections"); ok && id != "" {
			return a.postTerminate, fasthttp.MethodPost, id
		}
	}
	return nil, "", ""
}

// byKey is the order of the parameters in a signature. The values of a list stay in their order.
func byKey(a, b string) int {
	a, _, _ = strings.Cut(a, "=")
	b, _, _ = strings.Cut(b, "=")
	return strings.Compare(a, b)
}

// requestMAC is the signature of a request. It covers the query's parameters without their escapes, each as
// "key=value", in the given order.
func (a *App) requestMAC(method, path string, query *fasthttp.Args, order func(a, b string) int) string {
	var signed []string
	for k, v := range query.All() {
		if string(k) != "auth_signature" {
			signed = append(signed, strings.ToLower(string(k))+"="+string(v))
		}
	}
	slices.SortStableFunc(signed, order)
	return a.mac(method + "\n" + path + "\n" + strings.Join(signed, "&"))
}

func bodyHash(body []byte) string {
	sum := md5.Sum(body)
	return hex.EncodeToString(sum[:])
}

// SignRequest adds the signature parameters to the query of a request to the HTTP API.
func (a *App) SignRequest(method, path string, query url.Values, body []byte, now time.Time) {
	query.Set("auth_key", a.Key)
	query.Set("auth_timestamp", strconv.FormatInt(now.Unix(), 10))
	query.Set("auth_version", "1.0")
	if len(body) > 0 {
		query.Set("body_md5", bodyHash(body))
	}

	var args fasthttp.Args
	args.Parse(query.Encode())
	query.Set("auth_signature", a.requestMAC(method, path, &args, byKey))
}

// checkSignature checks a request's key, signature and time. LiveApp.body checks the body's hash.
func (a *LiveApp) checkSignature(ctx *fasthttp.RequestCtx, path string, now time.Time) error {
	query := ctx.QueryArgs()
	if string(query.Peek("auth_key")) != a.Key {
		return unauthorized("auth_key is not the application's key")
	}
	if string(query.Peek("auth_version")) != "1.0" {
		return unauthorized("auth_version must be 1.0")
	}

	signed := func(order func(a, b string) int) bool {
		return hmac.Equal(query.Peek("auth_signature"), []byte(a.requestMAC(string(ctx.Method()), path, query, order)))
	}
	if !signed(byKey) && !signed(strings.Compare) { // a signer may also sort whole pairs
		return unauthorized("auth_signature is not that of this request with the application's secret")
	}

	seconds, err := strconv.ParseInt(string(query.Peek("auth_timestamp")), 10, 64)
	if off := now.Sub(time.Unix(seconds, 0)).Abs(); err != nil || off > signedFor {
		return unauthorized("auth_timestamp is more than 600 seconds from the time of this server: set the clocks")
	}
	return nil
}

func (a *LiveApp) postTerminate(r apiRequest) (answer, error) {
	all := a.ask(Question{Terminate: r.subject})
	return all.answer(answer{}), nil
}

// answer is the body of a response. It names the nodes whose sockets are not counted in it.
type answer map[string]any

func (c *Census) answer(body answer) answer {
	if len(c.Unanswered) > 0 {
		body["unanswered"] = c.Unanswered
	}
	return body
}

// asks reports whether a list of attributes contains one: occupied, user_count, subscription_count or cache.
func asks(attributes, one string) bool {
	return slices.ContainsFunc(strings.Split(attributes, ","), func(s string) bool { return strings.TrimSpace(s) == one })
}

func questionFor(attributes string, channels ...string) Question {
	return Question{Channels: channels, Users: asks(attributes, "user_count"), Cache: asks(attributes, "cache")}
}

// info returns the requested attributes of a channel.
func (c *Census) info(name, attributes string) answer {
	one := c.Channels[name]
	info := answer{}
	if asks(attributes, "occupied") {
		info["occupied"] = one.Subscribers > 0
	}
	if asks(attributes, "user_count") && kindOf(name)&presence != 0 {
		info["user_count"] = len(one.Users)
	}
	if asks(attributes, "subscription_count") {
		info["subscription_count"] = one.Subscribers
	}
	if asks(attributes, "cache") && kindOf(name)&cached != 0 {
		info["cache"] = one.Cache // null if it is empty
	}
	return info
}

func (a *LiveApp) getChannel(r apiRequest) (answer, error) {
	name, attributes := r.subject, string(r.query.Peek("info"))
	if kindOf(name) == nameless {
		return nil, invalid("%q is no name of a channel", clip(name))
	}

	all := a.ask(questionFor(attributes, name))
	return all.answer(all.info(name, "occupied,"+attributes)), nil
}

func (a *LiveApp) getChannels(r apiRequest) (answer, error) {
	prefix, attributes := string(r.query.Peek("filter_by_prefix")), string(r.query.Peek("info"))
	q := questionFor(attributes)
	q.Prefix = &prefix
	all := a.ask(q)

	channels := map[string]answer{}
	for name, one := range all.Channels {
		if one.Subscribers > 0 {
			channels[name] = all.info(name, attributes)
		}
	}
	return all.answer(answer{"channels": channels}), nil
}

func (a *LiveApp) getUsers(r apiRequest) (answer, error) {
	if kindOf(r.subject)&presence == 0 {
		return nil, invalid("only presence channels have users")
	}

	all := a.ask(Question{Channels: []string{r.subject}, Users: true})
	users := []answer{}
	for _, id := range all.Channels[r.subject].Users {
		users = append(users, answer{"id": id})
	}
	return all.answer(answer{"users": users}), nil
}

func (a *LiveApp) getConnections(apiRequest) (answer, error) {
	all := a.ask(Question{})
	return all.answer(answer{"connections": all.Connections}), nil
}
