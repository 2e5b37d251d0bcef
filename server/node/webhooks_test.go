package node

import (
	"context"
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/queue"
)

func TestAWebhookKeepsItsNumberOnlyWhileItsPushIsInDoubt(t *testing.T) {
	t.Parallel()
	var got numbered.Call
	var answer error
	p := newWebhookPusher(func(ctx context.Context, _ []byte) error {
		call := numbered.From(ctx)
		call.IsDecided = answer == nil || errors.Is(answer, queue.ErrFull)
		got = *call
		return answer
	})

	for i, try := range []struct {
		key      string
		answer   error
		number   uint64
		isRepeat bool
	}{
		{"a", nil, 1, false},
		{"b", context.DeadlineExceeded, 2, false},
		{"b", command.ErrNotAccepted, 2, true},
		{"b", queue.ErrFull, 2, true},
		{"b", context.DeadlineExceeded, 3, false},
		{"b", numbered.ErrForgotten, 3, true},
		{"b", nil, 4, false},
	} {
		answer = try.answer
		err := p.push(t.Context(), try.key, nil)
		if !errors.Is(err, answer) || got.Number != try.number || got.IsRepeat() != try.isRepeat {
			t.Errorf("try %d: %+v, %v", i, got, err)
		}
	}
}
