package rate

import (
	"strings"
	"testing"
	"time"
)

func TestARateIsReadAndWritten(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]Rate{
		"10/s":           {Count: 10, Per: time.Second},
		"100/m":          {Count: 100, Per: time.Minute},
		"1000/h":         {Count: 1000, Per: time.Hour},
		"5000/d":         {Count: 5000, Per: 24 * time.Hour},
		"5/10s":          {Count: 5, Per: 10 * time.Second},
		"100/m burst 20": {Count: 100, Per: time.Minute, Burst: 20},
	} {
		if got, err := Parse(text); got != want || err != nil {
			t.Errorf("%q is %#v, %v", text, got, err)
		}
		if got := want.String(); got != text {
			t.Errorf("%q is written as %q", text, got)
		}
	}
	if got, err := Parse("10"); got.String() != "10/s" || err != nil {
		t.Errorf("a number alone is %#v, %v", got, err)
	}
	if got := (Rate{}).String(); got != "" {
		t.Errorf("no rate is written as %q", got)
	}
}

// Nodes and commands of every release read a rate in the form in which it is written.
func TestARateIsWrittenInWholeNumbers(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"100/5 mins": "100/5m", "2/hrs": "2/h", "10/secs": "10/s", "10/week": "10/7d", "10 per 2 Weeks": "10/14d",
		"100/1.5m": "100/90s", "100 / 1h 30m": "100/90m", "0.5/s": "1/2s", ".25": "1/4s", "1.50/min": "3/2m",
		"1/500ms": "2/s", "1/1.5s": "2/3s", "0.5/1.5s": "1/3s", "0.2/250ms": "4/5s", "1_000/h": "1000/h",
		"100/M": "100/m", " 010/s ": "10/s", "5/1 day, burst 2": "5/d burst 2", "5 burst 1": "5/s", "None": "",
	} {
		got, err := Parse(text)
		if got.String() != want || err != nil {
			t.Errorf("%q is %q, %v; want %q", text, got, err, want)
		}
		if again, err := Parse(want); again != got || err != nil {
			t.Errorf("%q is %#v, but %q is %#v, %v", text, got, want, again, err)
		}
	}
}

func TestARefusedRateNamesItsMistake(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"10/32d":         `must count whole jobs in at most 31 days, not "10/32d"`,
		"0.01/d":         `must count whole jobs in at most 31 days, not "0.01/d", which is 1/100d`,
		"10/s burst 20":  `must have a burst of at most its count, 10, not "10/s burst 20"`,
		"11/ms":          `must be at most 10000 jobs a second, not "11/ms", which is 11000/s`,
		"10/s, burst=20": `not "10/s, burst=20": end it with the word burst, a space and a whole number`,
		"10/s burst":     `not "10/s burst": end it with the word burst, a space and a whole number`,
	} {
		if _, err := Parse(text); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestWhatIsNoRateIsRefused(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"10/", "/s", "ten/s", "-1/s", "10/x", "10/0s", "10/-1s", "10/s/s", "10/s burst", "10/s burst -1",
		"10/s burst x", "10/s burst 2 more", "10/s 20", "18446744073709551616/s", "1/18446744073709551615d",
		"1/d burst 18446744073709551615", "10/s burst 11", "10001/s", "1/32d", "0/s",
		"0.0/s", "1,5/s", "1,000/h", "10/5", "10/month", "1/5w", "0.01/d", "0.3333333/s", "11/ms", "0.5/s burst 2",
		"999999999999.999999999999/ns", "0.000000000001/999w", "1e3/s", "10/1:30",
	} {
		if got, err := Parse(text); err == nil {
			t.Errorf("%q is read as %#v", text, got)
		}
	}
}
