package slots

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Quartz and AWS have a field for the year, count weekdays from 1 for Sunday, and need ? in one of the day fields.
// Read as a crontab with seconds, their expressions would fire at other times.

var (
	awsCron  = regexp.MustCompile(`(?i)^cron ?\((.*)\)$`)
	awsRate  = regexp.MustCompile(`(?i)^rate ?\( ?(\d+) (minute|hour|day)s? ?\)$`)
	yearForm = regexp.MustCompile(`^\d{4}([-,/]\d+)*$`)

	// weekdayNumber finds the numbers that are days, not those after / or #.
	weekdayNumber = regexp.MustCompile(`(^|[,-])(\d+)`)
	openStep      = regexp.MustCompile(`(^|,)([A-Z]+)/`)
)

// awsCall returns an error for AWS's cron(...) and rate(...).
func awsCall(text string) error {
	if m := awsRate.FindStringSubmatch(text); m != nil {
		return fmt.Errorf(`that is AWS's form: write every = "%s%s"`, m[1], strings.ToLower(m[2][:1]))
	}
	m := awsCron.FindStringSubmatch(text)
	if m == nil {
		return nil
	}
	if fields := join(strings.Fields(m[1])); len(fields) == 6 {
		return withYear("AWS", fields)
	}
	return errors.New("that is AWS's form: write only five fields: " + fiveFields)
}

// foreign returns an error for fields that are Quartz's or AWS's.
func foreign(fields []string) error {
	n := len(fields)
	isYear := yearForm.MatchString(fields[n-1])
	switch {
	case n == 6 && (fields[2] == "?" || fields[4] == "?") && (isYear || fields[5][0] == '*'):
		return withYear("AWS", fields)
	case n == 7 && (fields[3] == "?" || fields[5] == "?"):
		return withYear("Quartz", fields)
	case (n == 6 || n == 7) && isYear:
		return errors.New("there is no field for the year: " + useAt)
	case n == 6 && fields[3] == "?":
		return twoWeekdays(fields)
	}
	return nil
}

const useAt = "for a single time, use the key at"

// withYear returns the error for an expression whose last field is the year.
func withYear(whose string, fields []string) error {
	cause := fmt.Sprintf("that is %s's form, which ends with a year", whose)
	year, ours := fields[len(fields)-1], respell(fields[:len(fields)-1], 1)
	switch {
	case ours == "":
		return fmt.Errorf("%s: write five fields: %s", cause, fiveFields)
	case year != "*":
		return fmt.Errorf("%s, and a schedule has none: %s, and for every year %q", cause, useAt, ours)
	}
	return fmt.Errorf("%s: write %q", cause, ours)
}

// twoWeekdays returns an error if Quartz and a crontab would both take the weekdays, as different days.
func twoWeekdays(fields []string) error {
	quartz, crontab := respell(fields, 1), respell(fields, 0)
	if quartz == "" || crontab == "" || !weekdayNumber.MatchString(fields[5]) {
		return nil
	}
	return fmt.Errorf("with seconds and ? it is Quartz's form, where Sunday is 1, but in a crontab Monday is 1: "+
		"write %q for Quartz's days, or %q for a crontab's", quartz, crontab)
}

// respell returns five or six fields in our spelling, with names for the weekdays, or "" if they are wrong. sunday is
// the first number of a week in these fields.
func respell(fields []string, sunday int) string {
	fields = slices.Clone(fields)
	if len(fields) == 6 && fields[0] == "0" {
		fields = fields[1:]
	}
	for i := range fields {
		fields[i] = strings.ReplaceAll(fields[i], "?", "*")
	}

	days := &fields[len(fields)-1]
	*days = weekdayNumber.ReplaceAllStringFunc(strings.ToUpper(*days), func(found string) string {
		digits := strings.TrimLeft(found, ",-")
		n, err := strconv.Atoi(digits)
		if err != nil || n < sunday || n > weekday.last {
			return "none" // readFields refuses it
		}
		return strings.TrimSuffix(found, digits) + weekday.names[(n-sunday)%7][:3]
	})
	if sunday == 1 { // such a week ends with Saturday
		if *days = openStep.ReplaceAllString(*days, "$1$2-SAT/"); *days == "L" {
			*days = "SAT"
		}
	}

	stored, _ := readFields(fields) // none, if they are wrong
	return strings.Join(stored, " ")
}
