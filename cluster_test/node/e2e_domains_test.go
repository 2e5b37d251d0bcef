//go:build php

package node_test

import (
	"crypto/x509"
	"flag"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
)

var withPebble = flag.Bool("pebble", false, "order certificates from pebble, which must be installed")

const shopDomain = "shop.test"

// shop is nodes with [web] domains, and their authority.
type shop struct {
	*harness.Cluster
	ca *pebble
}

// newShop returns nodes that have yet to start. Their certificates last so many seconds.
func newShop(t *testing.T, nodes, seconds int) *shop {
	t.Helper()
	if !*withPebble {
		t.Skip("run make test-https")
	}
	lan := harness.NewLAN(t, nodes+1)
	s := &shop{&harness.Cluster{T: t, LAN: lan}, startPebble(t, lan, seconds)}
	lan.Must(os.Mkdir(s.ca.file("public"), 0o700))
	harness.WriteFile(t, s.ca.file("public/index.php"), []byte(`<?php echo $_SERVER['REQUEST_SCHEME'];`))
	harness.WriteFile(t, s.ca.file("queue-worker.php"), []byte(`<?php while (frankenphp_handle_request(fn () => 0));`))
	return s
}

func (s *shop) settings(domains string) string {
	return fmt.Sprintf("[php]\napp = %q\n[web]\nprocesses = 1\ndomains = [%s]\nacme_directory = 'https://%s/dir'\n"+
		"acme_root = %q\n[[websocket.app]]\nid = 'shop'\nkey = 'key'\nsecret = 'secret'\n",
		s.ca.dir, domains, pebbleAddress, s.ca.file("cert"))
}

func (s *shop) reload(domains string) {
	for _, n := range s.Nodes {
		n.PHP = s.settings(domains)
		s.LAN.Must(n.Configure())
		n.Run("config", "reload")
	}
}

// page asks a node for a page, and returns its certificate.
func (s *shop) page(node int, domain string) (*x509.Certificate, error) {
	res, body, err := s.ca.get(s.LAN.Addrs[node]+":443", "https://"+domain, s.ca.browser(domain))
	if err != nil {
		return nil, err
	}
	if body != "https" {
		return nil, fmt.Errorf("%s: %s", res.Status, body)
	}
	return res.TLS.PeerCertificates[0], nil
}

func (s *shop) awaitPage(node int, domain string) (cert *x509.Certificate) {
	s.T.Helper()
	var err error
	harness.Until(s.T, func() bool {
		cert, err = s.page(node, domain)
		return err == nil
	}, func() string { return fmt.Sprintf("node %d does not serve %s: %v", node, domain, err) })
	return cert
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
	for i := range 3 {
		s.Add(pogod(t), i, func(n *harness.Node) { n.PHP = s.settings("") })
	}
	s.Whole()
	for _, n := range s.Nodes {
		n.Kill()
		n.PHP = s.settings("'Shop.Test.'")
		n.Start()
	}

	first := s.awaitPage(0, shopDomain)
	same := first.Equal(s.awaitPage(1, shopDomain)) && first.Equal(s.awaitPage(2, shopDomain))
	orders, due := s.ca.orders(), first.NotBefore.Add(first.NotAfter.Sub(first.NotBefore)*2/3)
	if (orders != 1 || !same) && time.Now().Before(due) || s.ca.answered.Load() == 0 {
		t.Fatalf("%d orders, %d challenges, the same certificate: %t", orders, s.ca.answered.Load(), same)
	}

	s.renewsUnderLoad(first)
	s.reload("'shop.test', 'Bücher.test'")
	for i := range s.Nodes {
		s.awaitPage(i, "xn--bcher-kva.test")
	}
	s.servesWithoutAuthority()

	for _, n := range s.Nodes {
		n.Kill()
	}
	s.Nodes[2].Start()
	s.awaitStatus(2, `"shop.test"`)
	s.awaitPage(2, shopDomain)
	if _, err := s.Nodes[2].Get(t.Context(), "/readyz"); err == nil {
		t.Error("a lone node has a quorum")
	}
}

func (s *shop) renewsUnderLoad(first *x509.Certificate) {
	dialer := websocket.Dialer{
		TLSClientConfig: s.ca.browser(shopDomain),
		NetDial:         func(string, string) (net.Conn, error) { return s.ca.dial(s.LAN.Addrs[1] + ":443") },
	}
	ws, _, err := dialer.Dial("wss://shop.test/app/key?protocol=7", nil)
	s.LAN.Must(err)
	defer ws.Close()
	hears(s.T, ws, "connection_established")

	requests := 0
	harness.Eventually(s.T, "all nodes have a new certificate", func() bool {
		renewed := true
		for i := range s.Nodes {
			cert, err := s.page(i, shopDomain)
			s.LAN.Must(err)
			renewed = renewed && cert.NotAfter.After(first.NotAfter)
			requests++
		}
		return renewed
	})
	subscribeHub(s.T, ws, "a")
	s.T.Logf("%d requests until the renewal; %d orders so far", requests, s.ca.orders())
}

func (s *shop) servesWithoutAuthority() {
	const failed = "late.test has no certificate yet, and the last order has failed"
	s.ca.stop()
	s.reload("'shop.test', 'late.test'")
	s.awaitStatus(0, failed)

	// Without its files, the node takes the certificate from the replicated state.
	n := s.Nodes[0]
	n.Stop()
	s.LAN.Must(os.RemoveAll(filepath.Join(n.Dir, "https")))
	n.Up()
	s.awaitPage(0, shopDomain)
	s.awaitStatus(0, failed)
	n.Logged(s.T, "WARN", failed)
	if said, _ := n.Try("doctor"); !strings.Contains(said, failed) ||
		!strings.Contains(said, ":443 is in use, by the running node") {
		s.T.Errorf("the doctor says:\n%s", said)
	}
}

// A single node orders nothing at feature level 1. Its backup has what it orders later.
func TestDomainsOnOneNode(t *testing.T) {
	t.Parallel()
	s := newShop(t, 1, 3600)
	n := harness.NewNode(t, pogod(t), "")
	n.Enter(s.LAN, 0)
	s.Nodes, n.PHP, n.Settings = append(s.Nodes, n), s.settings("'shop.test'"), "feature_level = 1\n"
	n.Up()
	s.awaitStatus(0, "the cluster is below feature level 2")
	if n.Stop(); s.ca.orders() != 0 {
		t.Error("it has ordered what it cannot store")
	}

	n.Settings = ""
	n.Up()
	first := s.awaitPage(0, shopDomain)
	if _, _, err := s.ca.get(s.LAN.Addrs[0]+":443", "https://"+s.LAN.Addrs[0], s.ca.browser(shopDomain)); err != nil {
		t.Errorf("a health check by address: %v", err)
	}

	n.Run("backup", s.ca.file("backup"))
	n.Stop()
	s.LAN.Must(os.RemoveAll(n.Dir))
	n.Run("restore", s.ca.file("backup"))
	n.Up()
	if !first.Equal(s.awaitPage(0, shopDomain)) || s.ca.orders() != 1 {
		t.Errorf("the backup lacks the certificate: %d orders", s.ca.orders())
	}
}
