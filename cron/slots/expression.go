package slots

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/netresearch/go-cron"

	"pogod/internal/parse"
)

// words are the expressions that have a name.
var words = []string{"@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly", "@annually"}

const fiveFields = "minute, hour, day of the month, month and day of the week"

var zonePrefix = regexp.MustCompile(`(?i)^(?:CRON_)?TZ=["']?([^\s"']*)`)

// readCron returns the stored spelling of an expression.
func readCron(text string) (string, error) {
	if len(text) > cron.MaxSpecLength {
		return "", errTooLong
	}
	stored, err := readExpression(text)
	if err != nil {
		return "", fmt.Errorf("cannot be %q: %w", text, err)
	}
	return stored, nil
}

func readExpression(text string) (string, error) {
	fields := strings.Fields(text)
	if len(fields) == 0 {
		return "", errors.New("it needs five fields: " + fiveFields)
	}
	for _, f := range fields {
		if m := zonePrefix.FindStringSubmatch(f); m != nil {
			return "", fmt.Errorf("the time zone has a key of its own: write timezone = %q", m[1])
		}
	}
	if err := awsCall(strings.Join(fields, " ")); err != nil {
		return "", err
	}
	if strings.EqualFold(fields[0], "@every") {
		return readEvery(text, strings.Join(fields[1:], " "))
	}
	if len(fields) == 1 || fields[0][0] == '@' {
		return readWord(fields)
	}

	joined := join(fields)
	if err := foreign(joined); err != nil {
		return "", err
	}
	if len(joined) < 5 && len(joined) < len(fields) {
		return "", fmt.Errorf("a space inside a list or a range does not end a field, so it has only %d of the five: %s",
			len(joined), fiveFields)
	}
	stored, err := readFields(joined)
	if err != nil || slices.Equal(stored, fields) {
		return text, err
	}
	return strings.Join(stored, " "), nil
}

func readEvery(text, interval string) (string, error) {
	d, err := parse.Duration(interval)
	if err != nil {
		return "", fmt.Errorf("what follows @every %w", err)
	}
	if _, err := parseCron(text, ""); err == nil {
		return text, nil
	}
	return "@every " + d.String(), nil
}

// readWord reads "@daily" and the like.
func readWord(fields []string) (string, error) {
	word := "@" + strings.ToLower(strings.TrimPrefix(fields[0], "@"))
	switch d, err := parse.Duration(fields[0]); {
	case slices.Contains(words, word) && len(fields) == 1:
		return word, nil
	case slices.Contains(words, word):
		return "", fmt.Errorf("nothing may follow %s: a time of day needs five fields, and a command the key command", word)
	case word == "@reboot":
		return "", errors.New("a schedule belongs to the cluster, and does not fire when a node starts")
	case err == nil && d >= time.Second:
		return "", fmt.Errorf("an interval has a key of its own: write every = %q", fields[0])
	}
	return "", fmt.Errorf("it is neither five fields (%s) nor one of %s and @every", fiveFields, strings.Join(words, ", "))
}

// join puts together what a space has split inside a field: "8, 20", "MON - FRI", "*/ 5". A comma beside a bare
// wildcard is only one too many, and "-1" is no part of a range.
func join(fields []string) (joined []string) {
	for _, f := range fields {
		if n := len(joined) - 1; n >= 0 {
			unfinished := strings.ContainsAny(joined[n][len(joined[n])-1:], ",-/") && !isAll(f)
			if unfinished || f == "-" || f[0] == ',' && !isAll(joined[n]) || f[0] == '/' && !isPath(f) {
				joined[n] += f
				continue
			}
		}
		joined = append(joined, f)
	}
	return joined
}

func isPath(text string) bool { return strings.Trim(text, "/,-0123456789") != "" }

// readFields returns the stored spelling of five or six fields.
func readFields(fields []string) ([]string, error) {
	if len(fields) != 5 && len(fields) != 6 {
		return nil, fmt.Errorf("it has %d fields, and needs five: %s%s", len(fields), fiveFields, surplus(fields))
	}

	stored := make([]string, len(fields))
	for i, f := range allFields[len(allFields)-len(fields):] {
		var err error
		if stored[i], err = f.read(fields[i]); err != nil {
			if len(fields) == 6 {
				err = fmt.Errorf("with six fields the first is the second, and %w%s", err, surplus(fields))
			}
			return nil, err
		}
	}

	// A wildcard whose step leaves one value is stored as that value, which would change how the day fields combine.
	days, weekdays := len(fields)-3, len(fields)-1
	wasOpen := isOpen(fields[days]) || isOpen(fields[weekdays])
	if wasOpen && !isOpen(stored[days]) && !isOpen(stored[weekdays]) {
		return nil, fmt.Errorf("for cron a day must match both %q and %q, and for Laravel only one: "+
			"write the day without a step", fields[days], fields[weekdays])
	}
	return stored, nil
}

// surplus explains what follows five right fields, if it may be the rest of a crontab's line.
func surplus(fields []string) string {
	if len(fields) <= 5 {
		return ""
	}
	_, badTimes := readFields(fields[:5])
	if _, notWeekday := weekday.read(fields[5]); badTimes != nil || notWeekday == nil || !isPath(fields[5]) {
		return ""
	}
	switch {
	case strings.HasPrefix(fields[5], "#"):
		return "; a comment belongs after the closing quote"
	case fields[5] == "root" || fields[5] == "www-data":
		return fmt.Sprintf("; leave out the user %q, and put the command in the key command", fields[5])
	}
	return fmt.Sprintf("; if %q begins a command, that belongs in the key command", fields[5])
}
