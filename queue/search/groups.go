package search

import (
	"cmp"
	"context"
	"slices"

	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/storage"
)

func largerGroup(a, b queuejson.GroupStatus) int {
	return cmp.Or(cmp.Compare(b.Pending+b.Reserved, a.Pending+a.Reserved), cmp.Compare(a.Group, b.Group))
}

// Groups returns the largest groups of a queue that have jobs or a hold, up to limit. It reads all groups, and blocks
// no push. Errors as with List.
func (l *Lister) Groups(ctx context.Context, name string, limit int) ([]queuejson.GroupStatus, error) {
	if err := l.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, err
	}

	var groups *queue.GroupReader
	err := l.replica.Inspect(func(s *queue.Reader, _ *storage.Tx) (err error) {
		groups, err = s.Groups(name)
		return err
	})
	largest := []queuejson.GroupStatus{}
	if err != nil || groups == nil {
		return largest, err
	}

	now := l.replica.ClusterTime()
	err = l.replica.View(func(tx *storage.Tx) error {
		return groups.Each(tx, now, func(g queue.GroupStats) error {
			st := queuejson.OfGroup(g)
			if i, _ := slices.BinarySearchFunc(largest, st, largerGroup); i < limit {
				largest = slices.Insert(largest[:min(len(largest), limit-1)], i, st)
			}
			return ctx.Err()
		})
	})
	return largest, err
}
