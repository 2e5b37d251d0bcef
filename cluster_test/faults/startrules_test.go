package faults_test

import (
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestWipedJoinFoundsNoSecondCluster has five voters, of which [cluster] join names three. Those start without their
// volumes. The other two have no join by then.
func TestWipedJoinFoundsNoSecondCluster(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 2)
	named := c.Nodes[:3]
	for host := 3; host < 5; host++ {
		n := emptyNode(c, host, fmt.Sprint("n", host), foundingSecret)
		n.Cluster = strings.Replace(n.Cluster, "bootstrap_expect = 3\n", "", 1)
		c.Nodes = append(c.Nodes, n)
	}
	for _, n := range c.Nodes {
		n.Start()
	}
	pushAndCount(c, 1)

	for _, n := range c.Nodes {
		n.Kill()
	}
	for _, n := range c.Nodes[3:] {
		n.Cluster = ""
		n.Start()
	}
	for _, n := range c.Nodes[3:] {
		harness.Eventually(t, "it runs", func() bool {
			_, err := n.Document(t.Context(), "")
			return err == nil
		})
	}
	for _, n := range named {
		harness.Check(c.T, os.Rename(n.Dir, n.Dir+".unmounted"))
		n.Start()
	}
	for _, n := range named {
		n.Logged(t, "the cluster has no majority", "the volume is mounted")
	}
	if n := authorities(named...); n != 0 {
		t.Fatalf("the empty nodes have %d clusters", n)
	}

	for _, n := range named {
		wipeDisk(n)
		harness.Check(c.T, os.Rename(n.Dir+".unmounted", n.Dir))
	}
	for _, n := range named {
		n.Start()
	}
	pushAndCount(c, 2)
}

func TestJoinWithoutASecretAndRestoreWithOne(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()
	n.Caller(link.RoleTool, "test").MustPush(harness.QueueLater, "kept")
	n.Run("backup", n.Home+"/backup")
	n.Stop()

	n.PHP = fmt.Sprintf("[cluster]\nlisten = %q\njoin = ['127.0.0.1:1']\n", harness.FreeAddress(t))
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	for _, data := range []string{"has a restored backup or the data of a single node", "is empty"} {
		if said := n.Refused("serve"); !strings.Contains(said, data) || !strings.Contains(said, "does not start alone") {
			t.Fatal(said)
		}
		wipeDisk(n)
	}

	n.Env = []string{foundingSecret}
	if said := n.Run("restore", "--paused=false", n.Home+"/backup"); !strings.Contains(said, "pogod cluster init") {
		t.Error(said)
	}
	n.Run("cluster", "init")
	n.Up()
	if got := n.Figures(harness.QueueLater).Pending; got != 1 {
		t.Errorf("%d jobs", got)
	}
}

// TestWorkerNodeRejoinsWhenItsCertificateExpires cuts it off meanwhile, so that no voter renews it.
func TestWorkerNodeRejoinsWhenItsCertificateExpires(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 1)
	voter := c.Nodes[0]
	harness.Check(c.T, voter.Configure())
	voter.Run("cluster", "init")
	voter.Up()
	w := emptyNode(c, 3, "w", credential(voter, "pool"))
	w.Up()
	id := w.ID()
	w.Kill()

	ways := []harness.Way{{From: 3, To: 0}, {From: 0, To: 3}}
	for _, way := range ways {
		c.LAN.Cut(way)
	}
	putCertificate(w, endingAt(voter, ownCertificate(w), time.Now().Add(3*time.Second)))
	w.Start()
	w.Logged(t, "is in no cluster yet", "i/o timeout")
	for _, way := range ways {
		c.LAN.Heal(way)
	}
	w.Serving()
	if w.ID() == id {
		t.Error("it has its old id")
	}
}

// endingAt has a voter sign a certificate again, with another end.
func endingAt(voter *harness.Node, c *x509.Certificate, end time.Time) *x509.Certificate {
	t := voter.T
	ca, err := x509.ParseCertificate(pemFile(voter, "ca.pem"))
	if err != nil {
		t.Fatal(err)
	}
	key, err := x509.ParsePKCS8PrivateKey(pemFile(voter, "ca-key.pem"))
	if err != nil {
		t.Fatal(err)
	}

	c.NotAfter = end
	der, err := x509.CreateCertificate(rand.Reader, c, ca, c.PublicKey.(*ecdsa.PublicKey), key)
	if err != nil {
		t.Fatal(err)
	}
	return &x509.Certificate{Raw: der}
}
