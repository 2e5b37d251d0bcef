//go:build php && soak

package soak_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate/certtest"
)

const memoryOfNode = 256 << 20

// node is a node with the ways to reach it.
type node struct {
	*harness.Node
	name     string
	web, hub string // addresses
	trust    *tls.Config
	isAway   atomic.Bool // it is being restarted

	app, admin caller
}

// newRun starts the nodes.
func newRun(t *testing.T, bin string, p plan) *run {
	harness.NewSeed(t)
	r := &run{plan: p, t: t, cluster: &harness.Cluster{T: t}, figures: newFigures(p)}
	r.calls.kinds = map[string]*outcomes{}
	hooks := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, hook *http.Request) {
		_, err := io.Copy(io.Discard, hook.Body)
		r.calls.count(hook.Context(), "webhooks", err)
	}))
	t.Cleanup(hooks.Close)

	for i := range p.nodes {
		group := harness.NewCgroup(t, memoryOfNode)
		prepare := func(n *harness.Node) {
			n.Cgroup = group
			r.nodes = append(r.nodes, r.prepare(n, fmt.Sprint("n", i), hooks.URL))
		}
		if p.nodes > 1 {
			r.cluster.Add(bin, i, prepare)
			continue
		}
		n := harness.NewNode(t, bin, "")
		prepare(n)
		n.Up()
		r.cluster.Nodes = []*harness.Node{n}
	}
	r.cluster.Whole()
	return r
}

func (r *run) prepare(process *harness.Node, name, hooks string) *node {
	n := &node{Node: process, name: name, web: harness.FreeAddress(r.t), hub: harness.FreeAddress(r.t)}
	n.trust = &tls.Config{RootCAs: certtest.IssueUntil(r.t, time.Now().Add(r.lasts+365*24*time.Hour), 1,
		filepath.Join(n.Home, "cert.pem"), filepath.Join(n.Home, "key.pem"))}
	n.app, n.admin = callerAt(n.Socket), callerAt(n.Own)

	data, err := filepath.Abs("testdata")
	if err != nil {
		r.t.Fatal(err)
	}
	n.NoScripts, n.Settings = true, fmt.Sprintf("name = %q\n", name)
	n.Cluster = fmt.Sprintf("compare_every = %q\n", r.lasts/20)
	n.Env = []string{
		"POGOD_SEEDED_BUG=" + r.bug, "SOAK_HOME=" + n.Home, "SOAK_APP=" + filepath.Join(data, "app"),
		"POGOD_WEB_LISTEN=" + n.web, "POGOD_WEBSOCKET_LISTEN=" + n.hub, "SOAK_HOOKS=" + hooks,
	}
	n.PHP = "\n" + string(harness.ReadFile(r.t, filepath.Join(data, "pogod.toml")))
	return n
}

// object is a body in JSON.
type object = map[string]any

// caller uses the API at a unix socket.
type caller struct{ client *http.Client }

func callerAt(socket func() string) caller {
	return caller{&http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
		MaxIdleConnsPerHost: pushers,
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", socket())
		},
	}}}
}

// call makes a call of the API, such as "GET /status". header has names and values in turn.
func (c caller) call(ctx context.Context, route string, body object, answer any, header ...string) error {
	var text []byte
	if body != nil {
		text = harness.Must(json.Marshal(body))
	}
	method, path, _ := strings.Cut(route, " ")
	request, err := http.NewRequestWithContext(ctx, method, "http://localhost"+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}

	text, err = fetch(c.client, request)
	if err != nil || answer == nil {
		return err
	}
	return json.Unmarshal(text, answer)
}

// fetch returns the body of an answer that says that all went well.
func fetch(client *http.Client, request *http.Request) ([]byte, error) {
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s answered %s: %s", request.URL.Path, response.Status, bytes.TrimSpace(body))
	}
	return body, err
}

// repeat calls f after each pause until ctx ends, unless the node is away.
func (n *node) repeat(ctx context.Context, pause time.Duration, f func()) {
	for harness.Pause(ctx, pause) {
		if !n.isAway.Load() {
			f()
		}
	}
}

// present returns the node with that number, or the next one that is not away. It is nil if all are away.
func (r *run) present(number int) *node {
	for i := range r.nodes {
		if n := r.nodes[(number+i)%len(r.nodes)]; !n.isAway.Load() {
			return n
		}
	}
	return nil
}
