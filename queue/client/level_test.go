package client_test

import (
	"context"
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/storage"
)

// laggard is a node that sees the floor until it has caught up.
type laggard struct {
	client.Proposer // nil: a push needs only Propose and LastIndex
	level           uint64
	stuck           bool
	pushed          []*command.Command
}

func (l *laggard) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	if c.Op == command.Push {
		l.pushed = append(l.pushed, c)
	}
	return command.Result{Code: command.Accepted}, nil
}

func (l *laggard) WaitApplied(context.Context, uint64) error {
	if l.stuck {
		return context.DeadlineExceeded
	}
	l.level = command.MaxLevel()
	return nil
}

func (*laggard) LastIndex() uint64                                    { return 1 }
func (*laggard) Queues() *queue.Table                                 { return queue.NewState().Table() }
func (*laggard) Consult(func(*queue.Reader, *storage.Tx) error) error { return nil }
func (*laggard) Inspect(func(*queue.Reader, *storage.Tx) error) error { return nil }
func (*laggard) Marked(func(*queue.Reader, queue.Mark)) error         { return nil }
func (*laggard) View(func(*storage.Tx) error) error                   { return nil }

func TestANodeThatLagsDropsNoNotice(t *testing.T) {
	t.Parallel()
	l := &laggard{level: command.Floor, stuck: true}
	c := client.New(l, l)
	c.Features = func() *command.Features { return command.At(l.level) }
	o := client.PushOptions{Options: command.Options{FailureNotice: true}}

	if _, err := c.PushWith(t.Context(), "q", nil, o); !errors.Is(err, command.ErrNotAccepted) || len(l.pushed) > 0 {
		t.Fatalf("%v, and %d pushes", err, len(l.pushed))
	}
	l.stuck = false
	if _, err := c.PushWith(t.Context(), "q", nil, o); err != nil || string(l.pushed[0].Options) != string(o.Encode()) {
		t.Errorf("%v, %+v", err, l.pushed)
	}
}

func TestAPushAsksForANoticeOnlyIfTheClusterHasThem(t *testing.T) {
	t.Parallel()
	o := client.PushOptions{Options: command.Options{FailureNotice: true}}
	for highest, want := range map[uint64]string{6: "", 7: string(o.Encode())} {
		l := &laggard{level: command.Floor}
		c := client.New(l, l)
		c.Features = func() *command.Features { return command.At(min(l.level, highest)) }

		for i := range 2 {
			if _, err := c.PushWith(t.Context(), "q", nil, o); err != nil || string(l.pushed[i].Options) != want {
				t.Fatalf("level %d: %v, %+v", highest, err, l.pushed)
			}
			l.stuck = true // only the first push catches up
		}
	}
}

func TestANewPayloadIsCheckedBeforeItIsProposed(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		payload []byte
		want    error
	}{
		{[]byte{0xff}, queue.ErrPayloadNotUTF8},
		{make([]byte, command.MaxPayload+1), queue.ErrPayloadTooLarge},
	} {
		c := client.New(nil, &laggard{})
		how := client.Settlement{Op: command.Release, Queue: "q", Delivery: "1-1:2"}
		if err := c.SettleAs(t.Context(), how, tc.payload); !errors.Is(err, tc.want) {
			t.Errorf("%v, want %v", err, tc.want)
		}
	}
}
