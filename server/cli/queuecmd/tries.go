package queuecmd

import (
	"regexp"

	"pogod/queue"
)

// A step with tries of its own keeps each failure as a step, and each back-off as a sleep. php/src/Steps/Record.php makes
// their names.
var tryNames = map[string]*regexp.Regexp{
	queue.WorkStep.String():  regexp.MustCompile(`(?s)^(.*): (try \d+) of job \d+-\d+ failed$`),
	queue.SleepStep.String(): regexp.MustCompile(`(?s)^(.*): (back-off \d+) of job \d+-\d+$`),
}

// tryOf names such a record, as in `try 2 of step "charge"`. It returns "" for any other step.
func tryOf(kind, name string) string {
	pattern := tryNames[kind]
	if pattern == nil {
		return ""
	}
	parts := pattern.FindStringSubmatch(name)
	if parts == nil {
		return ""
	}
	return parts[2] + " of step " + quotedName(parts[1])
}
