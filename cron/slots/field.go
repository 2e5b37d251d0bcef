package slots

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// field is one of the fields of a cron expression.
type field struct {
	name        string
	first, last int
	names       []string // of the values, from the first one on
	forms       string   // examples of what it may hold
}

var (
	second = &field{name: "second", last: 59, forms: `"*", "5", "0,30", "10-20" or "*/15"`}
	minute = &field{name: "minute", last: 59, forms: second.forms}
	hour   = &field{name: "hour", last: 23, forms: `"*", "9", "8,20", "9-17" or "*/6"`}
	day    = &field{name: "day of the month", first: 1, last: 31, forms: `"*", "1,15", "1-7", "*/2", "L" or "15W"`}
	month  = &field{
		name: "month", first: 1, last: 12, forms: `"*", "6", "JAN,JUL", "MAR-OCT" or "*/3"`,
		names: strings.Fields("JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER"),
	}
	weekday = &field{
		name: "day of the week", last: 7, forms: `"*", "1", "SAT,SUN", "MON-FRI", "FRI#3" or "FRI#L"`,
		names: strings.Fields("SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY"),
	}

	// allFields are in the order of an expression with seconds.
	allFields = []*field{second, minute, hour, day, month, weekday}
)

// The forms of an item of a list, in upper case.
var (
	rangeForm   = regexp.MustCompile(`^(?:([*?])|(\+?\w+)(?:-(\+?\w+))?)(?:/(\+?\d+))?$`)
	hashForm    = regexp.MustCompile(`^H(?:\((\d+)-(\d+)\))?(?:/(\d+))?$`)
	lastForm    = regexp.MustCompile(`^L(?:W|-(\d+))?$`)
	nearestForm = regexp.MustCompile(`^(\d+)W$`)
	nthForm     = regexp.MustCompile(`^(\w+?)(?:#(\d+|L)|L)$`)
)

var errForm = errors.New("no such form")

// read returns the stored spelling of a field. That is the text itself wherever Parse reads it rightly.
func (f *field) read(text string) (string, error) {
	items := strings.Split(text, ",")
	if strings.Trim(text, ",") == "" {
		return "", fmt.Errorf("the %s is only a comma", f.name)
	}

	for i, item := range items {
		if item == "" {
			continue
		}
		stored, err := f.item(strings.ToUpper(item))
		if errors.Is(err, errForm) {
			return "", fmt.Errorf("%q is no %s, which is written like %s", item, f.name, f.forms)
		}
		if err != nil {
			return "", err
		}

		// Only a * at its start leaves a day field open. Parse would take one from anywhere in the list.
		if (f == day || f == weekday) && !isOpen(text) && isAll(strings.TrimSuffix(stored, "/1")) {
			stored = fmt.Sprintf("%d-%d", f.first, f.last)
		}
		if stored != strings.ToUpper(item) || item[0] == 'h' {
			items[i] = stored
		}
	}
	return strings.Join(items, ","), nil
}

// isAll reports whether a field is a bare wildcard.
func isAll(text string) bool { return text == "*" || text == "?" }

// isOpen reports whether a day field begins with a wildcard. A day must then match both day fields.
func isOpen(text string) bool { return isAll(text[:1]) }

// item reads one item of a list, in upper case.
func (f *field) item(text string) (string, error) {
	if m := hashForm.FindStringSubmatch(text); m != nil {
		return text, f.checkHash(m[1], m[2], m[3])
	}
	if m := lastForm.FindStringSubmatch(text); m != nil && f == day {
		return text, within(m[1], 1, 30, `the number after "L-"`)
	}
	if m := nearestForm.FindStringSubmatch(text); m != nil && f == day {
		return text, within(m[1], f.first, f.last, "the "+f.name)
	}
	if text == "L" && f == weekday {
		return "", errors.New(`"L" alone is Quartz's word for Saturday: write "SAT", or "SAT#L" for the last in a month`)
	}
	if m := nthForm.FindStringSubmatch(text); m != nil && f == weekday {
		return nthWeekday(m[1], m[2])
	}
	if m := rangeForm.FindStringSubmatch(text); m != nil {
		return f.stepped(m[1], m[2], m[3], m[4])
	}
	return "", errForm
}

// checkHash checks the numbers of H(from-to)/step. Each may be "".
func (f *field) checkHash(from, to, step string) error {
	for _, end := range []string{from, to} {
		if err := within(end, f.first, f.last, "the "+f.name); err != nil {
			return err
		}
	}
	_, err := f.step(step)
	return err
}

// nthWeekday reads FRI#3 and FRI#L. nth is "" for FRIL, which is Laravel's FRI#L.
func nthWeekday(name, nth string) (string, error) {
	_, name, err := weekday.value(name)
	if err != nil || nth == "" || nth == "L" {
		return name + "#L", err
	}
	return name + "#" + nth, within(nth, 1, 5, `the number after "#"`)
}

// stepped reads a wildcard, a value or a range, and its step. What the item lacks is "".
func (f *field) stepped(wildcard, from, to, by string) (text string, err error) {
	low, high := f.first, f.last
	if wildcard == "" {
		if low, from, err = f.value(from); err != nil {
			return "", err
		}
	}
	text = wildcard + from
	if to != "" {
		if high, to, err = f.value(to); err != nil {
			return "", err
		}
		text += "-" + to
	}
	if by == "" {
		return text, nil
	}

	step, err := f.step(by)
	count := high - low + 1
	if low > high { // around the end, as in 22-2
		count += f.size()
	}
	if step > 1 && step >= count { // it leaves only the first value, and Parse refuses such a step
		return strconv.Itoa(low), err
	}
	return text + "/" + by, err
}

func (f *field) size() int { return f.last - f.first + 1 }

// step reads the number after a slash. It is 1 for "".
func (f *field) step(text string) (int, error) {
	if text == "" {
		return 1, nil
	}

	n, err := strconv.Atoi(text)
	switch {
	case err != nil || n > f.size():
		return 0, fmt.Errorf("the step %s is too long for the %s, which starts again after %d: "+
			"for a fixed interval, use the key every", text, f.name, f.last)
	case n == 0:
		return 0, fmt.Errorf("the step of the %s must be 1 or more", f.name)
	}
	return n, nil
}

// value reads a number, or three or more letters of a name. It also returns the stored spelling.
func (f *field) value(text string) (n int, stored string, err error) {
	if digits := strings.TrimPrefix(text, "+"); strings.Trim(digits, "0123456789") == "" {
		n, _ = strconv.Atoi(digits) // within reports a number that is too large
		return n, text, within(digits, f.first, f.last, "the "+f.name)
	}

	i := slices.IndexFunc(f.names, func(name string) bool { return len(text) >= 3 && strings.HasPrefix(name, text) })
	if i < 0 {
		return 0, "", errForm
	}
	return f.first + i, text[:3], nil
}

// within checks a number, unless it is "".
func within(digits string, least, most int, what string) error {
	if n, err := strconv.Atoi(digits); digits != "" && (err != nil || n < least || n > most) {
		return fmt.Errorf("%s must be %d to %d, not %s", what, least, most, digits)
	}
	return nil
}
