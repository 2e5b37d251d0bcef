package harness

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"pogod/internal/certificate/certtest"
)

// Pebble is a certificate authority on the loopback of a LAN's last host. The LAN has no way out.
type Pebble struct {
	t     *testing.T
	lan   *LAN
	host  *Netspace
	dir   string
	own   *tls.Config    // for its servers
	roots *x509.CertPool // of what it issues
	Stop  func()
}

const pebbleAddress = "127.0.0.1:14000"

// StartPebble starts one whose certificates last so many seconds. Each host reaches it at pebbleAddress.
// balancer gets its requests for challenges.
func StartPebble(t *testing.T, lan *LAN, seconds int, balancer http.HandlerFunc) *Pebble {
	t.Helper()
	if _, err := exec.LookPath("pebble"); err != nil {
		t.Skipf("needs pebble: %v", err)
	}
	nodes := len(lan.Hosts) - 1
	p := &Pebble{t: t, lan: lan, host: lan.Hosts[nodes], dir: t.TempDir(), roots: x509.NewCertPool()}
	afterAnyRun := time.Now().AddDate(0, 1, 0)
	p.own = &tls.Config{RootCAs: certtest.IssueUntil(t, afterAnyRun, 1, p.file("cert"), p.file("key"))}
	WriteFile(t, p.file("config"), fmt.Appendf(nil, `{"pebble": {"listenAddress": %q, "httpPort": 80,
		"managementListenAddress": "127.0.0.1:15000", "certificate": "cert", "privateKey": "key",
		"certificateValidityPeriod": %[2]d, "profiles": {"default": {"validityPeriod": %[2]d}}}}`,
		pebbleAddress, seconds))

	p.run("pebble-challtestsrv", "-dns01=127.0.0.1:8053", "-management=127.0.0.1:8055", "-defaultIPv6=",
		"-http01=", "-https01=", "-tlsalpn01=")
	p.Stop = p.run("pebble", "-config=config", "-dnsserver=127.0.0.1:8053")
	plain := p.listen(p.host, "127.0.0.1:80")
	go func() { _ = http.Serve(plain, balancer) }() // ended with its listener
	for _, host := range lan.Hosts[:nodes] {
		go p.forward(p.listen(host, pebbleAddress)) // likewise
	}

	Eventually(t, "pebble has a root", func() bool {
		_, root, _ := p.Get("127.0.0.1:15000", "https://127.0.0.1/roots/0", p.own)
		return p.roots.AppendCertsFromPEM([]byte(root))
	})
	return p
}

func (p *Pebble) file(name string) string { return filepath.Join(p.dir, name) }

// Settings returns the keys of [web] with which a node orders here.
func (p *Pebble) Settings() string {
	return fmt.Sprintf("acme_directory = 'https://%s/dir'\nacme_root = %q\n", pebbleAddress, p.file("cert"))
}

// Orders counts those that it has received.
func (p *Pebble) Orders() int {
	return strings.Count(string(ReadFile(p.t, p.file("pebble"))), "Added order")
}

// Revoked reports whether it has revoked a certificate.
func (p *Pebble) Revoked(c *x509.Certificate) bool {
	url := fmt.Sprintf("https://127.0.0.1/cert-status-by-serial/%x", c.SerialNumber)
	_, body, err := p.Get("127.0.0.1:15000", url, p.own)
	Check(p.t, err)
	var doc struct{ Status string }
	Check(p.t, json.Unmarshal([]byte(body), &doc))
	return doc.Status == "Revoked"
}

func (p *Pebble) run(program string, args ...string) (stop func()) {
	log, err := os.Create(p.file(program))
	Check(p.t, err)
	defer log.Close()

	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = p.dir, log, log
	cmd.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	Check(p.t, p.host.Do(cmd.Start))

	stop = sync.OnceFunc(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	endWithVerdict(p.t)
	p.t.Cleanup(func() {
		if stop(); p.t.Failed() {
			said := ReadFile(p.t, log.Name())
			showOutput(p.t, program, string(said[max(0, len(said)-4000):]))
		}
	})
	return stop
}

func (p *Pebble) listen(host *Netspace, address string) (ln net.Listener) {
	Check(p.t, host.Do(func() (err error) {
		ln, err = net.Listen("tcp", address)
		return err
	}))
	p.t.Cleanup(func() { ln.Close() })
	return ln
}

// Dial connects from its host.
func (p *Pebble) Dial(address string) (c net.Conn, err error) {
	err = p.host.Do(func() (err error) {
		c, err = net.Dial("tcp", address)
		return err
	})
	return c, err
}

func (p *Pebble) forward(ln net.Listener) {
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}
	for node, err := ln.Accept(); err == nil; node, err = ln.Accept() {
		if authority, err := p.Dial(pebbleAddress); err != nil {
			node.Close()
		} else { // both end when either side closes
			go pass(node, authority)
			go pass(authority, node)
		}
	}
}

// Get asks an address for a URL on a new connection, and follows no redirect.
func (p *Pebble) Get(address, url string, secure *tls.Config) (*http.Response, string, error) {
	client := http.Client{
		Timeout:       ReadyWithin,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: &http.Transport{
			DisableKeepAlives: true, TLSClientConfig: secure,
			DialContext: func(context.Context, string, string) (net.Conn, error) { return p.Dial(address) },
		},
	}
	res, err := client.Get(url)
	if err != nil {
		return nil, "", err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	return res, string(body), err
}

// Browser trusts what pebble has issued for a domain. It ignores expiry, which a slow machine would reach.
func (p *Pebble) Browser(domain string) *tls.Config {
	return &tls.Config{InsecureSkipVerify: true, VerifyConnection: func(s tls.ConnectionState) error {
		leaf, chain := s.PeerCertificates[0], x509.NewCertPool()
		for _, c := range s.PeerCertificates[1:] {
			chain.AddCert(c)
		}
		_, err := leaf.Verify(x509.VerifyOptions{
			DNSName: domain, Roots: p.roots, Intermediates: chain, CurrentTime: leaf.NotAfter,
		})
		return err
	}}
}

// SchemePage is an index script for Page.
const SchemePage = `<?php echo $_SERVER['REQUEST_SCHEME'];`

// Page asks a host for SchemePage, and returns its certificate.
func (p *Pebble) Page(host int, domain string) (*x509.Certificate, error) {
	res, body, err := p.Get(p.lan.Addrs[host]+":443", "https://"+domain, p.Browser(domain))
	if err != nil {
		return nil, err
	}
	if body != "https" {
		return nil, fmt.Errorf("%s: %s", res.Status, body)
	}
	return res.TLS.PeerCertificates[0], nil
}

// AwaitPage repeats Page until it works.
func (p *Pebble) AwaitPage(host int, domain string) (cert *x509.Certificate) {
	p.t.Helper()
	var err error
	Until(p.t, func() bool {
		cert, err = p.Page(host, domain)
		return err == nil
	}, func() string { return fmt.Sprintf("node %d does not serve %s: %v", host, domain, err) })
	return cert
}
