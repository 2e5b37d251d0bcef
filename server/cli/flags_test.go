package cli

import (
	"strings"
	"testing"
	"time"
)

func TestTypedFlags(t *testing.T) {
	t.Parallel()
	midnight := time.Date(2020, 1, 2, 0, 0, 0, 0, time.Local).UTC().Format(time.RFC3339)
	for _, c := range []struct{ command, flag, text, want string }{
		{"push", "delay", "1d 2H", "26h0m0s"},
		{"push", "backoff", "1 s, 5 min,1d", "[1s,5m0s,24h0m0s]"},
		{"push", "max-attempts", "1_000", "1000"},
		{"push", "priority", "09", "9"},
		{"push", "priority", "0x7", "7"},
		{"clear", "yes", "No", "false"},
		{"clear", "dry-run", "on", "true"},
		{"clear", "state", "Delayed", "delayed"},
		{"clear", "before", "7d", "604800.000"},
		{"clear", "before", "2020-01-02", midnight},
		{"retry", "before", "2020-01-02 03:00 +02:00", "2020-01-02T01:00:00Z"},
	} {
		cmd, _, err := newProgram(Deps{}).root().Find([]string{"queue", c.command})
		if err != nil {
			t.Fatal(err)
		}
		err = cmd.ParseFlags([]string{"--" + c.flag + "=" + c.text})
		if got := cmd.Flag(c.flag).Value.String(); err != nil || got != c.want {
			t.Errorf("%+v: %q, %v", c, got, err)
		}
	}
}

func TestRefusalsNameTheCause(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"queue push q x --delay 1M":         "minutes or months",
		"queue push q x --delay 1,5h":       "a comma could mark",
		"queue push q x --backoff 1,5h":     "--backoff is a list with commas",
		"queue drain q --timeout 30":        "no unit",
		"queue push q p --priority 010":     "leading zero",
		"queue groups q --limit 010":        "leading zero",
		"queue peek q --limit 019":          "leading zero",
		"queue peek q --limit ten":          `--limit must be an integer, not "ten"` + "\n",
		"queue clear q --yes=maybe":         "--yes must be true or false",
		"queue clear q --before 01/02/2026": "order of day and month",
		"queue clear q --before 2999-01-01": "must be in the last ten years",
		"queue clear q --before 0001-01-01": "must be in the last ten years",
		"status --help=maybe":               "--help takes no value",
		"queue unpause q":                   `did you mean "queue resume"?`,
		"queue pull q":                      "lists them",
		"cron rm s":                         "lists them",
		"horizon":                           "lists them",
	} {
		if code, _, errs := run(Deps{}, strings.Fields(line)...); code != ExitUsage || !strings.Contains(errs, want) {
			t.Errorf("%s: %d %q", line, code, errs)
		}
	}
}
