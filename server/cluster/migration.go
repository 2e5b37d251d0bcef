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

const maxLogEnd = 4 << 10

// ErrEarlier is why a member that runs an earlier pogod has not answered.
var ErrEarlier = errors.New("it runs an earlier pogod: stop that, and start this version there")

// LogEnds asks all other nodes for their Config.LogEnd, and returns by id what they said, or why they did not.
// It works before Serve.
func (d *DataFiles) LogEnds(ctx context.Context) (said map[string][]byte, failed map[string]error) {
	said, failed = map[string][]byte{}, map[string]error{}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, p := range d.port.othersAndSeeds() {
		all.Go(func() { // ended by the answer, or by silence
			err := d.port.readFrom(ctx, p, identity.ProtoMigration, func(node string, r io.Reader) error {
				b, err := io.ReadAll(io.LimitReader(r, maxLogEnd))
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

func (d *DataFiles) sendLogEnd(k *conn) {
	defer func() { _ = k.Close() }()
	if d.logEnd != nil {
		if _, err := (paced{k}).Write(d.logEnd()); err == nil {
			_ = k.CloseWrite() // the other side reads the bytes, and then EOF
		}
	}
}
