package families

import (
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
)

var parent = Job{ID: command.JobID{Millis: 1, Seq: 1}}

// fixture has one family, whose children are jobs[0] and jobs[1].
type fixture struct {
	*testing.T
	Store
	jobs []Job
}

func newFixture(t *testing.T) *fixture {
	fx := &fixture{T: t, Store: new(Set).In(bucketstest.Tx(t))}
	f, children := fx.Found(ID{1, 2}, "step", []string{"a", "b"})
	for i := range children {
		fx.jobs = append(fx.jobs, Job{command.JobID{Millis: 1, Seq: uint64(10 + i)}, children[i].ID()})
		fx.Born(f, &children[i], "q", fx.jobs[i].ID)
	}
	bucketstest.OK(t, fx.Begin(f, children, parent, ""))
	return fx
}

func (fx *fixture) family() *Family {
	fx.Helper()
	f, err := fx.Get(ID{1, 2})
	bucketstest.OK(fx.T, err)
	return f
}

func (fx *fixture) children() []Child {
	fx.Helper()
	all, err := fx.Children(fx.family())
	bucketstest.OK(fx.T, err)
	return all
}

// doChore returns the children that the chore has visited.
func (fx *fixture) doChore() (visited []Child) {
	for fx.set.HasChores() {
		f, err := fx.NextChore()
		bucketstest.OK(fx.T, err)
		c, err := fx.NextChild(f)
		if c == nil {
			bucketstest.OK(fx.T, err, fx.FinishChore(f))
			continue
		}
		bucketstest.OK(fx.T, err, fx.Visited(f, c))
		visited = append(visited, *c)
	}
	return visited
}

func TestTheLastChildCompletesItsFamilyOnce(t *testing.T) {
	t.Parallel()
	fx := newFixture(t)
	for range 2 {
		bucketstest.OK(t, fx.EndChild(fx.jobs[0], ChildCompleted, []byte("1"), "ignored"))
	}
	if refuses, err := fx.RefusesResult(fx.jobs[1], MaxResults); !refuses || err != nil || fx.set.HasComplete() {
		t.Errorf("%v, %+v", err, fx.family())
	}

	bucketstest.OK(t, fx.EndChild(fx.jobs[1], ChildFailed, nil, "boom"))
	if got := fx.set.TakeComplete(); len(got) != 1 || fx.set.HasComplete() {
		t.Error(got)
	}
	if c := fx.children(); c[0].Result != "1" || c[0].Reason != "" || c[1].Reason != "boom" {
		t.Errorf("%+v", c)
	}
}

func TestATimeOutFixesTheOutcomesAndRecallsOpenChildren(t *testing.T) {
	t.Parallel()
	fx := newFixture(t)
	bucketstest.OK(t, fx.EndWait(fx.family()))
	if may, err := fx.MayCancel(fx.jobs[0]); !may || err != nil || !fx.family().TimedOut {
		t.Errorf("%v, %+v", err, fx.family())
	}

	bucketstest.OK(t, fx.EndChild(fx.jobs[0], ChildCompleted, []byte("late"), ""))
	c := fx.doChore()
	if seen := c[0].Outcome(); seen.State != ChildCancelled || seen.Result != "" || c[0].Result != "late" {
		t.Errorf("%+v", c[0])
	}
	if f := fx.family(); f.Recalls(&c[0]) || !f.Recalls(&c[1]) {
		t.Errorf("%+v", c)
	}
}

func TestARetriedParentHasOnlyItsFailedChildrenRetried(t *testing.T) {
	t.Parallel()
	fx := newFixture(t)
	bucketstest.OK(t, fx.EndChild(fx.jobs[0], ChildCompleted, nil, ""))
	bucketstest.OK(t, fx.EndChild(fx.jobs[1], ChildFailed, nil, "boom"))
	bucketstest.OK(t, fx.EndWait(fx.family()))

	retried := Job{ID: command.JobID{Millis: 2, Seq: 20}}
	f, children := fx.family(), fx.children()
	if !f.IsOfEarlierJob(retried.ID) {
		t.Fatalf("%+v", f)
	}
	fx.Reopen(f, children, nil)
	bucketstest.OK(t, fx.Begin(f, children, retried, ""))
	if c := fx.doChore(); c[0].AwaitsRetry() || !c[1].AwaitsRetry() || fx.family().Open() != 1 {
		t.Errorf("%+v", c)
	}
}

func TestADroppedFamilyLeavesNothing(t *testing.T) {
	t.Parallel()
	fx := newFixture(t)
	compare := func() error { return fx.NewCensus(func(uint64) bool { return true }).Compare() }
	if err := compare(); !errors.Is(err, buckets.ErrInconsistent) {
		t.Error("a family without jobs:", err)
	}

	bucketstest.OK(t, fx.DropOfQueue(1))
	fx.doChore()
	if f, err := fx.Find(ID{1, 2}); f != nil || errors.Join(err, compare()) != nil {
		t.Errorf("%+v, %v", f, compare())
	}
}
