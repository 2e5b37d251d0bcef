package workers

import (
	"context"
	"errors"
	"os"
	"testing"

	"pogod/internal/link"
)

// stackOfHost is a host that has a stack for any lease. It calls meanwhile before it replies.
type stackOfHost struct{ meanwhile func() }

func (stackOfHost) IsHost(int) bool { return true }

func (h stackOfHost) Stack(context.Context, int, uint64) (link.StackReply, error) {
	h.meanwhile()
	return link.StackReply{Stack: link.Stack{Frames: []link.StackFrame{{Function: "sleep"}}}}, nil
}

// A host knows no attempt of pogo_queue_reserve, so the node must notice that the script has gone on.
func TestNoStackOfAScriptThatHasTakenAnotherJob(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	first := b.holds(k).Lease

	in := Inspector{Runners: b.runners, Hosts: stackOfHost{func() {}}}
	if stack, err := in.Stack(t.Context(), first); err != nil || len(stack.Frames) != 1 {
		t.Errorf("%+v, %v", stack, err)
	}

	in.Hosts = stackOfHost{func() { b.holds(k) }}
	if _, err := in.Stack(t.Context(), first); !errors.Is(err, errHeld) {
		t.Error(err)
	}
	if works, _ := in.Works(os.Getpid(), first); !works {
		t.Error("the script no longer works on the job that it holds")
	}
}

func TestKeptJobHasNoStackButStillWorks(t *testing.T) {
	t.Parallel()
	b, _, lease := keeping(t, job("mail", "q", "x"))
	in := Inspector{Runners: b.runners, Hosts: stackOfHost{func() {}}}

	if _, err := in.Stack(t.Context(), lease); !errors.Is(err, errHeld) {
		t.Error(err)
	}
	if _, err := in.Stack(t.Context(), lease+1); !errors.Is(err, errNotRunning) {
		t.Error(err)
	}
	if works, known := in.Works(os.Getpid(), lease); !works || !known {
		t.Error(works, known)
	}
}
