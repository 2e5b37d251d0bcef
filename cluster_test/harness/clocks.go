package harness

import (
	"os"
	"path/filepath"
	"time"
)

// SkewEnv names the file that says how wrong the clock of a node is that was built with the
// patches; see package controls.
const SkewEnv = "POGOD_SEEDED_CLOCK"

// SkewFile is the file that SkewEnv is to name.
func (n *Node) SkewFile() string { return filepath.Join(n.Home, "skew") }

// Skew sets the node's clock to be wrong by d.
func (n *Node) Skew(d time.Duration) {
	n.T.Helper()
	WriteFile(n.T, n.SkewFile()+".new", []byte(d.String()))
	if err := os.Rename(n.SkewFile()+".new", n.SkewFile()); err != nil {
		n.T.Fatal(err)
	}
}
