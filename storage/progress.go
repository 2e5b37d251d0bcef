package storage

import (
	"reflect"

	bolt "go.etcd.io/bbolt"
)

// Progress returns a number that rises with each page that the commit of the transaction merges, lays out or writes.
// Any goroutine may call it.
func (t *Tx) Progress() int64 {
	// bbolt counts atomically, but Tx.Stats copies the counters, which would race with the commit.
	stats := (*bolt.TxStats)(reflect.ValueOf(t.tx).Elem().FieldByName("stats").Addr().UnsafePointer())
	return stats.GetRebalance() + stats.GetSpill() + stats.GetWrite()
}
