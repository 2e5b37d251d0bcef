package cluster

import "context"

// Reload asks another member to start new PHP hosts, and waits for the result. It fails with ErrDeclined when that node
// cannot be reached or is still starting. A change of the leader does not affect it.
func (c *Cluster) Reload(ctx context.Context, node string) error {
	pc := c.connTo(node)
	if pc == nil {
		return declined("node %s is not a reachable member: `pogod cluster members` lists the members", node)
	}
	_, err := pc.requestOf(newFrame(opReload, 0)).wait(ctx)
	return err
}
