//go:build php

package node_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate/certtest"
)

// pebble is a certificate authority on the loopback of a LAN's last host. The LAN has no way out.
type pebble struct {
	t        *testing.T
	lan      *harness.LAN
	host     *harness.Netspace
	dir      string
	roots    *x509.CertPool // of what it issues
	stop     func()
	answered atomic.Int64 // requests for a challenge that all nodes have answered alike
}

const pebbleAddress = "127.0.0.1:14000"

// startPebble starts one whose certificates last so many seconds. Each host reaches it at pebbleAddress.
func startPebble(t *testing.T, lan *harness.LAN, seconds int) *pebble {
	t.Helper()
	nodes := len(lan.Hosts) - 1
	p := &pebble{t: t, lan: lan, host: lan.Hosts[nodes], dir: t.TempDir(), roots: x509.NewCertPool()}
	trusted := certtest.Issue(t, 1, p.file("cert"), p.file("key"))
	harness.WriteFile(t, p.file("config"), fmt.Appendf(nil, `{"pebble": {"listenAddress": %q, "httpPort": 80,
		"managementListenAddress": "127.0.0.1:15000", "certificate": "cert", "privateKey": "key",
		"certificateValidityPeriod": %[2]d, "profiles": {"default": {"validityPeriod": %[2]d}}}}`,
		pebbleAddress, seconds))

	p.run("pebble-challtestsrv", "-dns01=127.0.0.1:8053", "-management=127.0.0.1:8055", "-defaultIPv6=",
		"-http01=", "-https01=", "-tlsalpn01=")
	p.stop = p.run("pebble", "-config=config", "-dnsserver=127.0.0.1:8053")
	balancer := p.listen(p.host, "127.0.0.1:80")
	go func() { _ = http.Serve(balancer, http.HandlerFunc(p.askAll)) }() // ended with its listener
	for _, host := range lan.Hosts[:nodes] {
		go p.forward(p.listen(host, pebbleAddress)) // likewise
	}

	harness.Eventually(t, "pebble has a root", func() bool {
		_, root, _ := p.get("127.0.0.1:15000", "https://127.0.0.1/roots/0", &tls.Config{RootCAs: trusted})
		return p.roots.AppendCertsFromPEM([]byte(root))
	})
	return p
}

func (p *pebble) file(name string) string { return filepath.Join(p.dir, name) }

// orders counts those that it has received.
func (p *pebble) orders() int {
	return strings.Count(string(harness.ReadFile(p.t, p.file("pebble"))), "Added order")
}

func (p *pebble) run(program string, args ...string) (stop func()) {
	log, err := os.Create(p.file(program))
	p.lan.Must(err)
	defer log.Close()

	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = p.dir, log, log
	cmd.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	p.lan.Must(p.host.Do(cmd.Start))

	stop = sync.OnceFunc(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	p.t.Cleanup(func() {
		if stop(); p.t.Failed() {
			p.t.Logf("%s", harness.ReadFile(p.t, log.Name()))
		}
	})
	return stop
}

func (p *pebble) listen(host *harness.Netspace, address string) (ln net.Listener) {
	p.lan.Must(host.Do(func() (err error) {
		ln, err = net.Listen("tcp", address)
		return err
	}))
	p.t.Cleanup(func() { ln.Close() })
	return ln
}

func (p *pebble) dial(address string) (c net.Conn, err error) {
	err = p.host.Do(func() (err error) {
		c, err = net.Dial("tcp", address)
		return err
	})
	return c, err
}

func (p *pebble) forward(ln net.Listener) {
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}
	for node, err := ln.Accept(); err == nil; node, err = ln.Accept() {
		if authority, err := p.dial(pebbleAddress); err != nil {
			node.Close()
		} else { // both end when either side closes
			go pass(node, authority)
			go pass(authority, node)
		}
	}
}

// get asks an address for a URL on a new connection, and follows no redirect.
func (p *pebble) get(address, url string, secure *tls.Config) (*http.Response, string, error) {
	client := http.Client{
		Timeout:       harness.ReadyWithin,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: &http.Transport{
			DisableKeepAlives: true, TLSClientConfig: secure,
			DialContext: func(context.Context, string, string) (net.Conn, error) { return p.dial(address) },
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

// askAll stands where a load balancer would. A challenge passes only if every node answers it.
func (p *pebble) askAll(w http.ResponseWriter, r *http.Request) {
	proof := ""
	for i, node := range p.lan.Addrs[:len(p.lan.Addrs)-1] {
		res, body, err := p.get(node+":80", "http://"+r.Host+r.URL.Path, nil)
		for err != nil && harness.Pause(r.Context(), harness.LookPause) { // it is still starting
			res, body, err = p.get(node+":80", "http://"+r.Host+r.URL.Path, nil)
		}
		if err != nil || res.StatusCode != http.StatusOK || i > 0 && body != proof {
			fmt.Fprintf(w, "node %d answers %q, %v", i, body, err)
			return
		}
		proof = body
	}
	p.answered.Add(1)
	_, _ = io.WriteString(w, proof)
}

// browser trusts what pebble has issued for a domain. It ignores expiry, which a slow machine would reach.
func (p *pebble) browser(domain string) *tls.Config {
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
