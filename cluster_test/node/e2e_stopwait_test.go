//go:build php

package node_test

import (
	"syscall"
	"testing"
)

const longStop = `shutdown_timeout = "10m"`

func (s *site) terminate(t *testing.T) {
	t.Helper()
	if err := s.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
}

func TestE2EAStopServesPagesUntilItsJobsHaveEnded(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.sink]\n"+worker(t, "long", "plan.php", 1)+pool(t, "default", 1, ""), longStop)
	job := s.push(t, "long", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "long", job, "start", 1)

	s.terminate(t)
	s.Logged(t, "job "+job+" of long")
	var pushed bool
	err := s.tryEval(&pushed, `pogo_await(pogo_dispatch('Echo'));
		return json_decode(pogo_queue_push('sink', 'x'))->code === 1;`)
	if err != nil || !pushed {
		t.Errorf("a page with a task and a push: %t, %v", pushed, err)
	}

	s.open(t, "long")
	if err := s.Ended(); err != nil {
		t.Error(err)
	}
	if n := s.await(t, "long", job, "ack", 1); n.code() != "1" {
		t.Errorf("%+v", n)
	}
}

func TestE2EAStopWaitsForATaskUntilASecondSignal(t *testing.T) {
	t.Parallel()
	s := startSite(t, pool(t, "default", 1, ""), longStop)
	go s.tryEval(new(any), `pogo_await(pogo_dispatch('Sleep', ['long']), 60);`) // ended with the node
	s.recorded(t, "long")

	s.terminate(t)
	s.Logged(t, "a task of pool default")
	s.Stop()
}
