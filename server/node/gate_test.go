package node

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/certificate/certtest"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/node/reload"
)

// guardedNode is a node whose admin endpoint a test asks over TLS.
type guardedNode struct {
	*node
	t      *testing.T
	head   string
	client *http.Client
}

const (
	atLoopback = "listen = '127.0.0.1:0'\n"
	// The configuration takes every name but "localhost" for one that others can reach. This one stays on the machine.
	atExposed = "listen = 'LOCALHOST:0'\n"
)

// token returns the entry of a token that is its own name.
func token(name, role string) string {
	return fmt.Sprintf("[[admin.tokens]]\nname = %q\nrole = %q\nhash = 'sha256:%x'\n",
		name, role, sha256.Sum256([]byte(name)))
}

// startGuarded starts a node. text goes on in [admin].
func startGuarded(t *testing.T, o config.Options, text string) *guardedNode {
	t.Helper()
	dir := short(t)
	pool := certtest.Issue(t, 1, filepath.Join(dir, "crt"), filepath.Join(dir, "key"))
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool}, DisableKeepAlives: true}
	g := &guardedNode{t: t, client: &http.Client{Transport: transport}}
	g.head = "[admin]\ntls = { cert = 'crt', key = 'key' }\n"

	o.File = filepath.Join(dir, "pogod.toml")
	if err := os.WriteFile(o.File, []byte(g.head+text), 0o600); err != nil {
		t.Fatal(err)
	}
	g.node = startWith(t, o, slog.DiscardHandler)
	return g
}

func (g *guardedNode) write(text string) {
	g.t.Helper()
	if err := os.WriteFile(g.cfg.File, []byte(g.head+text), 0o600); err != nil {
		g.t.Fatal(err)
	}
}

func (g *guardedNode) reload(text string) (api.Reconfigured, error) {
	g.t.Helper()
	g.write(text)
	return g.reloader.Reconfigure(g.t.Context(), false)
}

// answer returns the status of a GET with a token, or without one for "".
func (g *guardedNode) answer(path, token string) int {
	g.t.Helper()
	req, err := http.NewRequestWithContext(g.t.Context(), "GET", "https://"+g.admin.tcp.Addr().String()+path, nil)
	if err != nil {
		g.t.Fatal(err)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}

	res, err := g.client.Do(req)
	if err != nil {
		g.t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}

// The last token can go. The address that the node keeps is then no more open than a start would make it.
func TestTheLastTokenGoes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from, to string
		insecure bool
		refused  bool
		status   int // of /status without a token
	}{
		"on loopback":                  {from: atLoopback, to: atLoopback, status: 200},
		"exposed":                      {from: atExposed, to: atExposed, refused: true, status: 401},
		"exposed, and moved":           {from: atExposed, to: atLoopback, status: 401},
		"exposed, insecure":            {from: atExposed, to: atExposed, insecure: true, status: 200},
		"exposed, insecure, and moved": {from: atExposed, to: atLoopback, insecure: true, status: 401},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := startGuarded(t, config.Options{Insecure: c.insecure}, c.from+token("ada", "admin"))
			for range 2 { // a second reload opens nothing either
				if _, err := g.reload(c.to); (err != nil) != c.refused {
					t.Errorf("the reload: %v", err)
				}
				if got := g.answer(api.ListQueues.Path, "ada"); got != 401 && got != 403 {
					t.Errorf("the token gets %d", got)
				}
				if got := g.answer("/status", ""); got != c.status {
					t.Errorf("/status answers %d without a token, not %d", got, c.status)
				}
			}
			if got := g.answer("/healthz", ""); got != 200 {
				t.Errorf("/healthz answers %d", got)
			}

			if _, err := g.reload(c.from + token("bob", "read")); err != nil || g.answer("/status", "bob") != 200 {
				t.Errorf("a new token does not work: %v", err)
			}
		})
	}
}

// until waits for a condition that no signal announces.
func (g *guardedNode) until(what string, holds func() bool) {
	g.t.Helper()
	deadline := time.After(time.Minute)
	for ticks := time.Tick(5 * time.Millisecond); !holds(); {
		select {
		case <-ticks:
		case <-deadline:
			g.t.Fatal("not within a minute:", what)
		}
	}
}

// A reload that is refused withdraws, and grants nothing. Only one that succeeds gives access back.
func TestARefusedReloadOnlyWithdraws(t *testing.T) {
	t.Parallel()
	const (
		development = "[node]\nmode = 'development'\n"
		unfit       = "[web]\nroot = '..'\n"
	)
	first := atLoopback + token("old", "admin") + development
	g := startGuarded(t, config.Options{}, first)

	// A misspelt table is not the removal of its tokens.
	_, err := g.reload(strings.Replace(first, "admin.tokens", "admin.token", 1))
	if err == nil || strings.Contains(err.Error(), reload.StaysWithdrawn) || g.answer("/status", "old") != 200 {
		t.Fatal("a file that cannot be read has changed something:", err)
	}

	for _, text := range []string{
		atLoopback + token("new", "admin") + development + "[cluster]\nrevoked = ['w']\n",
		atLoopback + development,
		first,
	} {
		_, err := g.reload(text + unfit)
		if !errors.Is(err, api.ErrConfig) || !strings.Contains(err.Error(), reload.StaysWithdrawn) {
			t.Errorf("%s: %v", text, err)
		}
		for _, token := range []string{"old", "new", ""} {
			if got := g.answer("/status", token); got != 401 {
				t.Errorf("%s: the token %q gets %d", text, token, got)
			}
		}
		if got := g.disposal().Revoked; !slices.Equal(got, []string{"w"}) {
			t.Errorf("%s: %q are revoked", text, got)
		}
	}

	done, err := g.reload(first)
	if err != nil || !slices.Equal(done.Applied, []string{"[admin] tokens", "[cluster] revoked"}) {
		t.Error(done, err)
	}
	if g.answer("/status", "old") != 200 || len(g.disposal().Revoked) > 0 {
		t.Error("a reload that has succeeded gives nothing back")
	}
}

// Access ends while another reload holds the lock, however many wait for it.
func TestWithdrawingWaitsForNoReload(t *testing.T) {
	t.Parallel()
	tokens := []string{token("a", "read"), token("b", "read"), token("c", "read"), token("d", "read")}
	g := startGuarded(t, config.Options{}, atLoopback+strings.Join(tokens, ""))

	holds, release := make(chan struct{}), make(chan struct{})
	defer close(release)
	g.background.Go(func() { // ended by release
		_ = g.reloadLock.Run(t.Context(), func(context.Context) error {
			close(holds)
			<-release
			return nil
		})
	})
	<-holds

	g.write(atLoopback + strings.Join(tokens[1:], ""))
	g.background.Go(func() { _, _ = g.reloader.Reconfigure(t.Context(), false) }) // ended with the test
	g.until("the command has withdrawn a", func() bool { return g.answer("/status", "a") == 401 })

	// The last signal finds no place for its reload.
	for i, name := range []string{"b", "c", "d"} {
		if got := g.answer("/status", name); got != 200 {
			t.Fatalf("%s gets %d before it is withdrawn", name, got)
		}
		g.write(atLoopback + strings.Join(tokens[i+2:], ""))
		g.hangups <- syscall.SIGHUP
		g.until("the signal has withdrawn "+name, func() bool { return g.answer("/status", name) == 401 })
		g.until("its reload waits", func() bool { return g.reloadLock.Runs() >= min(3+i, 4) })
	}
}
