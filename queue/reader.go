package queue

import (
	"sync/atomic"

	"pogod/queue/internal/families"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/timeline"
)

// Reader is the State for code that only reads it. None of its methods changes anything. Use it under the same lock.
type Reader struct {
	queues   queueSet
	leases   leases
	timeline timeline.Timeline
	families families.Set
	handles  handles.Index
	settings

	table atomic.Pointer[Table]
}

// settings are stored under a key of the bucket "queue-settings", with the fields of some parts.
type settings struct {
	defaults   Definition
	autoCreate bool
	defHash    string
	restoredAt uint64 // the counter at the last restore

	indexesLaravel bool // see package laravel
}

// DefinitionsHash returns the hash that the last Define carried.
func (rd *Reader) DefinitionsHash() string { return rd.defHash }

// Definitions returns the current definitions of the queues, as the last Define carried them.
func (rd *Reader) Definitions() Definitions {
	d := Definitions{Default: rd.defaults, AutoCreate: rd.autoCreate, Queues: map[string]Definition{}}
	for _, q := range rd.queues.all {
		if q.declared && !q.auto {
			d.Queues[q.name] = q.def
		}
	}
	return d
}

// definitionForPush returns the definition that a queue has, or that a push would give it.
func (rd *Reader) definitionForPush(name string) (def *Definition, accepts bool) {
	if q := rd.queues.byName[name]; q != nil && q.declared {
		return &q.def, true
	}
	return &rd.defaults, rd.autoCreate && ValidName(name)
}

// Table returns the list of the queues, which follows their changes. It is safe for concurrent use. Load replaces it
// with a new one.
func (rd *Reader) Table() *Table { return rd.table.Load() }

// Remote returns the remote leases.
func (rd *Reader) Remote() *RemoteLeases { return rd.leases.ofRemoteWorkers() }
