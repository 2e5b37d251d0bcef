//go:build php && https

package node_test

import (
	"bytes"
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

const shopDomain = "shop.test"

// shop is nodes with [web] domains, and their authority.
type shop struct {
	*harness.Cluster
	ca       *harness.Pebble
	app      string
	notices  string       // that table of their configuration
	refuses  atomic.Bool  // no challenge passes
	answered atomic.Int64 // requests for a challenge that all nodes have answered alike
}

// newShop returns nodes that have yet to start. Their certificates last so many seconds.
func newShop(t *testing.T, nodes, seconds int) *shop {
	t.Helper()
	lan := harness.NewLAN(t, nodes+1)
	s := &shop{Cluster: &harness.Cluster{T: t, LAN: lan}, app: t.TempDir()}
	s.ca = harness.StartPebble(t, lan, seconds, s.askAll)
	harness.Check(t, os.Mkdir(s.app+"/public", 0o700))
	harness.WriteFile(t, s.app+"/public/index.php", []byte(harness.SchemePage))
	harness.WriteFile(t, s.app+"/queue-worker.php", []byte(`<?php while (frankenphp_handle_request(fn () => 0));`))
	return s
}

func (s *shop) settings(domains string) string {
	return fmt.Sprintf("[php]\napp = %q\n[web]\nprocesses = 1\ndomains = [%s]\n%s"+
		"[[websocket.app]]\nid = 'shop'\nkey = 'key'\nsecret = 'secret'\n", s.app, domains, s.ca.Settings()) +
		s.notices
}

// startThree forms a cluster of three without domains, and restarts its nodes with these.
func (s *shop) startThree(domains string) {
	for i := range 3 {
		s.Add(pogod(s.T), i, func(n *harness.Node) { n.PHP = s.settings("") })
	}
	s.Whole()
	for _, n := range s.Nodes {
		n.Kill()
		n.PHP = s.settings(domains)
		n.Start()
	}
}

func (s *shop) reload(domains string) {
	for _, n := range s.Nodes {
		n.PHP = s.settings(domains)
		harness.Check(s.T, n.Configure())
		n.Run("config", "reload")
	}
}

// askAll stands where a load balancer would. A challenge passes only if every node answers it.
func (s *shop) askAll(w http.ResponseWriter, r *http.Request) {
	if s.refuses.Load() {
		return
	}
	proof := ""
	for i, node := range s.LAN.Addrs[:len(s.LAN.Addrs)-1] {
		res, body, err := s.ca.Get(node+":80", "http://"+r.Host+r.URL.Path, nil)
		for err != nil && harness.Pause(r.Context(), harness.LookPause) { // it is still starting
			res, body, err = s.ca.Get(node+":80", "http://"+r.Host+r.URL.Path, nil)
		}
		if err != nil || res.StatusCode != http.StatusOK || i > 0 && body != proof {
			fmt.Fprintf(w, "node %d answers %q, %v", i, body, err)
			return
		}
		proof = body
	}
	s.answered.Add(1)
	fmt.Fprint(w, proof)
}

func (s *shop) awaitStatus(node int, text string) {
	s.T.Helper()
	harness.Eventually(s.T, "the status has "+text, func() bool {
		status, _ := s.Nodes[node].Get(s.T.Context(), "/status")
		return strings.Contains(string(status), text)
	})
}

func TestDomainsOnThreeNodes(t *testing.T) {
	t.Parallel()
	const seconds = 15
	s := newShop(t, 3, seconds)
	s.startThree("'Shop.Test.'")

	first := s.ca.AwaitPage(0, shopDomain)
	same := first.Equal(s.ca.AwaitPage(1, shopDomain)) && first.Equal(s.ca.AwaitPage(2, shopDomain))
	orders, due := s.ca.Orders(), first.NotBefore.Add(first.NotAfter.Sub(first.NotBefore)*2/3)
	if (orders != 1 || !same) && time.Now().Before(due) || s.answered.Load() == 0 {
		t.Fatalf("%d orders, %d challenges, the same certificate: %t", orders, s.answered.Load(), same)
	}

	s.renewsUnderLoad(first)
	s.reload("'shop.test', 'Bücher.test'")
	for i := range s.Nodes {
		s.ca.AwaitPage(i, "xn--bcher-kva.test")
	}
	s.servesWithoutAuthority()

	for _, n := range s.Nodes {
		n.Kill()
	}
	s.Nodes[2].Start()
	s.awaitStatus(2, `"shop.test"`)
	s.ca.AwaitPage(2, shopDomain)
	if _, err := s.Nodes[2].Get(t.Context(), "/readyz"); err == nil {
		t.Error("a lone node has a quorum")
	}
}

func (s *shop) renewsUnderLoad(first *x509.Certificate) {
	dialer := websocket.Dialer{
		TLSClientConfig: s.ca.Browser(shopDomain),
		NetDial:         func(string, string) (net.Conn, error) { return s.ca.Dial(s.LAN.Addrs[1] + ":443") },
	}
	ws, _, err := dialer.Dial("wss://shop.test/app/key?protocol=7", nil)
	harness.Check(s.T, err)
	defer ws.Close()
	hears(s.T, ws, "connection_established")

	requests := 0
	harness.Eventually(s.T, "all nodes have a new certificate", func() bool {
		renewed := true
		for i := range s.Nodes {
			cert, err := s.ca.Page(i, shopDomain)
			harness.Check(s.T, err)
			renewed = renewed && cert.NotAfter.After(first.NotAfter)
			requests++
		}
		return renewed
	})
	subscribeHub(s.T, ws, "a")
	s.T.Logf("%d requests until the renewal; %d orders so far", requests, s.ca.Orders())
}

func (s *shop) servesWithoutAuthority() {
	const failed = "late.test has no certificate yet, and the last order has failed"
	s.ca.Stop()
	s.reload("'shop.test', 'late.test'")
	s.awaitStatus(0, failed)

	// Without its files, the node takes the certificate from the replicated state.
	n := s.Nodes[0]
	n.Stop()
	harness.Check(s.T, os.RemoveAll(filepath.Join(n.Dir, "https")))
	n.Up()
	s.ca.AwaitPage(0, shopDomain)
	s.awaitStatus(0, failed)
	n.Logged(s.T, "WARN", failed)
	n.AwaitVerdict("domain_certificate late.test", api.Warning)
	var open []byte // the other domain has one too, once its short certificate ends
	harness.Until(s.T, func() bool {
		open, _ = n.Get(s.T.Context(), api.ListNotices.Path)
		return strings.Count(string(open), `"certificate_failed","subject":"late.test"`) == 1
	}, func() string { return "it has no notice: " + string(open) })
	if metrics, _ := n.Get(s.T.Context(), "/metrics"); !strings.Contains(string(metrics), "without_certificate 1\n") {
		s.T.Error("no metric tells of it")
	}
	if said, _ := n.Try("doctor"); !strings.Contains(said, failed) ||
		!strings.Contains(said, ":443 is in use, by the running node") {
		s.T.Errorf("the doctor says:\n%s", said)
	}
}

// One node lacks the domain, as during a deployment. So it knows only of the failure, which the others explain.
func TestAFailedOrderHasOneVerdict(t *testing.T) {
	t.Parallel()
	s := newShop(t, 3, 3600)
	s.notices = "[notices]\nwebhook_url = 'http://127.0.0.1:9000/'\nover_after = '400ms'\n"
	webhook := s.HearNotices()
	s.refuses.Store(true)
	s.startThree("'shop.test'")
	n, other := s.Nodes[0], s.Nodes[1]
	other.Kill()
	other.PHP = s.settings("'other.test'")
	other.Start()
	s.Whole()

	own := n.AwaitVerdict("domain_certificate shop.test", api.Warning)
	failed := other.AwaitVerdict("certificate_failed shop.test", api.Warning)
	webhook.Await(t, "certificate_failed", shopDomain, "open")

	s.refuses.Store(false)
	s.reload("'shop.test'")
	n.Run("certificate", "replace", shopDomain) // it ends the pause after a failure
	n.AwaitCleared("domain_certificate shop.test", own)
	other.AwaitCleared("certificate_failed shop.test", failed)
	webhook.Await(t, "certificate_failed", shopDomain, "open", "over")
}

// A follower takes the request, and the leader changes while it is carried out.
func TestDomainsKeyIsReplaced(t *testing.T) {
	t.Parallel()
	s := newShop(t, 3, 3600)
	s.startThree("'shop.test'")
	var old *x509.Certificate
	for i := range s.Nodes {
		old = s.ca.AwaitPage(i, shopDomain)
	}
	s.Whole()
	for _, n := range s.Nodes {
		harness.Eventually(t, "the cluster has the newest feature level", func() bool {
			status, err := n.Get(t.Context(), "/status")
			return err == nil && !bytes.Contains(status, []byte("newer features stay off"))
		})
	}

	stop := s.visitAll()
	leader := s.Nodes[s.Leader()]
	follower := s.Nodes[(slices.Index(s.Nodes, leader)+1)%3]
	follower.Run("certificate", "replace", "Shop.Test.", "--revoke", "--wait", "0s")
	leader.Insist("cluster", "transfer")
	harness.Eventually(t, "the old certificate is revoked", func() bool { return s.ca.Revoked(old) })

	var fresh *x509.Certificate
	for i := range s.Nodes {
		harness.Eventually(t, fmt.Sprint("node ", i, " has a new key"), func() bool {
			fresh = s.ca.AwaitPage(i, shopDomain)
			return !bytes.Equal(fresh.RawSubjectPublicKeyInfo, old.RawSubjectPublicKeyInfo)
		})
	}
	if s.ca.Revoked(fresh) || s.ca.Orders() != 2 {
		t.Errorf("%d orders, or the new certificate is revoked", s.ca.Orders())
	}
	if !slices.ContainsFunc(s.Nodes, func(n *harness.Node) bool {
		return bytes.Contains(harness.ReadFile(t, n.LogPath()), []byte("the account has a new key"))
	}) {
		t.Error("the account has its old key")
	}

	// The account's new key works, and without --revoke nothing is revoked.
	if said := leader.Run("certificate", "replace", "--all"); !strings.Contains(said, "shop.test has a new key") {
		t.Error(said)
	}
	for i := range s.Nodes {
		harness.Eventually(t, fmt.Sprint("node ", i, " has a third certificate"), func() bool {
			return !s.ca.AwaitPage(i, shopDomain).Equal(fresh)
		})
	}
	if t.Logf("%d requests, of which none failed", stop()); s.ca.Revoked(fresh) {
		t.Error("the second certificate is revoked")
	}
}

// visitAll asks each node for pages, each on a new connection. Any failure fails the test. stop returns their number.
func (s *shop) visitAll() (stop func() int64) {
	ctx, cancel := context.WithCancel(s.T.Context())
	var all sync.WaitGroup
	var requests atomic.Int64
	for i := range s.Nodes {
		all.Go(func() { // ended by stop
			for harness.Pause(ctx, 20*time.Millisecond) {
				if _, err := s.ca.Page(i, shopDomain); err != nil {
					s.T.Errorf("node %d: %v", i, err)
					return
				}
				requests.Add(1)
			}
		})
	}

	stop = func() int64 {
		cancel()
		all.Wait()
		return requests.Load()
	}
	s.T.Cleanup(func() { stop() })
	return stop
}

// A single node orders nothing at feature level 1. Its backup has what it orders later.
func TestDomainsOnOneNode(t *testing.T) {
	t.Parallel()
	s := newShop(t, 1, 3600)
	n := harness.NewNode(t, pogod(t), "")
	n.Enter(s.LAN, 0)
	s.Nodes, n.PHP = append(s.Nodes, n), s.settings("'shop.test'")
	n.Up()
	first := s.ca.AwaitPage(0, shopDomain)
	_, page, err := s.ca.Get(s.LAN.Addrs[0]+":443", "https://"+s.LAN.Addrs[0], s.ca.Browser(shopDomain))
	if page != "https" {
		t.Errorf("a health check by address: %q, %v", page, err)
	}

	res, _, err := s.ca.Get(s.LAN.Addrs[0]+":443", "https://other.test", s.ca.Browser(shopDomain))
	if err != nil || res.StatusCode != http.StatusMisdirectedRequest {
		t.Errorf("another host: %v, %v", res, err)
	}

	n.Run("backup", s.app+"/backup")
	n.Stop()
	harness.Check(s.T, os.RemoveAll(n.Dir))
	n.Run("restore", s.app+"/backup")
	n.Up()
	if !first.Equal(s.ca.AwaitPage(0, shopDomain)) || s.ca.Orders() != 1 {
		t.Errorf("the backup lacks the certificate: %d orders", s.ca.Orders())
	}
}
