package takers

import (
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"pogod/kv"
)

// silentHosts do not answer.
type silentHosts struct{ Hosts }

func (silentHosts) LockingSince(context.Context, int) (time.Duration, error) {
	return 0, errors.New("silent")
}

// The end-to-end tests have the holders that PHP can be made to show.
func TestEndedNeedsProof(t *testing.T) {
	t.Parallel()
	l := Local{Hosts: silentHosts{}, Machine: ThisMachine()}
	space, pid, now := l.Machine.Space, uint64(os.Getpid()), uint64(sinceBoot())

	for name, c := range map[string]struct {
		taker taker
		want  kv.HolderState
	}{
		"a process":            {taker{kind: byProcess, pid: pid, space: space, at: now}, kv.HolderRunning},
		"its id is used again": {taker{kind: byProcess, pid: pid, space: space, at: 1}, kv.HolderEnded},
		"a page of php-fpm":    {taker{kind: byPage, pid: pid, space: space, at: now}, kv.HolderUnknown},
		"a page of a silent host": {
			taker{kind: byPage, pid: pid, space: space, at: now, hosted: true}, kv.HolderUnknown,
		},
		"a process of another space": {taker{kind: byProcess, pid: pid, space: 2, at: 1}, kv.HolderUnknown},
		"a host of another space":    {taker{kind: byJob, pid: pid, space: 2, at: now, hosted: true}, kv.HolderEnded},
		"a kind of a later version":  {taker{kind: 99, pid: pid, space: space, at: now}, kv.HolderUnknown},
		"nothing":                    {taker{}, kv.HolderUnknown},
	} {
		if got := l.Judge(t.Context(), [][]byte{c.taker.fields().Append(nil)}); got[0] != c.want {
			t.Errorf("%s: %s, want %s", name, got[0], c.want)
		}
	}
}
