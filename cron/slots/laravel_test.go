//go:build !race

package slots_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cron/slots"
	"pogod/internal/testseed"
)

var (
	seed    = flag.Uint64("seed", testseed.Or(1), "of the expressions that are compared with Laravel's")
	library = flag.String("laravel", "/usr/share/php", "the directory that has Cron/autoload.php")
)

// The differences from Laravel, as the table in docs/scheduler.md names them.
const (
	bothDays    = "Both days"
	longStep    = "Long step"
	namedStep   = "Names with a step"
	sunday      = "Sunday in a range"
	shortMonth  = "Short month"
	rareDay     = "Rare day"
	clockChange = "Clock change"
	passedOver  = "Next run date"
	moreForms   = "More forms"
)

// question is a line of the input of testdata/laravel.php, and answer one of its output.
type (
	question struct {
		Text, Zone string
		After      int64
		Count      int
		Ours       []int64 // none: refused

		made  *generated
		after time.Time
	}
	answer struct {
		Times []int64 // none: refused, or never due
		Due   bool    // isDue() is true for all of ours
	}
)

// Each expression must give the times that its generator meant. It must also give Laravel's, unless it has a form that
// a documented rule is about. With -v the test says how many expressions each rule took.
func TestExpressionsGiveLaravelsTimes(t *testing.T) {
	t.Parallel()
	php := func(args ...string) *exec.Cmd {
		return exec.CommandContext(t.Context(), "php", append([]string{"-n", "-d", "include_path=" + *library}, args...)...)
	}
	if out, err := php("-r", "require 'Cron/autoload.php';").CombinedOutput(); err != nil {
		t.Skipf("scripts/system.sh installs PHP and Laravel: %v %s", err, out)
	}

	r := rand.New(rand.NewPCG(*seed, 0))
	questions := make([]question, 10_000)
	for i := range questions {
		questions[i] = ask(t, generate(r))
	}

	// Two rules apply too seldom for each seed to meet them.
	questions[0] = askAt(t, fifthWednesdayOfFebruary(r), "UTC", instant(t, "2026-01-01 00:00"))
	questions[1] = askAt(t, halfPastOne(r), "America/New_York", instant(t, "2026-11-01 03:00"))

	took := map[string]int{}
	for i, a := range answers(t, php("testdata/laravel.php"), questions) {
		q := &questions[i]
		if slices.Equal(q.Ours, a.Times) {
			took[map[bool]string{true: "same", false: "refused"}[q.Ours != nil]]++
		} else if rule := q.rule(a); rule != "" {
			took[rule]++
		} else {
			t.Errorf("%q after %s: %v, and Laravel has %v", q.Text, q.after, q.Ours, a.Times)
		}
	}

	t.Logf("%5d give the same times, and %d none in both", took["same"], took["refused"])
	if took["same"] < len(questions)*2/3 {
		t.Error("the rules excuse too much")
	}
	delete(took, "same")
	delete(took, "refused")
	for _, rule := range documentedRules(t) {
		if t.Logf("%5d %s", took[rule], rule); took[rule] == 0 {
			t.Errorf("no expression differs by the rule %q", rule)
		}
		delete(took, rule)
	}
	if len(took) > 0 {
		t.Errorf("docs/scheduler.md lacks these rules: %v", took)
	}
}

// ask computes our times from a random start, and checks them against the generator's.
func ask(t *testing.T, g *generated) question {
	t.Helper()
	after := instant(t, "2026-01-01 00:00").Add(time.Duration(g.IntN(4*365*24*60)) * time.Minute)
	switch {
	case g.oneIn(20):
		return askAt(t, g, "Asia/Kolkata", after)
	case g.oneIn(30): // a few hours before its clocks change
		return askAt(t, g, "America/New_York", instant(t, []string{"2026-03-08 04:00", "2026-11-01 03:00"}[g.IntN(2)]))
	}
	return askAt(t, g, "UTC", after)
}

func askAt(t *testing.T, g *generated, zoneName string, after time.Time) question {
	t.Helper()
	zone, _ := time.LoadLocation(zoneName)
	q := question{Text: g.text, Zone: zoneName, Count: 3, After: after.Unix(), after: after.In(zone), made: g}

	spec, err := slots.Read(slots.Spec{Name: "a", Cron: g.text, Timezone: q.Zone})
	if err != nil {
		rare := strings.Contains(err.Error(), "must match some day") && (g.hashed || !g.dueBy(2035))
		twoMeanings := strings.Contains(err.Error(), "must match both") && slices.Contains(g.rules, bothDays)
		if !g.wrong && !rare && !twoMeanings {
			t.Errorf("%q: %v", g.text, err)
		}
		return q
	}

	rule, _ := slots.Parse(spec) // Read has parsed it
	for at, ok := rule.Next(q.after); ok && len(q.Ours) < q.Count; at, ok = rule.Next(at) {
		q.Ours = append(q.Ours, at.Unix())
	}
	if g.wrong {
		t.Errorf("%q is accepted", g.text)
	} else if want := g.times(q.after, q.Count); !g.hashed && !q.clockChanges() && !slices.Equal(q.Ours, want) {
		t.Errorf("%q after %s: %v, want %v", g.text, q.after, q.Ours, want)
	}
	return q
}

func (g *generated) dueBy(year int) bool {
	for day := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC); day.Year() <= year; day = day.AddDate(0, 0, 1) {
		if g.onDay(day) {
			return true
		}
	}
	return false
}

// clockChanges reports whether the zone's offset changes before our last time, or just after it.
func (q *question) clockChanges() bool {
	_, end := q.after.ZoneBounds()
	return q.Zone == "America/New_York" && q.Ours != nil && slices.Max(q.Ours) >= end.Add(-time.Hour).Unix()
}

// rule returns the rule by which an answer differs from ours, or "".
func (q *question) rule(a answer) string {
	notOurs := func(at int64) bool { return at < slices.Max(q.Ours) && !slices.Contains(q.Ours, at) }
	switch {
	case q.Ours != nil && a.Due && !slices.ContainsFunc(a.Times, notOurs):
		return passedOver
	case q.Ours == nil && len(q.made.rules) == 0 && !q.made.wrong && !q.made.dueBy(2035):
		return rareDay
	case len(a.Times) == 0 && slices.Contains(q.made.rules, moreForms):
		return moreForms
	case len(q.made.rules) > 0:
		return q.made.rules[0]
	case q.clockChanges():
		return clockChange
	}
	return ""
}

func answers(t *testing.T, php *exec.Cmd, questions []question) []answer {
	t.Helper()
	var input bytes.Buffer
	for i := range questions {
		if err := json.NewEncoder(&input).Encode(&questions[i]); err != nil {
			t.Fatal(err)
		}
	}
	php.Stdin = &input
	out, err := php.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, out[max(len(out)-1000, 0):])
	}

	all, lines := make([]answer, len(questions)), json.NewDecoder(bytes.NewReader(out))
	for i := range all {
		if err := lines.Decode(&all[i]); err != nil {
			t.Fatalf("%q: %v", questions[i].Text, err)
		}
	}
	return all
}

func documentedRules(t *testing.T) (rules []string) {
	t.Helper()
	page, err := os.ReadFile("../../docs/scheduler.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range regexp.MustCompile(`(?m)^\| \*\*(.+?)\*\* \|`).FindAllSubmatch(page, -1) {
		rules = append(rules, string(row[1]))
	}
	return rules
}
