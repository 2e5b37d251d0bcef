//go:build !race

package slots_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
)

// generated is a random expression, and what it is meant to say.
type generated struct {
	*rand.Rand

	daring  bool // it may have the forms that few people write
	text    string
	rules   []string                  // the differences from Laravel that its forms may cause
	matches [5]func(t time.Time) bool // by field
	both    bool                      // a day must match both day fields
	wrong   bool                      // it must be refused
	hashed  bool                      // it has H, so matches is too wide
}

// The places of the fields.
const (
	minutes = iota
	hours
	days
	months
	weekdays
)

var scales = [5]struct {
	first, last int
	of          func(time.Time) int
}{
	{0, 59, time.Time.Minute},
	{0, 23, time.Time.Hour},
	{1, 31, time.Time.Day},
	{1, 12, func(t time.Time) int { return int(t.Month()) }},
	{0, 7, func(t time.Time) int { return int(t.Weekday()) }},
}

type matcher = func(time.Time) bool

func always(time.Time) bool { return true }

func (g *generated) oneIn(n int) bool          { return g.IntN(n) == 0 }
func (g *generated) dares(n int) bool          { return g.daring && g.oneIn(n) }
func (g *generated) between(low, high int) int { return low + g.IntN(high-low+1) }
func (g *generated) differs(rule string)       { g.rules = append(g.rules, rule) }

func generate(r *rand.Rand) *generated {
	g := &generated{Rand: r, daring: r.IntN(3) == 0}
	var fields [5]string
	for place := range fields {
		fields[place], g.matches[place] = g.field(place)
	}
	g.text = strings.Join(fields[:], []string{" ", " ", " ", "  ", "\t"}[g.IntN(5)])

	d, w := fields[days], fields[weekdays]
	g.both = strings.ContainsAny(d[:1]+w[:1], "*?")
	if g.both && !strings.Contains("*?", d) && !strings.Contains("*?", w) {
		g.differs(bothDays)
	}

	switch {
	case d == "?" && w == "?":
		g.differs(moreForms)
	case g.dares(30) && d != "?":
		g.text = "0 " + g.text
		g.differs(moreForms)
	case g.oneIn(100):
		g.text, g.wrong = strings.Join(fields[:4], " "), true
	case g.oneIn(100):
		g.text, g.wrong = g.text+" 2027", true
	case g.oneIn(50):
		return word(r)
	}
	return g
}

// fifthWednesdayOfFebruary is too rare to leave to chance. It is first due in 2040.
func fifthWednesdayOfFebruary(r *rand.Rand) *generated {
	return &generated{Rand: r, text: "0 0 * FEB WED#5", both: true, matches: [5]matcher{
		among(minutes, 0), among(hours, 0), among(days, 29), among(months, 2), among(weekdays, 3),
	}}
}

func halfPastOne(r *rand.Rand) *generated {
	return &generated{Rand: r, text: "30 1 * * *", both: true, matches: [5]matcher{
		among(minutes, 30), among(hours, 1), always, always, always,
	}}
}

func word(r *rand.Rand) *generated {
	g := &generated{Rand: r, both: true}
	i := g.IntN(7)
	g.text = g.anyCase([]string{"@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly", "@annually"}[i])
	for place, fixed := range []bool{true, i > 0, i > 3, i > 4, i == 3} {
		if g.matches[place] = always; fixed {
			g.matches[place] = among(place, scales[place].first)
		}
	}
	return g
}

func (g *generated) anyCase(text string) string {
	return []string{text, strings.ToLower(text), strings.ToUpper(text)}[g.IntN(3)]
}

func among(place int, values ...int) matcher {
	return func(t time.Time) bool {
		n := scales[place].of(t)
		return slices.Contains(values, n) || place == weekdays && n == 0 && slices.Contains(values, 7)
	}
}

func (g *generated) field(place int) (string, matcher) {
	switch ofDays := place == days || place == weekdays; {
	case g.IntN(10) < [5]int{1, 2, 5, 6, 4}[place]:
		return "*", always
	case ofDays && g.oneIn(15):
		return "?", always
	case g.oneIn(6):
		return g.list(place)
	}

	var texts []string
	var items []matcher
	for len(items) == 0 || g.dares(3) {
		text, item := g.item(place)
		texts, items = append(texts, text), append(items, item)
	}

	text := strings.Join(texts, ",")
	special := func(item string) bool { return strings.ContainsAny(item, "#L") || strings.HasSuffix(item, "W") }
	if len(items) > 1 && (place == days || place == weekdays) && slices.ContainsFunc(texts, special) {
		g.differs(moreForms)
	}
	if len(items) > 1 && g.dares(15) && !slices.Contains(texts, "*") {
		text = strings.Join(texts, ", ")
		g.differs(moreForms)
	}
	return text, func(t time.Time) bool { return slices.ContainsFunc(items, func(m matcher) bool { return m(t) }) }
}

// list makes an ascending list of values.
func (g *generated) list(place int) (string, matcher) {
	s := scales[place]
	var texts []string
	var values []int
	for n := g.between(s.first, s.last/2); n <= s.last; n += g.between(1, s.last) {
		texts, values = append(texts, g.value(place, n)), append(values, n)
	}
	return strings.Join(texts, ","), among(place, values...)
}

func (g *generated) item(place int) (string, matcher) {
	s := scales[place]
	n := g.between(s.first, s.last)
	switch {
	case g.oneIn(300):
		g.wrong = true
		return []string{strconv.Itoa(s.last + 1), "x", "1-2-3", "*/0", "1.5", "*-3"}[g.IntN(6)], always
	case g.dares(150):
		g.hashed = true
		g.differs(moreForms)
		return []string{"H", "H/2", "H(1-5)"}[g.IntN(3)], always
	case g.oneIn(100):
		return "*", always
	case place == days && g.oneIn(5):
		return g.dayOfMonth(n)
	case place == weekdays && g.oneIn(5):
		return g.nthWeekday(n)
	case g.oneIn(2):
		return g.value(place, n), among(place, n)
	}
	return g.span(place, n)
}

// value writes a number, or its name.
func (g *generated) value(place, n int) string {
	if place < months || g.oneIn(2) {
		if place != weekdays && g.oneIn(10) {
			return fmt.Sprintf("%02d", n)
		}
		return strconv.Itoa(n)
	}

	name := time.Weekday(n % 7).String()
	if place == months {
		name = time.Month(n).String()
	}
	if g.dares(20) {
		g.differs(moreForms)
		return g.anyCase(name)
	}
	return g.anyCase(name[:3])
}

// span makes a range, or something with a step.
func (g *generated) span(place, low int) (string, matcher) {
	s := scales[place]
	high := g.between(low, s.last)
	if g.dares(20) {
		high = g.between(s.first, low)
	}
	from, to := g.value(place, low), g.value(place, high)
	named := func(text string) bool { return text[0] > '9' }
	if place == weekdays && named(from) {
		low %= 7
	}
	if place == weekdays && named(to) {
		high %= 7
	}

	text, step, size := from+"-"+to, 1, s.last-s.first+1
	if g.oneIn(2) {
		step = []int{g.between(1, size/2), g.between(1, size/2), g.between(1, size), size}[g.IntN(4)]
		switch {
		case g.dares(20):
			text, high = from, s.last
			g.differs(moreForms)
		case !g.oneIn(3):
			text, low, high = "*", s.first, s.last
		case named(from) || named(to):
			g.differs(namedStep)
		}
		if g.dares(40) {
			step, g.wrong = size+g.between(1, 60), true
		}
		if step > s.last && (text != "*" || step > size) || g.wrong {
			g.differs(longStep)
		}
		text += "/" + strconv.Itoa(step)
	}

	if low > high && (place != weekdays || high > 0) {
		g.differs(moreForms)
	}
	if place == weekdays && (low%7 == 0 || high%7 == 0) && text[0] != '*' {
		g.differs(sunday)
	}
	return text, among(place, steps(place, low, high, step)...)
}

// steps counts from low to high, if need be around the end of the scale.
func steps(place, low, high, step int) (values []int) {
	s := scales[place]
	size := s.last - s.first + 1
	if low > high && place == weekdays {
		size = 7
	}
	if low > high {
		high += size
	}
	for n := low; n <= high; n += step {
		values = append(values, (n-s.first)%size+s.first)
	}
	return values
}

func lastDay(t time.Time) int { return t.AddDate(0, 1, -t.Day()).Day() }

func (g *generated) dayOfMonth(n int) (string, matcher) {
	switch {
	case g.dares(6):
		g.differs(moreForms)
		return "LW", func(t time.Time) bool { return isNearest(t, lastDay(t)) }
	case g.dares(6):
		g.differs(moreForms)
		return fmt.Sprint("L-", n%9+1), func(t time.Time) bool { return t.Day() == lastDay(t)-n%9-1 }
	case g.oneIn(2):
		return "L", func(t time.Time) bool { return t.Day() == lastDay(t) }
	case g.oneIn(4) || n > 28:
		n = g.between(29, 31)
		g.differs(shortMonth)
	}
	return fmt.Sprint(n, "W"), func(t time.Time) bool { return n <= lastDay(t) && isNearest(t, n) }
}

// isNearest reports whether t is the day from Monday to Friday of its month that is nearest to day n.
func isNearest(t time.Time, n int) bool {
	for _, d := range []int{n, n - 1, n + 1, n - 2, n + 2} {
		if day := t.AddDate(0, 0, d-t.Day()); day.Month() == t.Month() && day.Weekday()%6 != 0 {
			return d == t.Day()
		}
	}
	return false
}

func (g *generated) nthWeekday(n int) (string, matcher) {
	text, is, nth := g.value(weekdays, n), among(weekdays, n), g.between(1, 5)
	if g.oneIn(2) {
		return fmt.Sprint(text, "#", nth), func(t time.Time) bool { return is(t) && (t.Day()+6)/7 == nth }
	}
	if g.dares(3) {
		text += "#"
		g.differs(moreForms)
	}
	return text + "L", func(t time.Time) bool { return is(t) && t.Day()+7 > lastDay(t) }
}

func (g *generated) onDay(t time.Time) bool {
	if !g.matches[months](t) {
		return false
	}
	d, w := g.matches[days](t), g.matches[weekdays](t)
	return d && w || !g.both && (d || w)
}

// times looks at each day, hour and minute for the next n times of a clock that never changes.
func (g *generated) times(after time.Time, n int) (list []int64) {
	_, offset := after.Zone()
	t := after.In(time.FixedZone("", offset)).Add(time.Minute)
	for end := t.AddDate(50*n, 0, 0); len(list) < n && t.Before(end); {
		switch {
		case !g.onDay(t):
			t = time.Date(t.Year(), t.Month(), t.Day()+1, 0, 0, 0, 0, t.Location())
		case !g.matches[hours](t):
			t = t.Add(time.Duration(60-t.Minute()) * time.Minute)
		default:
			if g.matches[minutes](t) {
				list = append(list, t.Unix())
			}
			t = t.Add(time.Minute)
		}
	}
	return list
}
