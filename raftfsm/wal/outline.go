package wal

import (
	"cmp"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// outline knows which entries of the log have commands, and their terms. So a stub needs no read of the disk.
type outline struct {
	mu    sync.RWMutex // guards spans
	spans []span       // in the order of the log
}

// span is consecutive entries of one term, which all have commands.
type span struct{ first, last, term uint64 }

// add notes entries at the end of the log.
func (o *outline) add(logs ...*raft.Log) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, l := range logs {
		if l.Type != raft.LogCommand {
			continue
		}
		if n := len(o.spans); n > 0 && o.spans[n-1].last+1 == l.Index && o.spans[n-1].term == l.Term {
			o.spans[n-1].last = l.Index
		} else {
			o.spans = append(o.spans, span{l.Index, l.Index, l.Term})
		}
	}
}

// remove forgets the entries from first to last.
func (o *outline) remove(first, last uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	var kept []span
	for _, s := range o.spans {
		if s.first < first {
			kept = append(kept, span{s.first, min(s.last, first-1), s.term})
		}
		if s.last > last {
			kept = append(kept, span{max(s.first, last+1), s.last, s.term})
		}
	}
	o.spans = kept
}

// termOf returns the term of an entry, if that is known to have commands.
func (o *outline) termOf(index uint64) (term uint64, ok bool) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	i, _ := slices.BinarySearchFunc(o.spans, index, func(s span, index uint64) int {
		return cmp.Compare(s.last, index)
	})
	if i == len(o.spans) || index < o.spans[i].first {
		return 0, false
	}
	return o.spans[i].term, true
}
