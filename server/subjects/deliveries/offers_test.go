package deliveries

import (
	"context"
	"testing"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/workers"
)

// acceptWatch notes of each check of a worker, and of each commit, whether its accept was known as under way.
type acceptWatch struct {
	Polls
	Leases
	Supervisors

	open         string
	steps, known int
}

func (w *acceptWatch) step() {
	if w.steps++; w.open == "worker" {
		w.known++
	}
}

func (w *acceptWatch) BeginAccept(worker string) func() {
	w.open = worker
	return func() { w.open = "" }
}

func (w *acceptWatch) IsStopping(string) bool                           { w.step(); return false }
func (w *acceptWatch) Admit(workers.Poll) bool                          { w.step(); return true }
func (*acceptWatch) Expand(queues []string) []string                    { return queues }
func (*acceptWatch) Offerable([]string) bool                            { return true }
func (*acceptWatch) ShouldAcceptNext(*queue.Delivery, client.Next) bool { return true }

func (*acceptWatch) Held(context.Context, string) (*queue.Delivery, error) {
	return &queue.Delivery{}, nil
}

func (w *acceptWatch) Accept(context.Context, string, string, client.Terms) (*queue.Delivery, error) {
	w.step()
	return &queue.Delivery{}, nil
}

func (w *acceptWatch) AckAndAccept(context.Context, *queue.Delivery, client.Report, client.Next) (*queue.Delivery, error) {
	w.step()
	return &queue.Delivery{}, nil
}

func TestSupervisorsKnowOfAnAcceptFromItsCheckToItsCommit(t *testing.T) {
	t.Parallel()
	w, c := &acceptWatch{}, &call.Call{Ctx: t.Context()}
	s := &subject{Config: Config{Polls: w, Leases: w, Supervisors: w}}
	_, errAccept := s.acceptUnlessStopping(c, client.Terms{Worker: "worker"})

	var ack api.Ack
	ack.Next = &api.Next{Worker: "worker", Accept: true}
	_, errAck := s.ack(c, ack)

	if errAccept != nil || errAck != nil || w.steps != 4 || w.known != 4 || w.open != "" {
		t.Errorf("%d of %d steps were known, and %q is left open: %v, %v", w.known, w.steps, w.open, errAccept, errAck)
	}
}
