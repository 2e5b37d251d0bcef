package history

import (
	"encoding/json"
	"maps"
	"sync"
	"time"
)

// Many dashboards ask the same every few seconds, so they share encoded answers.
const (
	plotLasts  = 2 * time.Second
	tableLasts = 5 * time.Second // it adds up every step of every series
	maxAnswers = 32
)

// MaxRows is how many rows a Table can have.
const MaxRows = maxPlaces

type answers struct {
	mu  sync.Mutex // guards all
	all map[any]*answer
}

type answer struct {
	until time.Duration // by Boot
	json  func() []byte // computes it once
}

// Plot returns a Plot as JSON, which must not be changed. It may be two seconds old.
func (h *History) Plot(q Query) json.RawMessage {
	return h.answer(q, plotLasts, func() any { return h.plot(q) })
}

// Queues returns the Table of the queues as JSON, which must not be changed. It may be five seconds old.
func (h *History) Queues(r Range, limit int) json.RawMessage { return h.tableJSON(ofQueue, r, limit) }

// Names is Queues for the names of jobs.
func (h *History) Names(r Range, limit int) json.RawMessage { return h.tableJSON(ofName, r, limit) }

func (h *History) tableJSON(k kind, r Range, limit int) []byte {
	return h.answer([...]int{int(k), int(r), limit}, tableLasts, func() any { return h.table(k, r, limit) })
}

func (h *History) answer(key any, lasts time.Duration, document func() any) []byte {
	return h.answers.find(key, h.clock.Boot(), lasts, func() []byte {
		encoded, _ := json.Marshal(document()) // it has only strings and finite numbers
		return encoded
	}).json()
}

// find returns the answer for a key, or a new one. If there are too many, the new one is not kept.
func (a *answers) find(key any, now, lasts time.Duration, encode func() []byte) *answer {
	a.mu.Lock()
	defer a.mu.Unlock()
	maps.DeleteFunc(a.all, func(_ any, old *answer) bool { return old.until <= now })

	found := a.all[key]
	if found == nil {
		found = &answer{now + lasts, sync.OnceValue(encode)}
		if len(a.all) < maxAnswers {
			a.all[key] = found
		}
	}
	return found
}
