package client_test

import (
	"errors"
	"strings"
	"testing"

	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestInvalidNameIsCalledThat(t *testing.T) {
	t.Parallel()
	c, _, _ := queuetest.NewClient(t, queue.Definition{})
	ctx := t.Context()
	second := func(_ any, err error) error { return err }

	for name, cause := range map[string]string{
		"": "must not be empty", "a b": "no space", "\xff": "must be UTF-8", strings.Repeat("q", 129): "at most 128",
	} {
		for call, err := range map[string]error{
			"push":    second(c.Push(ctx, name, nil, 0)),
			"ack":     c.Ack(ctx, name, "1"),
			"pause":   c.Pause(ctx, name),
			"clear":   second(c.Clear(ctx, name)),
			"retry":   second(c.RetryFailed(ctx, name, "1-1")),
			"failed":  second(c.Failed(ctx, name, 1)),
			"job":     second(c.Job(ctx, name, "1-1")),
			"reserve": c.Reservable(ctx, []string{name}),
		} {
			if !errors.Is(err, queue.ErrUnknownQueue) || !errors.Is(err, queue.ErrInvalidName) ||
				!strings.Contains(err.Error(), cause) {
				t.Errorf("%s %q: %v", call, name, err)
			}
		}
	}
	if err := c.Pause(ctx, "nowhere"); !errors.Is(err, queue.ErrUnknownQueue) || errors.Is(err, queue.ErrInvalidName) {
		t.Error(err)
	}
}
