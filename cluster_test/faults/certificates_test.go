package faults_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// pemFile reads the one block of a file of the node's cluster folder.
func pemFile(n *harness.Node, name string) []byte {
	n.T.Helper()
	b := harness.ReadFile(n.T, filepath.Join(n.Dir, "cluster", name))
	block, _ := pem.Decode(b)
	if block == nil {
		n.T.Fatalf("%s of the node is no PEM file", name)
	}
	return block.Bytes
}

// ownCertificate is that in the node's file.
func ownCertificate(n *harness.Node) *x509.Certificate {
	n.T.Helper()
	c, err := x509.ParseCertificate(pemFile(n, "node.pem"))
	if err != nil {
		n.T.Fatal(err)
	}
	return c
}

// signed makes a certificate like the node's own, by its cluster's authority, that is good
// from begin to end.
func signed(n *harness.Node, pub *ecdsa.PublicKey, begin, end time.Time) *x509.Certificate {
	n.T.Helper()
	ca, err := x509.ParseCertificate(pemFile(n, "ca.pem"))
	if err != nil {
		n.T.Fatal(err)
	}
	key, err := x509.ParsePKCS8PrivateKey(pemFile(n, "ca-key.pem"))
	if err != nil {
		n.T.Fatal(err)
	}
	own := ownCertificate(n)
	if pub == nil {
		pub = own.PublicKey.(*ecdsa.PublicKey)
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		Subject: own.Subject, DNSNames: own.DNSNames, KeyUsage: own.KeyUsage, ExtKeyUsage: own.ExtKeyUsage,
		BasicConstraintsValid: true,
		NotBefore:             begin, NotAfter: end,
	}, ca, pub, key)
	if err != nil {
		n.T.Fatal(err)
	}
	c, err := x509.ParseCertificate(der)
	if err != nil {
		n.T.Fatal(err)
	}
	return c
}

// putCertificate replaces the node's file at once.
func putCertificate(n *harness.Node, c *x509.Certificate) {
	n.T.Helper()
	path := filepath.Join(n.Dir, "cluster", "node.pem")
	err := os.WriteFile(path+".new", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw}), 0o600)
	if err == nil {
		err = os.Rename(path+".new", path)
	}
	if err != nil {
		n.T.Fatal(err)
	}
}

// greets connects to the node's cluster port with a certificate, and returns the one that
// the node shows, and how it ended that connection if it did.
func greets(n *harness.Node, own tls.Certificate) (shown *x509.Certificate, err error) {
	n.T.Helper()
	var nc net.Conn
	if err := n.Within(func() (err error) { nc, err = net.Dial("tcp", n.Addr); return err }); err != nil {
		n.T.Fatal(err)
	}
	defer nc.Close()
	c := tls.Client(nc, &tls.Config{
		InsecureSkipVerify: true, NextProtos: []string{"pogod-peer/1"}, MinVersion: tls.VersionTLS13,
		Certificates: []tls.Certificate{own},
		VerifyConnection: func(s tls.ConnectionState) error {
			shown = s.PeerCertificates[0]
			return nil
		},
	})
	if err := nc.SetDeadline(time.Now().Add(harness.ReadyWithin)); err != nil {
		n.T.Fatal(err)
	}
	if err := c.Handshake(); err != nil {
		return shown, err
	}
	_, err = c.Read(make([]byte, 1)) // whether it was accepted
	return shown, err
}

// turnsAway checks that the node refuses who shows that certificate, and says why in its log,
// which has such a line every ten seconds at most.
func turnsAway(n *harness.Node, c tls.Certificate, why string) {
	n.T.Helper()
	harness.Eventually(n.T, "its log says: "+why, func() bool {
		if _, err := greets(n, c); err == nil || !strings.Contains(err.Error(), "bad certificate") {
			n.T.Fatalf("who is refused as %q is told: %v", why, err)
		}
		b, err := os.ReadFile(n.LogPath())
		return err == nil && strings.Contains(string(b), why)
	})
}

// TestClusterCertificatesAreRenewedWithoutAStop gives the nodes certificates that live for
// seconds, under load. They take them over as they run, renew them before they end, and go on
// beyond the end: a node that is restarted then links with the others both ways. No call
// fails for it, and there is no election. Who shows a certificate that has ended, or one of
// elsewhere, is refused by the others, who say why.
func TestClusterCertificatesAreRenewedWithoutAStop(t *testing.T) {
	t.Parallel()

	// A busy machine causes an election now and then. One that the certificates cause comes in every cluster.
	const clusters = 4
	for i := range clusters {
		elected := false
		if !t.Run(fmt.Sprint(i), func(t *testing.T) { elected = renewUnderLoad(t) }) || !elected {
			return
		}
	}
	t.Errorf("there was an election in each of %d clusters", clusters)
}

// renewUnderLoad checks all but the election, and reports whether there was one.
func renewUnderLoad(t *testing.T) (elected bool) {
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	l := c.UsualLoad(pushRate)
	term := c.Term()

	const life = 9 * time.Second // renewed with three left
	begin := time.Now().Truncate(time.Second)
	end := begin.Add(life)
	short := map[*harness.Node]*x509.Certificate{}
	for _, n := range c.Nodes {
		short[n] = signed(n, nil, begin, end)
		putCertificate(n, short[n])
	}
	testCertificatesAreRenewed(t, c, short, end)
	harness.Pause(t.Context(), time.Until(end)+time.Second)
	testExpiredCertificateIsNotLoaded(t, c.Nodes[0], short[c.Nodes[0]])

	i := (c.Leader() + 1) % 3
	restartNow(c, l, i, 1, c.Nodes[i].Start)
	elected = c.Term() != term

	testBadCertificatesAreRefused(t, c, i, begin, end)
	unharmed(c, l)
	return elected
}

// Each node shows its short certificate, and renews it before its end.
func testCertificatesAreRenewed(
	t *testing.T, c *harness.Cluster, short map[*harness.Node]*x509.Certificate, end time.Time,
) {
	for i, n := range c.Nodes {
		harness.Eventually(t, fmt.Sprint("node ", i, " shows the short one"), func() bool {
			shown, _ := greets(n, tls.Certificate{})
			return shown != nil && shown.Equal(short[n])
		})
	}

	for i, n := range c.Nodes {
		harness.Eventually(t, fmt.Sprint("node ", i, " has renewed it, and shows that"), func() bool {
			shown, _ := greets(n, tls.Certificate{})
			return shown != nil && !shown.Equal(short[n]) && shown.Equal(ownCertificate(n))
		})
		if st, err := os.Stat(filepath.Join(n.Dir, "cluster", "node.pem")); err != nil || !st.ModTime().Before(end) {
			t.Errorf("node %d renewed it only after its end, at %s: %v", i, st.ModTime(), err)
		}
		if left := time.Until(ownCertificate(n).NotAfter); left < 2*365*24*time.Hour {
			t.Errorf("the new one of node %d lives for %s", i, left)
		}
		n.Logged(t, "the certificate of this node was renewed")
	}
}

// The node keeps its certificate, and says so while the expired one is in its files.
func testExpiredCertificateIsNotLoaded(t *testing.T, n *harness.Node, expired *x509.Certificate) {
	own := ownCertificate(n)
	putCertificate(n, expired)

	n.Logged(t, "cannot be loaded from its files or renewed: the previous certificate stays",
		"is not valid by this machine's clock")
	if note := readyNote(n); !strings.Contains(note, "the certificate of this node, which expires at ") {
		t.Errorf("it is not in the notes: %q", note)
	}
	line := n.AwaitVerdict("member_certificate", api.Warning)
	if shown, _ := greets(n, tls.Certificate{}); !shown.Equal(own) {
		t.Error("it is shown")
	}
	if doc, err := n.Document(t.Context(), ""); err != nil || !doc.Node.CertificateExpiresAt.Equal(own.NotAfter) {
		t.Errorf("it is said to end at %s, not %s: %v", doc.Node.CertificateExpiresAt, own.NotAfter, err)
	}

	putCertificate(n, own)
	n.AwaitCleared("member_certificate", line)
}

// The other nodes refuse an expired and a foreign certificate in the name of node i.
func testBadCertificatesAreRefused(t *testing.T, c *harness.Cluster, i int, begin, end time.Time) {
	n := c.Nodes[i]
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	ended := signed(n, &key.PublicKey, begin, end)
	foreign := *ended // the names of a member, signed by itself
	foreign.NotAfter = time.Now().Add(time.Hour)
	der, err := x509.CreateCertificate(rand.Reader, &foreign, &foreign, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}

	turnsAway(c.Nodes[(i+1)%3], tls.Certificate{Certificate: [][]byte{ended.Raw}, PrivateKey: key},
		"the certificate of node "+n.ID()+" is not valid by this machine's clock")
	turnsAway(c.Nodes[(i+2)%3], tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key},
		"the peer does not belong to this cluster: node "+n.ID()+" claims to")
}
