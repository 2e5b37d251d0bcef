package client

import (
	"cmp"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/storage"
)

// Report is what an attempt says about itself. What is zero stays as it was.
type Report struct {
	Progress   *queuejson.Progress `json:"progress"`
	Output     string              `json:"output"`      // on a node: more of it; from a remote worker: all so far
	Result     *string             `json:"result"`      // JSON, which only an ack keeps
	FailedStep *string             `json:"failed_step"` // which only a release or a fail keeps; "": none
}

// check fails with an OptionError.
func (r Report) check() error {
	if r.Progress != nil {
		if form, ok := r.Progress.Check(); !ok {
			return OptionError("progress must be " + form)
		}
	}
	if r.Result != nil && checkResult([]byte(*r.Result)) != nil {
		return OptionError(fmt.Sprintf("result must be JSON of at most %d bytes and 512 levels", queue.MaxStepBytes))
	}
	if r.FailedStep != nil && len(*r.FailedStep) > queue.MaxStepName {
		return OptionError(fmt.Sprintf("failed_step must have at most %d bytes", queue.MaxStepName))
	}
	return nil
}

// addTo gives a command that settles what it can keep of the report.
func (r Report) addTo(cmd *command.Command) {
	cmd.Progress = r.Progress.Encode()
	cmd.Output = cut.LastValid(r.Output, MaxOutput)
	if r.Result != nil && cmd.Op == command.Ack {
		cmd.Result = []byte(*r.Result)
	}
	if r.FailedStep != nil && (cmd.Op == command.Release || cmd.Op == command.Fail) {
		cmd.Step = *r.FailedStep
	}
}

// TakeReport is for an attempt that runs on this node, and does not wait. Errors: OptionError, and ErrNotHeld, also
// once the attempt is being settled.
func (as *Attempts) TakeReport(name, delivery string, r Report) error {
	if err := r.check(); err != nil {
		return err
	}

	on := onLease(&command.Command{Queue: name}, delivery)
	d, err := as.keepReport(on, r)
	if err != nil {
		as.adoptOutlived(on)
		d, err = as.keepReport(on, r)
	}
	if err == nil {
		as.reports.add(d, r.Progress.Encode(), "")
	}
	return err
}

// keepReport keeps what only the end of the attempt writes.
func (as *Attempts) keepReport(on *command.Command, r Report) (*queue.Delivery, error) {
	as.expect(on.Lease)
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.find(on.Lease)
	if a == nil || a.delivery.Queue != on.Queue || a.delivery.Job != on.Job || a.verdict.op != 0 {
		return nil, queue.ErrNotHeld
	}

	a.printed.write(r.Output)
	a.report.Result = cmp.Or(r.Result, a.report.Result)
	a.report.FailedStep = cmp.Or(r.FailedStep, a.report.FailedStep)
	return a.delivery, nil
}

// addReport gives the command that ends an attempt all that this has reported and printed. mu is held.
func (as *Attempts) addReport(a *attempt, cmd *command.Command) {
	a.report.addTo(cmd)
	a.report = Report{}
	cmd.Output = a.printed.textFor(cmd.Reason)
	as.reports.complete(cmd)
}

// Report takes the progress and the output of a delivery from Held.
func (r *Remote) Report(d *queue.Delivery, progress *queuejson.Progress, output string) {
	r.reports.add(d, progress.Encode(), strings.Clone(cut.LastValid(output, MaxOutput)))
}

// reportedOutput returns the output of the attempt's last report that this node knows.
func (r *Remote) reportedOutput(d *queue.Delivery) string {
	unwritten := &command.Command{Lease: d.Lease}
	r.reports.complete(unwritten)

	var stored string
	_ = r.replica.Consult(func(state *queue.Reader, _ *storage.Tx) error { // without it there is less to show
		stored = state.Remote().Output(d.Lease)
		return nil
	})
	return cmp.Or(unwritten.Output, stored)
}

// addReport gives a command that settles the last report of its attempt. Errors: OptionError.
func (r *Remote) addReport(cmd *command.Command, last Report) error {
	if err := last.check(); err != nil {
		return err
	}

	if keeps, _ := r.replica.Queues().KeepsCompleted(cmd.Queue); keeps || cmd.Op != command.Ack || last.Result != nil {
		last.addTo(cmd)
		r.reports.complete(cmd)
	}
	return nil
}
