package deliveries

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/server/api"
	"pogod/server/call"
)

func TestOnlyTheAckOfARemoteWorkerMayComeLate(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Second})
	session := m.OpenSession()
	m.Push("q", "remote")
	m.Push("q", "local")
	m.Apply(&command.Command{Op: command.Reserve, Queue: "q", Session: session, Worker: "offer/q", Count: 1})
	m.Apply(queuetest.Settle(command.Accept, &m.Newer(session, 0)[0]))
	late := &call.Call{Ctx: t.Context(), Name: "q", ID: m.State.Remote().All()[0].ID()}
	m.Tick(m.Now + time.Minute.Milliseconds())
	local := &call.Call{Ctx: t.Context(), Name: "q", ID: m.Reserve("q", session, 1)[0].ID()}

	h := &subject{Config: Config{Leases: m.Client().Remote}}
	if _, err := h.ack(local, api.Ack{}); err == nil {
		t.Error("the job of a node's own process was acked")
	}
	if _, err := h.fail(late, api.Fail{}); err == nil {
		t.Error("a late failure was accepted")
	}
	if _, err := h.ack(late, api.Ack{}); err != nil || m.Stats("q").Counters.Acked != 1 {
		t.Errorf("the late ack has not counted: %v", err)
	}
}
