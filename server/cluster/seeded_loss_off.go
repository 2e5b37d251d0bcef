//go:build !seeded

package cluster

import "github.com/hashicorp/raft"

// The losses of seeded_loss.go are not in this build: these functions compile away.

func lossy(t transport) raft.Transport   { return t }
func loseRequest(*peerConn, frame) error { return nil }
func loseAnswer(*peerConn, uint64) bool  { return false }
