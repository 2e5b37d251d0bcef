package queue

import (
	"cmp"
	"strings"
)

// The node does not know which step is at work. When one throws, the PHP package reports its name. Below feature level
// 5, and up to release 0.5, it prints a line in place of that:
//
//	step "charge" has thrown RuntimeException, and is not finished
//
// If the job then begins a step, it has caught the exception, and the package prints caughtLine.
const (
	beforeStepName = `step "`
	afterStepName  = `" has thrown `
	stepLineEnd    = ", and is not finished"
	caughtLine     = "a step's exception was caught, and the job goes on"
)

// failedStepIn returns the last line of an output that names a step, and that name. Both are "" if it has none, or if
// the exception was caught.
func failedStepIn(output string) (line, name string) {
	for text := range strings.Lines(output) {
		text = strings.TrimSuffix(text, "\n")
		if strings.HasSuffix(text, caughtLine) {
			line, name = "", ""
		}
		if !strings.HasSuffix(text, stepLineEnd) {
			continue
		}

		_, rest, _ := strings.Cut(text, beforeStepName) // the job may have left its own line open
		if end := strings.LastIndex(rest, afterStepName); end > 0 {
			line, name = beforeStepName+rest, rest[:end]
		}
	}
	return line, name
}

// FailedStep returns the name of the step that has last thrown in the attempt, or "" if none is known to have. It is
// also "" if the attempt ended in a way that no exception explains, such as an ack, a sleep or a time-out.
func (a *Attempt) FailedStep() string {
	switch a.Outcome {
	case Failed, Released, Unsettled, Broke:
		_, name := failedStepIn(a.Output)
		return cmp.Or(a.failedStep, name)
	default:
		return ""
	}
}

// KeepingFailedStep returns an output whose end still names the step that has thrown. A job's history keeps only that
// end, and a stack trace may fill it. Then the step's line is repeated.
func KeepingFailedStep(output string) string {
	if len(output) <= keptText {
		return output
	}

	line, _ := failedStepIn(output)
	if strings.Contains(output[len(output)-keptText:], line) {
		return output
	}
	return strings.TrimSuffix(output, "\n") + "\n" + line + "\n"
}
