package harness

import (
	"maps"
	"os"
	"path/filepath"
)

// FilesPerRepair is how many data files a node may need: the one that it fetches, one more if a kill cuts that off,
// and one from a leader whose log has moved on meanwhile.
const FilesPerRepair = 3

// Transfers follows the data files that a node receives. Those grow with the length of a run, so a wait for the node
// bounds the time without progress, and not the whole.
type Transfers struct{ sizes map[string]int64 }

// GoOn reports whether the node has received more since the last call. Beyond FilesPerRepair that is no progress.
func (t *Transfers) GoOn(n *Node) bool {
	before := maps.Clone(t.sizes)
	if t.sizes == nil {
		t.sizes = map[string]int64{}
	}
	maps.Copy(t.sizes, n.IncomingSizes())
	return !maps.Equal(t.sizes, before) && len(t.sizes) <= FilesPerRepair
}

// IncomingSizes returns those of the data files that the node is receiving, by path.
func (n *Node) IncomingSizes() map[string]int64 {
	sizes := map[string]int64{}
	paths, _ := filepath.Glob(filepath.Join(n.Dir, "received-*.db")) // the pattern is valid
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil { // else its transfer has just ended
			sizes[path] = info.Size()
		}
	}
	return sizes
}
