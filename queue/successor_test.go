package queue_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue/queuetest"
)

func TestASuccessorTakesTheKeyOnlyFromTheJobThatItNames(t *testing.T) {
	t.Parallel()
	for _, end := range []command.Op{command.Ack, command.Fail, command.Release} {
		k := newOneKey(t)
		first := k.push(command.Options{})
		running := k.next()

		second := k.push(command.Options{TakesKeyFrom: first})
		if repeated := k.push(command.Options{TakesKeyFrom: first}); second == first || repeated != second {
			t.Fatalf("the successors of %v are %v and %v", first, second, repeated)
		}

		k.Apply(queuetest.Settle(end, running))
		if holder := k.push(command.Options{}); holder != second || k.reached() != second {
			t.Errorf("after %v the key is with %v, and a signal reaches %v", end, holder, k.reached())
		}
	}
}
