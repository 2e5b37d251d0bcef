package client

import (
	"errors"
	"testing"

	"pogod/internal/command"
)

func TestTheOptionLock(t *testing.T) {
	t.Parallel()
	o, err := ReadOptions([]byte(`{"lock":{"name":"n","owner":"o","ttl":0.0001}}`))
	if want := (command.JobLock{Name: "n", Owner: "o", TTL: 1}); err != nil || o.Lock != want {
		t.Errorf("%+v, %v", o.Lock, err)
	}

	var p Pusher
	_, manyErr := p.commandForMany("q", [][]byte{nil}, &o)
	_, stepErr := p.commandForStep(t.Context(), &StepPush{Queue: "q", Payloads: [][]byte{nil}, Options: o})
	if !errors.Is(manyErr, errLockForOne) || !errors.Is(stepErr, errLockForOne) {
		t.Error(manyErr, stepErr)
	}

	for _, bad := range []string{
		`"n"`, `{"name":"n"}`, `{"owner":"o"}`, `{"name":"n","owner":"o","ttl":-1}`, `{"name":"n","owner":"o","wait":1}`,
	} {
		if _, err := ReadOptions([]byte(`{"lock":` + bad + `}`)); err == nil {
			t.Errorf("%s was taken", bad)
		}
	}
}
