package cluster

import (
	"context"
	"errors"

	"pogod/internal/command"
)

// MaxReport bounds a member's report, in bytes. The answers to pushes wait behind it on the connection.
const MaxReport = 256 << 10

// Report asks another member what it says about itself. This package does not look into the report. It fails with
// ErrDeclined when that node cannot be reached or is still starting, and while not all members know the request.
func (c *Cluster) Report(ctx context.Context, node string) ([]byte, error) {
	pc := c.connTo(node)
	if pc == nil {
		return nil, declined("it cannot be reached")
	}

	a, err := pc.requestOf(newFrame(opReport, 0)).wait(ctx)
	switch {
	case errors.Is(err, command.ErrHeldBack):
		return nil, declined("nodes report to each other only once all of them run this pogod, " +
			"and none has a lower [node] feature_level")
	case err != nil:
		return nil, err
	case len(a.text) > MaxReport:
		return nil, declined("its report has more than %d bytes", MaxReport)
	}
	return []byte(a.text), nil
}

// answerReport is the work of opReport.
func (c *Cluster) answerReport() (answer, error) {
	report, err := c.services.Report()
	if err != nil {
		return answer{}, declined("%v", err)
	}
	return answer{text: string(report)}, nil
}
