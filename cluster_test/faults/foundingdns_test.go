package faults_test

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync/atomic"
	"testing"

	"golang.org/x/net/dns/dnsmessage"

	"pogod/cluster_test/harness"
)

// TestClusterBehindOneName has the nodes find each other by one DNS name, whose addresses appear one by one. Then all
// voters move at once, as pods do, while a worker node runs on.
func TestClusterBehindOneName(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 2)
	dns, publish := startNameServer(c, voters+1)
	start := func(n *harness.Node) {
		n.Bin, n.Env = harness.Build(t, "seeded"), append(n.Env, "POGOD_SEEDED_DNS="+dns)
		n.Cluster = "bootstrap_expect = 3\njoin = ['voters.test:8083']\n"
		n.Start()
	}

	for _, n := range c.Nodes {
		start(n)
	}
	c.Nodes[0].Logged(t, "the name has no address")
	publish(c.LAN.Addrs[:2])
	c.Nodes[0].Logged(t, "leads to 2")
	if n := authorities(c.Nodes...); n != 0 {
		t.Fatalf("%d clusters, while two nodes do not know the third", n)
	}
	publish(c.LAN.Addrs[:voters])
	c.Nodes = append(c.Nodes, emptyNode(c, voters, "w", credential(c.Nodes[0], "pool")))
	start(c.Nodes[voters])
	pushAndCount(c, 1)

	for i, n := range c.Nodes[:voters] {
		n.Kill()
		c.LAN.Move(i, fmt.Sprint("10.83.0.", 50+i))
	}
	for _, n := range c.Nodes[:voters] {
		n.Start()
	}
	c.Nodes[0].Logged(t, "no member can be reached at an address of [cluster] join")
	publish(c.LAN.Addrs[:voters])
	pushAndCount(c, 2)
}

// startNameServer answers for every name with the addresses that were published last.
func startNameServer(c *harness.Cluster, host int) (address string, publish func([]string)) {
	var conn net.PacketConn
	harness.Check(c.T, c.LAN.Hosts[host].Do(func() (err error) {
		conn, err = net.ListenPacket("udp", c.LAN.Addrs[host]+":53")
		return err
	}))
	c.T.Cleanup(func() { conn.Close() })

	var published atomic.Pointer[[]string]
	published.Store(new([]string))
	go func() { // ended with conn
		b := make([]byte, 1500)
		for n, from, err := conn.ReadFrom(b); err == nil; n, from, err = conn.ReadFrom(b) {
			_, _ = conn.WriteTo(answerName(b[:n], *published.Load()), from) // otherwise the node asks again
		}
	}()
	return conn.LocalAddr().String(), func(all []string) { published.Store(new(slices.Clone(all))) }
}

func answerName(question []byte, addresses []string) []byte {
	var m dnsmessage.Message
	if m.Unpack(question) != nil {
		return nil
	}

	m.Response, m.Authoritative = true, true
	for _, address := range addresses {
		if q := m.Questions[0]; q.Type == dnsmessage.TypeA {
			m.Answers = append(m.Answers, dnsmessage.Resource{
				Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class},
				Body:   &dnsmessage.AResource{A: netip.MustParseAddr(address).As4()},
			})
		}
	}
	answer, _ := m.Pack() // it has what was unpacked
	return answer
}
