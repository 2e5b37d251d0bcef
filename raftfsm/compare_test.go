package raftfsm

import (
	"bytes"
	"errors"
	"maps"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
)

var aCompare = command.Command{Op: command.Compare}

func withMail(t *testing.T, payload []byte) *fileReplica {
	r := newFileReplica(t, 3, map[string]queue.Definition{"mail": {}})
	r.enter(command.Command{Op: command.Push, Queue: "mail", Payload: payload})
	return r
}

func (r *fileReplica) awaitDigest(entry uint64) Digest {
	r.t.Helper()
	<-r.comparing.hashing.Load().done
	digest, err := r.Digest(entry)
	r.must(err)
	return digest
}

func TestADigestIsOfTheStateAfterItsEntry(t *testing.T) {
	t.Parallel()
	steady, busy, odd := withMail(t, []byte("a")), withMail(t, []byte("a")), withMail(t, []byte("b"))
	entry := steady.Applied() + 1
	if _, err := steady.Digest(entry); !errors.Is(err, ErrNotApplied) {
		t.Error(err)
	}

	busy.restart()
	for _, r := range []*fileReplica{steady, busy, odd} {
		r.enter(aCompare, command.Command{Op: command.Push, Queue: "mail"})
	}
	busy.enter(command.Command{Op: command.Clear, Queue: "mail"})

	want := steady.awaitDigest(entry)
	if got := busy.awaitDigest(entry); !maps.Equal(got, want) {
		t.Errorf("%v, not %v", got, want)
	}
	for part, sum := range odd.awaitDigest(entry) {
		if differs := sum != want[part]; differs != (part == "jobs") {
			t.Errorf("%s differs: %v", part, differs)
		}
	}

	// Members of all versions with level 3 must compute this.
	if got := want["jobs"]; got != "a47cf2522e18353a76854ed71c9a2d6c91362ed5241e42ad2d53d2adc6cb0cff" {
		t.Error("the digest of the jobs has changed:", got)
	}
}

// The fake clock never ends the first pause, so each of these must stop the work.
func TestADigestEndsWithItsFile(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(r *fileReplica){
		"a restart":       (*fileReplica).restart,
		"a received file": func(r *fileReplica) { r.receiveFrom(r) },
		"the next one":    func(r *fileReplica) { r.enter(aCompare) },
	} {
		r := withMail(t, bytes.Repeat([]byte("x"), throttleStep))
		r.enter(aCompare)
		entry, work := r.Applied(), r.comparing.hashing.Load()
		if _, err := r.Digest(entry); !errors.Is(err, ErrHashing) {
			t.Errorf("before %s: %v", name, err)
		}

		end(r)
		<-work.done
		if _, err := r.Digest(entry); !errors.Is(err, ErrNoDigest) || r.Err() != nil {
			t.Errorf("after %s: %v, %v", name, err, r.Err())
		}
	}
}

func TestAResultOutlastsARestartButNoRestore(t *testing.T) {
	t.Parallel()
	r := withMail(t, nil)
	r.enter(command.Command{Op: command.Compared, Payload: []byte("result")})
	if string(r.Comparison()) != "result" {
		t.Errorf("%q", r.Comparison())
	}
	if r.restart(); string(r.Comparison()) != "result" {
		t.Errorf("after a restart: %q", r.Comparison())
	}

	r.must(r.Close())
	_, err := rebase(r.path, clock.NewFake(time.UnixMilli(1000)))
	r.must(err)
	if r.open(); r.Comparison() != nil {
		t.Errorf("after a restore: %q", r.Comparison())
	}
}
