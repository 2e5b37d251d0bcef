package survey

import (
	"context"
	"slices"
	"sync"

	"pogod/internal/command"
	"pogod/kv"
)

// judgeHolders sets the Holder of each lock. It asks the nodes through which the locks were taken.
func (in Inquiries) judgeHolders(ctx context.Context, locks []kv.Lock) {
	byNode, takers := map[string][]*kv.Lock{}, map[string][][]byte{}
	for i := range locks {
		l := &locks[i]
		l.Holder = kv.HolderUnknown
		if origin, _ := command.DecodeOrigin(l.Origin); origin.Taker != "" {
			byNode[l.Node] = append(byNode[l.Node], l)
			takers[l.Node] = append(takers[l.Node], []byte(origin.Taker))
		}
	}

	var asking sync.WaitGroup
	for node, taken := range byNode {
		asking.Go(func() { // one for each node; ended by its time limit
			found, err := in.ask(ctx, node, inquiry{Takers: takers[node]}, 2*judgeWithin)
			if err != nil || len(found.Holders) != len(taken) {
				return
			}
			for i, l := range taken {
				l.Holder = found.Holders[i]
			}
		})
	}
	asking.Wait()
}

// withoutReleased drops the locks whose holders have released them and ended since the page was read. They would
// look as if they were left behind.
func (a Locks) withoutReleased(ctx context.Context, page []kv.Lock) []kv.Lock {
	return slices.DeleteFunc(page, func(l kv.Lock) bool {
		if l.Holder != kv.HolderEnded {
			return false
		}
		now, _, err := a.Client.Locks(ctx, l.Name, "", 1)
		return err == nil && (len(now) == 0 || now[0].Fence != l.Fence)
	})
}
