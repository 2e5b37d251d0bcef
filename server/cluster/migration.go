package cluster

import (
	"context"
	"errors"
	"io"
	"sync"

	"pogod/server/cluster/identity"
)

// Members with data of the first format tell each other how far their logs go, before raft runs. This package only
// carries what they say: the side that is asked writes it, and closes.

const maxStanding = 4 << 10

// ErrEarlier is why a member that runs an earlier pogod has not answered.
var ErrEarlier = errors.New("it runs an earlier pogod: stop that, and start this version there")

// Standings asks all other nodes for their Config.Standing, and returns by id what they said, or why they did not.
// It works before Serve.
func (c *Cluster) Standings(ctx context.Context) (said map[string][]byte, failed map[string]error) {
	said, failed = map[string][]byte{}, map[string]error{}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, p := range c.othersAndSeeds() {
		all.Go(func() { // ended by the answer, or by silence
			err := c.readFrom(ctx, p, identity.ProtoMigration, func(node string, r io.Reader) error {
				b, err := io.ReadAll(io.LimitReader(r, maxStanding))
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					said[node] = b
				}
				return err
			})
			if identity.LacksProtocol(err) {
				err = ErrEarlier
			}

			mu.Lock()
			defer mu.Unlock()
			failed[p.ID] = err
		})
	}
	all.Wait()
	return said, failed
}

// Address returns where a node was last known to be, or "".
func (c *Cluster) Address(node string) string { return c.table.address(node) }

func (c *Cluster) sendStanding(k *conn) {
	defer func() { _ = k.Close() }()
	if c.cfg.Standing != nil {
		if _, err := (paced{k}).Write(c.cfg.Standing()); err == nil {
			_ = k.CloseWrite() // the other side reads the bytes, and then EOF
		}
	}
}
