package raftfsm_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"pogod/internal/command"
	"pogod/raftfsm/proposer"
)

// poisoned makes of each push whose payload begins so a command that nobody knows.
var poison = []byte("a poisoned payload")

func poisoned(t *testing.T, batch []byte) []byte {
	t.Helper()
	b, err := command.DecodeBatch(bytes.Clone(batch))
	if err != nil {
		t.Error(err)
	}
	for rest := b.Commands; len(rest) > 0; {
		var c command.Command
		at := rest
		if rest, err = c.Decode(rest); err != nil {
			t.Error(err)
			break
		}
		if bytes.HasPrefix(c.Payload, poison) {
			at[0] = 200
		}
	}
	return command.AppendBatch(nil, b)
}

// Batches that no node could apply come to the leader of a real group, from itself and from
// another member: none gets into a log, the calls beside theirs are accepted, and all go on.
func TestWhatNodesWouldStopAtGetsIntoNoLog(t *testing.T) {
	t.Parallel()
	c := newTrio(t)
	l := c.leading()
	for name, from := range map[string]*member{"the leader": l, "a follower": c.follower(l)} {
		from.push(t, "before")
		flip := command.AppendBatch(nil, command.Batch{
			Session: from.proposer.Session(), Number: 1 << 40, Commands: pushOf(t, "a flipped payload"),
		})
		flip[len(flip)-1] ^= 1
		if err := from.refusal(flip); !errors.Is(err, command.ErrDamaged) || !errors.Is(err, proposer.ErrNotSent) {
			t.Errorf("%s, a flipped bit: %v", name, err)
		}
		bad := poisoned(t, command.AppendBatch(nil, command.Batch{
			Session: from.proposer.Session(), Number: 1 << 40, Commands: pushOf(t, string(poison)),
		}))
		if err := from.refusal(bad); !errors.Is(err, proposer.ErrBatchRefused) || !errors.Is(err, command.ErrUnknown) {
			t.Errorf("%s, an unknown command: %v", name, err)
		}

		// The same from a proposer, beside the calls of others.
		way := func(b []byte) []byte { return poisoned(t, b) }
		from.way.Store(&way)
		load := from.load(8)
		load.more(t, 50)
		if _, err := from.queue.Push(t.Context(), "q", poison, 0); !errors.Is(err, command.ErrNotAccepted) ||
			!errors.Is(err, command.ErrUnknown) {
			t.Errorf("%s: %v", name, err)
		}
		load.more(t, 50)
		load.end()
		if len(load.failed) > 0 || load.twice > 0 {
			t.Errorf("%s: %d calls beside it failed, as %v, %d were accepted twice",
				name, len(load.failed), load.failed, load.twice)
		}
		from.way.Store(nil)
	}
	for _, m := range c.members {
		if err := m.group.Err(); err != nil {
			t.Error(err)
		}
		m.push(t, "after")
	}
	c.equal()
	for i, m := range c.members {
		log := m.logFiles(t)
		if !bytes.Contains(log, []byte("before")) || !bytes.Contains(log, []byte("after")) {
			t.Errorf("member %d lacks entries of the test in its log", i)
		}
		for _, never := range []string{"a flipped payloa", string(poison)} {
			if bytes.Contains(log, []byte(never)) {
				t.Errorf("member %d has %q in its log", i, never)
			}
		}
	}
}

// refusal returns what a leader answers to a batch. Unlike Submit it waits out an election, and loses no answer.
func (m *member) refusal(batch []byte) error {
	l := m.reach()
	for ; l == nil; l = m.reach() {
		m.trio.leading()
	}
	_, err := l.Submit(batch, nil)()
	return err
}

// logFiles returns all segments of a member's log. A new leader that replaces entries makes it begin another one.
func (m *member) logFiles(t *testing.T) (all []byte) {
	t.Helper()
	segments, err := filepath.Glob(m.dir.File("log/*.wal"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range segments {
		text, err := os.ReadFile(path)
		if err != nil && !errors.Is(err, os.ErrNotExist) { // it had only entries that were replaced
			t.Fatal(err)
		}
		all = append(all, bytes.TrimRight(text, "\x00")...)
	}
	return all
}

func pushOf(t *testing.T, payload string) []byte {
	t.Helper()
	b, err := (&command.Command{Op: command.Push, Queue: "q", Payload: []byte(payload)}).Append(nil)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func (m *member) push(t *testing.T, payload string) {
	t.Helper()
	if _, err := m.queue.Push(t.Context(), "q", []byte(payload), 0); err != nil {
		t.Fatal(err)
	}
}
