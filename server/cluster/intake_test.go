package cluster

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"pogod/internal/heapuse"
	"pogod/server/cluster/identity"
)

func TestLargeBatchesEnterMemoryInTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := newIntake(t.TempDir(), func() bool { return false })
		large := append(newFrame(opSubmit, 0), make([]byte, intakeBytes/2+1)...)
		small := newFrame(opSubmit, 0)
		seal(large, 1)
		seal(small, 2)
		frames := make(chan frame, 4)
		arrive := func(r io.Reader) {
			go func() { // ended by the frame's turn, or the end of r
				if f, err := in.read(t.Context(), r); err == nil {
					frames <- f
				}
			}()
			synctest.Wait()
		}

		stalled, sender := io.Pipe()
		defer sender.Close()
		arrive(io.MultiReader(bytes.NewReader(large[:100]), stalled))
		arrive(bytes.NewReader(large))
		first := <-frames

		second := bytes.NewReader(large)
		if n := heapuse.Allocated(func() { arrive(second) }); n > len(large)/2 || second.Len() > 0 {
			t.Errorf("a batch that waits takes %d bytes, and its sender still has %d", n, second.Len())
		}
		arrive(bytes.NewReader(small))
		if f := <-frames; f.id != 2 {
			t.Error("two large batches are in memory")
		}

		first.share.release()
		if f := <-frames; !bytes.Equal(f.body, large[headSize:]) {
			t.Error("the batch has changed")
		}
	})
}

func TestASpoolNeedsNoDisk(t *testing.T) {
	t.Parallel()
	want := []byte(rand.Text())
	for _, dir := range []string{t.TempDir(), filepath.Join(t.TempDir(), "missing")} {
		s := newSpool(dir)
		_, _ = s.Write(want[:5])
		if s.file != nil { // further writes fail
			readOnly, err := os.Open(fmt.Sprint("/proc/self/fd/", s.file.Fd()))
			if err != nil {
				t.Fatal(err)
			}
			s.close()
			s.file = readOnly
		}
		_, _ = s.Write(want[5:])
		if got, err := s.readAll(); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%q, %v", got, err)
		}
		s.close()
	}
}

// A share that is never released would stop all large batches.
func TestALargeBatchHasItsShareUntilItsOutcome(t *testing.T) {
	t.Parallel()
	a := found(t)
	s := visit(t, a, member(t, a), identity.ProtoPeer)
	isFree := func() bool {
		all := a.connector.intake.bytes
		if !all.TryAcquire(intakeBytes) {
			return false
		}
		all.Release(intakeBytes)
		return true
	}

	commit := a.leader.keep(t)
	large := appendSubmit(newFrame(opSubmit, 0), submit{batch: make([]byte, largeRequest)})
	s.say(t, large, 1)
	a.wants("submit 1048576 bytes []")
	if isFree() {
		t.Error("it has no share")
	}
	commit()
	eventually(t, "the share is free", isFree)

	s.say(t, append(large, 0xff), 2)
	if _, err := s.hears(2); err == nil || !isFree() {
		t.Error("a malformed batch keeps its share:", err)
	}
}
