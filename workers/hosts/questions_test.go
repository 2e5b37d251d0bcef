package hosts

import (
	"testing"

	"pogod/internal/link"
)

func TestHostThatDoesNotReplyGetsFewQuestions(t *testing.T) {
	t.Parallel()
	var q questions
	first, reply := q.add()
	for range link.MaxQuestions - 1 {
		q.add()
	}
	if _, more := q.add(); more != nil {
		t.Error("it gets one more")
	}

	q.replied(first, []byte("late"))
	q.replied(first, []byte("again"))
	if _, more := q.add(); more == nil || string(<-reply) != "late" {
		t.Error("a reply makes no room, or is lost")
	}
}
