//go:build samples

package faults_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"pogod/cluster_test/harness"
)

// diskSnapshot is the disks of some nodes at one moment.
type diskSnapshot struct {
	nodes []*harness.Node
	held  []string // by the cluster at that moment
}

// snapshot takes one between a kill and a start, and waits until the members know of that start. Otherwise nobody
// could tell the snapshot from the present disks.
func (c *cell) snapshot(nodes ...*harness.Node) diskSnapshot {
	c.T.Helper()
	for _, n := range nodes {
		n.Kill()
	}
	for _, n := range nodes {
		imageDisk(c.T, n.Dir, snapshotDir(n))
	}
	c.up(nodes...)
	c.Whole()

	for _, n := range nodes {
		was := readNodeFile(snapshotDir(n))
		for _, member := range c.Nodes {
			harness.Eventually(c.T, "the members know of the start", func() bool {
				return member == n || knownOpening(member, was.ID) > was.Announced
			})
		}
	}
	return diskSnapshot{nodes, slices.Clone(c.held)}
}

func snapshotDir(n *harness.Node) string { return filepath.Join(n.Home, "snapshot") }

// putBack kills the nodes, and rolls their disks back.
func (s diskSnapshot) putBack() {
	for _, n := range s.nodes {
		wipeDisk(n)
		if err := os.Rename(snapshotDir(n), n.Dir); err != nil {
			n.T.Fatal(err)
		}
	}
}

// goOnFrom starts voters that were rolled back. They take more jobs than they have lost, so that the length of their
// log proves nothing.
func (c *cell) goOnFrom(s diskSnapshot) {
	c.T.Helper()
	c.held = s.held
	c.up(s.nodes...)
	for range 30 {
		c.pushPadded(0)
	}
	c.push()
}

func peersFile(n *harness.Node) string { return filepath.Join(n.Dir, "cluster/peers.json") }

// knownOpening returns the last opening number that a node has stored of another.
func knownOpening(n *harness.Node, id string) uint64 {
	n.T.Helper()
	var doc struct {
		Peers []struct {
			ID      string
			Version uint64
		}
	}
	if err := json.Unmarshal(harness.ReadFile(n.T, peersFile(n)), &doc); err != nil {
		n.T.Fatal(err)
	}
	for _, p := range doc.Peers {
		if p.ID == id {
			return p.Version
		}
	}
	return 0
}

// forgetPeer takes an id out of the peer table of a stopped node, as time does with the removal of a worker node, and a
// full table with any.
func forgetPeer(n *harness.Node, id string) {
	n.T.Helper()
	var doc map[string][]json.RawMessage
	if err := json.Unmarshal(harness.ReadFile(n.T, peersFile(n)), &doc); err != nil {
		n.T.Fatal(err)
	}
	named := func(peer json.RawMessage) bool { return bytes.Contains(peer, []byte(id)) }
	doc["peers"] = slices.DeleteFunc(doc["peers"], named)
	harness.WriteFile(n.T, peersFile(n), harness.Must(json.Marshal(doc)))
}
