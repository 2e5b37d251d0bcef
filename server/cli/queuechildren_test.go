package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
)

// parent returns a job that waits for three children: one has completed, one has failed, and one is ready.
func (n *stepNode) parent() string {
	id := n.begin(command.Options{})
	push := client.StepPush{Queue: "q", Payloads: [][]byte{[]byte("image")}}
	fan := client.FanOut{Name: "resize", Keys: []string{"a", "b\x1b[31m", "c"}, Pushes: []client.StepPush{push, push, push}}
	_, err := n.parents.PushChildren(context.Background(), "q", n.running.ID(), fan)
	n.machine.OK(err)
	n.settle(command.AwaitChildren, "resize", queue.Forever)

	n.reserve()
	n.settle(command.Ack, "", 0)
	n.reserve()
	n.settle(command.Fail, "torn", 0)
	return id
}

func TestAParentThatWaits(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.parent()

	const tally = "1 of 3, 1 failed"
	n.says("", []string{"show", "q", id}, tally, "no time-out", `wait for children "resize"`, "torn")
	n.says("", []string{"show", "q", n.running.Job.String()}, id+" of queue q: this is")
	n.says("", []string{"peek", "q", "--state", "delayed"}, tally)
	n.says("", []string{"peek", "q"}, "q "+id)
	n.says("", []string{"children", "q", id}, tally, "torn", "(ready)")
	n.says("", []string{"children", "q", id, "--step", "charge"}, `has no children "charge"`)
	if out := n.commands.does("", "children", "q", id); strings.Contains(out, "\x1b") {
		t.Errorf("a key steers the terminal: %q", out)
	}

	n.says("", []string{"run", "q", id}, "waits for its children")
	n.says("", []string{"run", "q", "--all", "--dry-run"}, "leaves 1 job waiting", "0 delayed jobs would be")
	n.says("", []string{"run", "q", "--all"}, "0 delayed jobs made ready")
	n.says("", []string{"clear", "q", "--dry-run"}, "1 waiting for children")
	n.says("", []string{"children", "q", id, "--retry"}, "1 failed child job retried")
	n.says("", []string{"delete", "q", id}, "cancels 2 open child jobs")
}

func TestAParentThatHasFailed(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.parent()
	n.commands.does("", "clear", "q", "--state", "ready")
	n.reserve()
	n.settle(command.Fail, "its children", 0)

	const effect = "runs 2 failed or cancelled child jobs again, and keeps 1 completed"
	n.says("", []string{"show", "q", id}, "1 of 3, 1 failed, 1 cancelled", effect)
	n.says("", []string{"children", "q", id, "--state", "cancelled"}, "(gone)")
	n.says("", []string{"retry", "q", id}, effect)
}

func TestDeletingAParentCountsAChildThatWasRetriedAfterItsWait(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.parent()
	n.commands.does("", "clear", "q", "--state", "ready")
	n.commands.does("", "retry", "q", n.running.Job.String())
	n.says("", []string{"delete", "q", id}, "cancels 1 open child job")
}

func TestDeletingAFailedParentLeavesARetriedChild(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id, child := n.parent(), n.running.Job.String()
	n.commands.does("", "clear", "q", "--state", "ready")
	n.reserve()
	n.settle(command.Fail, "its children", 0)
	n.commands.does("", "retry", "q", child)
	n.says("", []string{"delete", "q", id}, "leaves 1 open child job to go on")
	n.says("", []string{"show", "q", child}, "ready")
}

func TestAFailedTryIsNoFinishedStep(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.begin(command.Options{})
	n.step("ship: try 1 of job "+id+" failed", `"no van"`)
	n.settle(command.Sleep, "ship: back-off 1 of job "+id, time.Minute)
	n.says("", []string{"show", "q", id}, `try 1 of step "ship"`, `failed: "no van"`, `end of back-off 1 of step "ship"`)

	n.pass(time.Hour)
	n.reserve()
	n.settle(command.Fail, "no van", 0)
	n.says("", []string{"show", "q", id}, `goes on after step "charge"`)
}
