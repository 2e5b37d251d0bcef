package slots_test

import (
	"strings"
	"testing"
	"time"

	"pogod/cron/slots"
)

func TestExpressionsAreStoredInOneSpelling(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"0 8, 20 * * *": "0 8,20 * * *", "0 0 1 ,15 * *": "0 0 1,15 * *", "0 9 * * MON - FRI": "0 9 * * MON-FRI",
		"*/ 5 * * * *": "*/5 * * * *", "* /5 * * * *": "*/5 * * * *", "5, 35 0 8 , 20 * * *": "5,35 0 8,20 * * *",
		"*/60 * * * *": "0 * * * *", "0 */24 * * *": "0 0 * * *", "0 0 1 */12 *": "0 0 1 1 *",
		"10-20/15 * * * *": "10 * * * *", "0 22-2/5 * * *": "0 22 * * *", "0 0 */31 * *": "0 0 1 * *",
		"0 9 * * 5L": "0 9 * * 5#L", "0 9 * * fridayl": "0 9 * * FRI#L", "0 9 * * Tues#2": "0 9 * * TUE#2",
		"0 9 * January,sept monday-Thurs": "0 9 * JAN,SEP MON-THU", "h h * * *": "H H * * *",
		"0 0 1,* * MON": "0 0 1,1-31 * MON", "@DAILY": "@daily", " hourly\r\n": "@hourly",
		"@EVERY 1d": "@every 24h0m0s", "@every 1h 30m": "@every 1h30m0s",
	} {
		if got, err := slots.Read(slots.Spec{Name: "a", Cron: text}); err != nil || got.Cron != want {
			t.Errorf("%q is %q, %v; want %q", text, got.Cron, err, want)
		}
	}
}

// Another spelling would be another definition, and the files of a cluster of two versions would seem to differ.
func TestTheStoredSpellingIsKept(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"0  9 * * mon-fri ", "*/20 * * * * *", "0 12 * * * *", "30 0 12 * * 1-5", "0 0 12 * * ?", "0 0 12 ? * MON",
		"0 0 12 ? * 0", "0 0 12 ? * */2", "0 12 ? * 2", "0/15 * * * *", "0 8,20, * * *", "0 22-2 * * *", "0 0 * * */7",
		"0 0 L-3,lw,15w * *", "0 0 * * fri#l", "H(0-29)/10 H * * *", "00 09 * * *", "@every 90s", "@midnight",
		"0 0 12 * ? MON", "0 0 * ,2 * *",
	} {
		if got, err := slots.Read(slots.Spec{Name: "a", Cron: text}); err != nil || got.Cron != text {
			t.Errorf("%q is %q, %v", text, got.Cron, err)
		}
	}
}

func TestWhatIsStoredStillFires(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"0 8, 20 * * *": "2026-02-10 20:08", "0 12 * * ? *": "2026-02-10 00:12", "0 0 12 ? * 2": "2026-02-10 12:00",
	} {
		r, err := slots.Parse(slots.Spec{Cron: text})
		if err != nil {
			t.Fatal(err)
		}
		if got := following(r, instant(t, "2026-02-10 00:00"), 1)[0]; got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

func TestARareDayIsNotTheLast(t *testing.T) {
	t.Parallel()
	r, err := slots.Parse(slots.Spec{Cron: "0 0 * FEB SUN#5"})
	if err != nil {
		t.Fatal(err)
	}
	const want = "2032-02-29 00:00,2060-02-29 00:00,2088-02-29 00:00,2128-02-29 00:00"
	if got := strings.Join(following(r, instant(t, "2026-01-01 00:00"), 4), ","); got != want {
		t.Error(got)
	}
}

func TestARefusalNamesTheCause(t *testing.T) {
	t.Parallel()
	for text, end := range map[string]string{
		"0 12 * * ? *":             `AWS's form, which ends with a year: write "0 12 * * *"`,
		"cron(0 18 ? * 2-6 *)":     `write "0 18 * * MON-FRI"`,
		"0 18 ? * 2/2 *":           `write "0 18 * * MON-SAT/2"`,
		"15 10 ? * 6L 2027":        `use the key at, and for every year "15 10 * * FRI#L"`,
		"0 15 10 ? * 6#3 *":        `Quartz's form, which ends with a year: write "15 10 * * FRI#3"`,
		"30 15 10 ? * L *":         `write "30 15 10 * * SAT"`,
		"0 0 12 ? * 2":             `write "0 12 * * MON" for Quartz's days, or "0 12 * * TUE" for a crontab's`,
		"rate(5 minutes)":          `write every = "5m"`,
		"15m":                      `write every = "15m"`,
		"0 12 * * * 2027":          "no field for the year: for a single time, use the key at",
		"0 12 * * L":               `write "SAT", or "SAT#L" for the last in a month`,
		"0 8, 20 * *":              "only 4 of the five: minute, hour, day of the month, month and day of the week",
		"0 3 * *":                  "needs five: minute, hour, day of the month, month and day of the week",
		"0 3 * * * /bin/backup":    `if "/bin/backup" begins a command, that belongs in the key command`,
		"0 3 * * * php artisan x":  `if "php" begins a command, that belongs in the key command`,
		"0 3 * * * root /bin/x":    `leave out the user "root", and put the command in the key command`,
		"0 3 * * * # nightly":      "a comment belongs after the closing quote",
		"0 30 24 * * *":            "the first is the second, and the hour must be 0 to 23, not 24",
		"*/90 * * * *":             "starts again after 59: for a fixed interval, use the key every",
		"*/0 * * * *":              "the step of the minute must be 1 or more",
		"*-5 * * * *":              `"*-5" is no minute, which is written like "*", "5", "0,30", "10-20" or "*/15"`,
		"0 0 * * 8":                "the day of the week must be 0 to 7, not 8",
		"0 0 * * 5#6":              `the number after "#" must be 1 to 5, not 6`,
		"0 0 */31 * MON":           "write the day without a step",
		"0 0 * 2 MON#5":            "matches none before 2044",
		"CRON_TZ=Asia/Baku @daily": `write timezone = "Asia/Baku"`,
		"@reboot":                  "does not fire when a node starts",
		"@biweekly":                "and @every",
		"@every 1500ms":            "not 1.5s",
	} {
		if _, err := slots.Read(slots.Spec{Cron: text}); err == nil || !strings.HasSuffix(err.Error(), end) {
			t.Errorf("%q: %v; want ... %s", text, err, end)
		}
	}
}

func TestZonesAsTyped(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"utc": "UTC", "Z": "UTC", " europe/paris": "Europe/Paris", "AMERICA/NEW YORK": "America/New_York",
		"america/port-au-prince": "America/Port-au-Prince", "antarctica/mcmurdo": "Antarctica/McMurdo",
		"us/eastern": "US/Eastern", "etc/gmt+5": "Etc/GMT+5", "+02:00": "Etc/GMT-2", "-0500": "Etc/GMT+5",
	} {
		// A file system that ignores letter case knows the name as it is.
		if got, err := slots.Read(slots.Spec{Cron: "@daily", Timezone: text}); err != nil || got.Timezone != want {
			if _, unknown := time.LoadLocation(text); unknown != nil {
				t.Errorf("%q is %q, %v; want %q", text, got.Timezone, err, want)
			}
		}
	}

	for _, text := range []string{"AEST", "Etc/GMT+15", "UTC+2", "+05:30", "Europe/Cordoba", "local", " ", "/"} {
		if got, err := slots.Read(slots.Spec{Cron: "@daily", Timezone: text}); err == nil {
			t.Errorf("%q is %q", text, got.Timezone)
		}
	}
}

func TestDatesAsTyped(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"2026-12-31T23:59:00":    "2026-12-31T23:59:00",
		" 2026/1/2  9:05":        "2026-01-02 09:05",
		"2026-12-31t23:59:30z":   "2026-12-31 18:59:30",
		"2026-11-01T01:30-04:00": "2026-11-01 01:30",
		"2026-11-01T01:30-05:00": `only the first counts: set timezone = "UTC"`,
		"2026-12-31":             `the start of that day is "2026-12-31 00:00"`,
		"2026-12-31 23:59:00.5":  "whole seconds",
	} {
		got, err := slots.Read(slots.Spec{At: text, Timezone: "America/New_York"})
		if err == nil && got.At != want || err != nil && !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%q is %q, %v; want %s", text, got.At, err, want)
		}
	}

	got, err := slots.Read(slots.Spec{Cron: "@daily", Exclude: []string{"2026/8/1 .. 2026-8-15", " 12-25"}})
	if err != nil || strings.Join(got.Exclude, " ") != "2026-08-01..2026-08-15 12-25" {
		t.Errorf("%q, %v", got.Exclude, err)
	}
	for text, cause := range map[string]string{"25-12": "month before the day", "2026-08-15..2026-08-01": "ends before"} {
		_, err := slots.Read(slots.Spec{Cron: "@daily", Exclude: []string{text}})
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// Whatever is typed, Read names a cause itself, or returns a spelling that it would not change again.
func FuzzRead(f *testing.F) {
	for _, text := range []string{"0 8, 20 * * 5L", "H(1-5)/2 */24 L-3,15W jan-MAR/2 ?", "0 0 1 ? * 2#3 *", "@every 1d"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		stored, err := slots.Read(slots.Spec{Name: "a", Cron: text})
		if err != nil {
			if strings.Contains(err.Error(), "this version of pogod") {
				t.Fatal(err)
			}
			return
		}
		if again, err := slots.Read(stored); err != nil || again.Cron != stored.Cron {
			t.Fatalf("%q is %q, and that is %q, %v", text, stored.Cron, again.Cron, err)
		}
	})
}
