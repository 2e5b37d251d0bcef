package queue_test

import (
	"cmp"

	"pgregory.net/rapid"

	"pogod/internal/command"
)

// modelReport is what an attempt has reported, and ends with it.
type modelReport struct {
	output, failedStep string
	madeAt             int64
}

func (m *model) report(q *modelQueue, c *command.Command) command.Result {
	j := m.holding(q, c)
	if j == nil || m.isOffered(j) {
		return command.Result{Code: command.Failure}
	}
	if isOlder := c.Time < j.reported.madeAt && j.reported.madeAt <= m.now; !isOlder {
		j.progress = cmp.Or(c.Progress, j.progress)
		j.reported = modelReport{output: cmp.Or(c.Output, j.reported.output), madeAt: min(c.Time, m.now)}
	}
	return command.Result{Code: command.Accepted}
}

func (j *modelJob) takeLastReport(c *command.Command) {
	j.output = cmp.Or(c.Output, j.reported.output)
	j.progress, j.result = cmp.Or(c.Progress, j.progress), string(c.Result)
	j.forgetReport()
	if c.Op == command.Release || c.Op == command.Fail {
		j.reported.failedStep = c.Step
	}
}

func (j *modelJob) forgetReport() { j.reported = modelReport{} }

// reportBefore applies some reports on the lease of a command, and may give that a last one.
func (p *pair) reportBefore(t *rapid.T, c *command.Command) {
	if p.model.level < 5 {
		return
	}
	intN := drawer(t)
	progress := func() string { return oneOf(intN, "", `{"done":1}`, `{"done":20}`) }
	for range intN(3) {
		p.apply(&command.Command{
			Op: command.Report, Queue: c.Queue, Job: c.Job, Lease: c.Lease,
			Time: max(p.m.Now+oneOf[int64](intN, 0, -5, 5), 0), Progress: progress(), Output: oneOf(intN, "", "so far"),
		})
	}

	switch c.Op {
	case command.Ack:
		c.Progress, c.Result = progress(), []byte(oneOf(intN, "", `"a.csv"`))
	case command.Release, command.Fail:
		c.Progress, c.Step = progress(), oneOf(intN, "", "charge")
	}
}
