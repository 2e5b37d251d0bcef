package cluster

import (
	"context"
	"slices"
)

// queuesPerRequest is how many queues one request names. The answer has a bit for each.
const queuesPerRequest = 64

// Unwanted asks another member from which of these queues it takes no jobs. It fails with ErrDeclined when that node
// cannot be reached or is still starting, and while not all members know the request.
func (c *Cluster) Unwanted(ctx context.Context, node string, queues []string) (unwanted []string, err error) {
	pc := c.connTo(node)
	if pc == nil {
		return nil, declined("node %s is not a reachable member", node)
	}

	// One request at a time leaves the connection's room to pushes.
	for some := range slices.Chunk(queues, queuesPerRequest) {
		b := appendUint(newFrame(opUnwanted, 256), uint64(len(some)))
		for _, name := range some {
			b = appendBytes(b, name)
		}
		a, err := pc.requestOf(b).wait(ctx)
		if err != nil {
			return nil, err
		}

		for i, name := range some {
			if a.value>>i&1 != 0 {
				unwanted = append(unwanted, name)
			}
		}
	}
	return unwanted, nil
}

// beginUnwanted is beginRequest for opUnwanted.
func (c *Cluster) beginUnwanted(body *fields) func() (answer, error) {
	var queues []string
	body.list(queuesPerRequest, func() { queues = append(queues, string(body.bytes())) })

	return func() (a answer, _ error) {
		unwanted, known := c.services.Unwanted(queues)
		if !known {
			return a, declined("node %s is starting", c.cfg.Identity.Node)
		}
		for i, name := range queues {
			if slices.Contains(unwanted, name) {
				a.value |= 1 << i
			}
		}
		return a, nil
	}
}
