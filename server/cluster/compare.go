package cluster

import (
	"context"
	"math"
)

// AskToCompare asks the leader for a comparison of the members' states at a later entry than after. If no majority
// agrees, the state of the trusted node is to count; "" is none. It does not wait for the comparison.
func (c *Cluster) AskToCompare(ctx context.Context, after uint64, trusted string) error {
	request := appendBytes(appendUint(newFrame(opCompare, 64), after), trusted)
	_, err := c.onLeader(ctx, request, func() (answer, error) { return c.compareHere(after, trusted) })
	return err
}

func (c *Cluster) compareHere(after uint64, trusted string) (answer, error) {
	c.services.Compare(after, trusted)
	return answer{}, nil
}

// comparison reads the body of opCompare.
func (f *fields) comparison() (after uint64, trusted string) {
	after = f.uint(math.MaxUint64)
	return after, string(f.bytes())
}

// Digest asks another member how far it is with hashing its state at an entry. This package does not look into the
// answer.
func (c *Cluster) Digest(ctx context.Context, node string, entry uint64) ([]byte, error) {
	pc := c.connTo(node)
	if pc == nil {
		return nil, declined("it cannot be reached")
	}
	a, err := pc.requestOf(appendUint(newFrame(opDigest, 16), entry)).wait(ctx)
	return []byte(a.text), err
}
