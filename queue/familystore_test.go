package queue_test

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// storedFamilies has one that has just timed out, with a child in each state, and the family of its open child.
func storedFamilies(t *testing.T) nursery {
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{Group: "g"}), jobsIn("kids", 4)...)
	n.ack(n.next("kids"), "1")
	n.fail(n.next("kids"), "boom")
	open := n.next("kids")
	n.must(&command.Command{Op: command.Clear, Queue: "kids"})

	n.Tick(n.Now + childrenTimeout.Milliseconds())
	n.fanOut(open, jobsIn("grandchildren", 1)...)
	n.Restart()
	n.Check()
	return n
}

func TestTheStoredFormOfFamilies(t *testing.T) {
	t.Parallel()
	const path = "testdata/families.golden"
	n := storedFamilies(t)
	got := strings.Join(n.stored(), "")
	if *update {
		n.OK(os.WriteFile(path, []byte(got), 0o644))
	}

	want, err := os.ReadFile(path)
	if err != nil || got != string(want) {
		t.Errorf("stored:\n%swant (%v):\n%s", got, err, want)
	}
}

func TestCheckFindsDamagedFamilies(t *testing.T) {
	t.Parallel()
	n := storedFamilies(t)
	for _, bucket := range familyBuckets {
		records := map[string][]byte{}
		n.OK(n.Tx().Each([]byte(bucket), func(key, value []byte) error {
			records[string(key)] = slices.Clone(value)
			return nil
		}))
		wantFound := func(what string, damage func(*storage.Bucket) error) {
			b, err := n.Tx().Bucket([]byte(bucket))
			n.OK(err)
			n.OK(damage(b))
			if err := n.State.Check(n.Tx()); !errors.Is(err, queue.ErrInconsistent) {
				t.Errorf("%s has %s: %v", bucket, what, err)
			}
			n.Crash()
		}

		for key, value := range records {
			wantFound("lost a record", func(b *storage.Bucket) error { return b.Delete([]byte(key)) })
			wantFound("a stray record", func(b *storage.Bucket) error { return b.Put([]byte("\x01"+key[1:]), value) })
			for other := range records {
				if other != key {
					wantFound("a wrong record", func(b *storage.Bucket) error { return b.Put([]byte(other), value) })
				}
			}
		}
	}
}
