package migrate

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

const nodeID = "0123456789abcdef"

// history makes random log entries of the first format. It applies them too, only to know which commands make sense.
type history struct {
	*rand.Rand
	t       *testing.T
	s       *state
	entries [][]byte
	opening uint64
}

var queueNames = []string{"a", "b", "c", "no/name"}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// randomLog returns a data directory of the first format that has a log, and no data file yet.
func randomLog(t *testing.T, seed uint64, entries int) string {
	t.Helper()
	h := &history{Rand: rand.New(rand.NewPCG(seed, 0)), t: t}
	must(t, withState(filepath.Join(t.TempDir(), "db"), func(_ *storage.Store, s *state) error {
		h.s, s.now = s, 1_700_000_000_000
		h.add(nil, h.define(), h.open())
		for range entries {
			h.step()
		}
		return nil
	}))

	dir, err := os.MkdirTemp("", "pogod") // t.TempDir is too long for a socket
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	h.write(dir)
	return dir
}

func (h *history) write(dir string) {
	one := raft.Configuration{Servers: []raft.Server{{ID: nodeID, Address: nodeID}}}
	logs := []*raft.Log{{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(one)}}
	for i, e := range h.entries {
		logs = append(logs, &raft.Log{Index: uint64(i + 2), Term: 2, Data: e})
	}
	castagnoli := crc32.MakeTable(crc32.Castagnoli)
	for _, l := range logs { // the release stores each entry with this sum
		head := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, l.Index), l.Term)
		sum := crc32.Checksum(slices.Concat(head, []byte{byte(l.Type)}, l.Data), castagnoli)
		l.Extensions = binary.LittleEndian.AppendUint32(nil, sum)
	}

	key, term := []byte("CurrentTerm"), binary.LittleEndian.AppendUint64(nil, 2)
	sum := crc32.Checksum(slices.Concat(key, term), castagnoli)
	path, meta := filepath.Join(dir, logName), &metadb.BoltMetaDB{}
	must(h.t, os.Mkdir(path, 0o700))
	w, err := wal.Open(path, wal.WithMetaStore(meta), wal.WithLogger(hclog.NewNullLogger()))
	must(h.t, err)
	must(h.t, w.StoreLogs(logs), w.Set(key, binary.LittleEndian.AppendUint32(term, sum)), w.Close(), meta.Close(),
		os.WriteFile(filepath.Join(dir, "node.json"), []byte(`{"id":"`+nodeID+`"}`), 0o600))
}

func encode(commands ...operation) (b []byte) {
	for _, c := range commands {
		b = tagged.Item(append(b, c.op), c.fields().Append(nil))
	}
	return b
}

func (h *history) add(batch []byte, own ...operation) {
	e := command.AppendEntry(nil, command.Entry{Time: h.s.now + h.Int64N(400) - 20, Batch: batch, Commands: encode(own...)})
	h.entries = append(h.entries, e)
	must(h.t, h.s.applyEntry(e))
}

func pick[T any](h *history, all ...T) T { return all[h.IntN(len(all))] }

func (h *history) session() *session {
	return h.s.sessions[pick(h, slices.Sorted(maps.Keys(h.s.sessions))...)]
}

// step adds an entry. Now and then its batch is a repeat, comes too early, or has more than one command may move.
func (h *history) step() {
	var commands []operation
	for range h.IntN(6) {
		commands = append(commands, h.ofNode())
	}
	if n := h.IntN(200); n < 2 {
		burst := operation{op: opPush, queue: "a", payload: []byte("many"), delay: pick[uint64](h, 0, 300)}
		commands = append(commands, slices.Repeat([]operation{burst}, 1100)...)
	} else if n == 2 {
		large := operation{op: opPush, queue: "a", payload: bytes.Repeat([]byte("x"), 3<<20)}
		commands = []operation{large, large, large, large, {op: opClear, queue: "a"}}
	}

	n := h.session()
	number := n.last + pick[uint64](h, 0, 1, 1, 1, 1, 1, 1, 1, 1, 2)
	batch := append(tagged.Item(nil, tagged.Uint(tagged.Uint(nil, 1, n.id), 2, number)), encode(commands...)...)
	h.add(batch, h.ofLeader(), h.ofLeader())
}

func (h *history) open() operation {
	h.opening += h.Uint64N(2)
	return operation{op: opOpenSession, node: pick(h, "n1", "n2"), number: h.opening + 1}
}

func (h *history) define() operation {
	random := func() []byte {
		d := definition{
			maxMessages: pick[uint64](h, 0, 0, 0, 8), maxBytes: pick[uint64](h, 0, 0, 0, 60),
			maxPayload: pick[uint64](h, 0, 0, 8), maxAttempts: h.Uint64N(4), maxCrashes: h.Uint64N(3),
			timeout: time.Second, backoff: pick(h, nil, []time.Duration{time.Second, 0, 2 * time.Second}),
		}
		return d.fields().Append(nil)
	}

	var list []byte
	for _, name := range queueNames[:1+h.IntN(2)] {
		list = tagged.Item(list, tagged.Bytes(tagged.Bytes(nil, 1, name), 2, random()))
	}
	encoded := tagged.Bytes(tagged.Bool(tagged.Bytes(nil, 1, random()), 2, h.IntN(4) > 0), 3, list)
	return operation{op: opDefine, definitions: encoded}
}

func (h *history) ofLeader() operation {
	switch n := h.IntN(100); {
	case n < 2:
		return h.define()
	case n < 7:
		return h.open()
	case n < 8:
		return operation{op: opEndSession, session: h.session().id}
	case n < 10:
		return operation{op: opSetTime, time: h.s.now + h.Int64N(20_000) - 5000}
	case n < 35:
		return operation{op: opTick}
	}
	return operation{
		op: opReserve, queue: pick(h, queueNames...) + pick(h, "", "", "/suspects"), session: h.session().id,
		worker: "w", count: pick[uint64](h, 1, 1, 1, 1, 2, 2, 3, 1200),
	}
}

func (h *history) ofNode() operation {
	name, running := pick(h, queueNames...), slices.SortedFunc(maps.Values(h.s.reserved), bySeq)
	switch n := h.IntN(100); {
	case n < 35 || n < 85 && len(running) == 0:
		payload := []byte("0123456789")[:h.IntN(11)]
		return operation{op: opPush, queue: name, payload: payload, delay: pick[uint64](h, 0, 0, 700, 1e9)}
	case n < 85:
		return h.settle(pick(h, running...))
	}

	c := operation{op: pick[byte](h, opRetry, opRetry, opForget, opDelete, opDelete, opDelete, opRetryAll, opCount,
		opResume, opResume, opResume, pick[byte](h, opPause, opPurge, opClear)), queue: name}
	switch q := h.s.byName[name]; {
	case c.op == opCount:
		c.tooLarge, c.shutdown, c.backend = h.Uint64N(3), h.Uint64N(5), h.Uint64N(7)
	case c.op == opClear:
		c.from = pick(h, 0, h.s.counter-min(h.s.counter, 20))
	case c.op == opRetryAll:
		c.reason, c.delay = pick(h, "", "threw"), pick[uint64](h, 0, 3000)
		c.from, c.to = pick(h, 0, h.s.counter/2), pick(h, 0, h.s.counter-min(h.s.counter, 20))
	case q != nil && (c.op == opRetry || c.op == opForget || c.op == opDelete):
		bucket := pick(h, failedJobs, failedJobs, readyJobs, suspectJobs, delayedJobs)
		j := pick(h, append(h.s.front(q, bucket, 9, anyJob), &job{key: pairKey(1, 1)})...)
		if c.job = j.jobID; c.op == opDelete {
			c.from = placeOf(j.key)
		}
	}
	return c
}

func (h *history) settle(j *job) operation {
	c := operation{
		op:    pick[byte](h, opAck, opFail, opRelease, opRelease, opRelease, opRelease),
		queue: h.s.queues[j.queue-1].name, job: j.jobID, lease: j.lease + h.Uint64N(20)/19,
	}
	if c.op != opAck {
		c.reason, c.output = pick(h, "", "it threw", "other"), pick(h, "", "printed")
	}
	if c.op == opRelease {
		c.cause, c.delay = min(h.Uint64N(10), crashed), pick[uint64](h, 0, 500)
	}
	return c
}
