package cluster

import "context"

// Reload has another member start new PHP hosts, and waits for the result. It fails with ErrDeclined when that node
// cannot be asked. A change of the leader does not affect it.
func (c *Cluster) Reload(ctx context.Context, node string) error {
	pc := c.connTo(node)
	if pc == nil {
		return declined("node %s is no member that can be reached: `pogod cluster members` lists them", node)
	}
	_, err := pc.requestOf(newFrame(opReload, 0)).wait(ctx)
	return err
}
