package queue_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// thrownAt is a reason of nearly 8 KiB, whose only own line stands at its end.
func thrownAt(line int) string {
	return fmt.Sprintf("Exception: try %d in /app/vendor/a.php:1\nStack trace:\n%s#1 /app/Job.php(%d): f()\n#2 g()",
		line, strings.Repeat("#0 /app/vendor/b.php(2): f()\n", 270), line)
}

// tries runs the one job of a machine.
type tries struct {
	*queuetest.Machine
	session uint64
}

func newTries(t *testing.T, level uint64) tries {
	t.Helper()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.Level = level
	m.Push("q", "job")
	return tries{m, m.OpenSession()}
}

func (m tries) end(c command.Command) queue.Delivery {
	d := m.Reserve("q", m.session, 1)[0]
	c.Queue, c.Job, c.Lease = d.Queue, d.Job, d.Lease
	m.Apply(&c)
	return d
}

func linesOf(history []queue.Attempt) (all []string) {
	for _, a := range history {
		all = append(all, fmt.Sprint(a.Number, a.OwnLine))
	}
	return all
}

func TestAJobWith10000TriesKeepsItsFirstErrorWithinTheBound(t *testing.T) {
	t.Parallel()
	m := newTries(t, command.MaxLevel())
	m.end(command.Command{Op: command.Release})
	m.end(command.Command{Op: command.Release, Cause: command.Interrupted, Reason: queue.ReasonNodeLost})
	output := strings.Repeat("o", 8<<10)
	for try := 3; try < 10_000; try++ {
		c := command.Command{Op: command.Release, Reason: "again"}
		if try < 20 || try > 9_980 {
			c.Reason, c.Output = thrownAt(try), output
		}
		m.end(c)
	}
	m.end(command.Command{Op: command.Postpone})
	last := m.end(command.Command{Op: command.Fail, Reason: thrownAt(10_000), Output: output})
	m.Restart()

	j := m.Failed("q", 1)[0]
	want := []string{"3/app/Job.php:3"}
	for try := 9_992; try < 10_000; try++ {
		want = append(want, fmt.Sprintf("%d/app/Job.php:%[1]d", try))
	}
	want = append(want, "10000", "10000/app/Job.php:10000")
	got := linesOf(j.History)
	if !slices.Equal(got, want) || !strings.HasPrefix(j.History[0].Reason, "Exception: try 3 ") {
		t.Errorf("%q, want %q", got, want)
	}
	if j.Size() > 41<<10 || len(last.History) != 10 {
		t.Errorf("%d bytes, and a delivery tells of %d attempts", j.Size(), len(last.History))
	}
}

func TestATrailKeepsItsFirstError(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint64][]string{6: nil, 7: {"2/app/Job.php:2"}} {
		m := newTries(t, level)
		var d queue.Delivery
		for range 4 {
			m.end(command.Command{Op: command.Release})
			for try := 2; try < 13; try++ {
				m.end(command.Command{Op: command.Release, Reason: thrownAt(try)})
			}
			d = m.end(command.Command{Op: command.Fail})
			m.Apply(&command.Command{Op: command.RetryFailed, Queue: "q", Job: d.Job})
		}

		_, trail, err := m.State.Follow(m.Tx(), "q", d.Job, m.Now)
		m.OK(err)
		if got := linesOf(trail.Earlier[0].History); !slices.Equal(got, want) || len(trail.Earlier[1].History) > 0 {
			t.Errorf("level %d: %q, want %q", level, got, want)
		}
		m.Check()
	}
}

func TestATimeOutHasTheLineThatItsWorkerHasPrinted(t *testing.T) {
	t.Parallel()
	m := newTries(t, command.MaxLevel())
	output := "timed out in /app/Job.php:9\n" + strings.Repeat("o", 2<<10)
	m.end(command.Command{Op: command.Release, Reason: "busy", Output: output})
	m.end(command.Command{Op: command.Release, Cause: command.TimedOut, Reason: "timed out after 1s", Output: output})
	m.end(command.Command{Op: command.Fail})

	if got := linesOf(m.Failed("q", 1)[0].History); !slices.Equal(got, []string{"1", "2/app/Job.php:9", "3"}) {
		t.Error(got)
	}
}
