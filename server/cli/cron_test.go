package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/server/api"
)

// scheduled is a node with schedules, of which report can be asked for.
type scheduled struct {
	source
	call string
}

func (s *scheduled) Schedules(context.Context) ([]api.Schedule, error) {
	next, last, slot := noon.Add(3*time.Hour), noon.Add(-21*time.Hour), noon.Add(-24*time.Hour)
	due := noon.Add(-time.Second)
	return []api.Schedule{
		{Name: "full", Every: "15m0s", Queue: "mail", NextAt: &due, Refused: "queue mail is full"},
		{Name: "once", At: "2026-01-01 00:00", Timezone: "UTC", Queue: "default", Fired: 1, LastFiredAt: &last},
		{
			Name: "report", Cron: "0 15 * * *", Timezone: "Europe/Lisbon", Queue: "mail", NextAt: &next, Fired: 7,
			LastFiredAt: &last, Missed: 2, LastMissed: &slot, MissedReason: "the cluster was down",
		},
		{
			Name: "still", Cron: "@daily", Timezone: "UTC", Queue: "default", Paused: true,
			Skipped: 4, Failed: 3, FailingSince: &last,
		},
	}, nil
}

func (s *scheduled) did(call, name string) error {
	s.call = call + " " + name
	if name != "report" {
		return cron.ErrUnknown
	}
	return nil
}

func (s *scheduled) Next(_ context.Context, name string, n int) (list []time.Time, err error) {
	for i := range min(n, 2) {
		list = append(list, noon.AddDate(0, 0, i).In(time.FixedZone("", 3600)))
	}
	return list, s.did("next", name)
}

func (s *scheduled) Run(_ context.Context, name string) (command.JobID, error) {
	return command.JobID{Millis: 5, Seq: 6}, s.did("run", name)
}

func (s *scheduled) Pause(_ context.Context, name string) error { return s.did("pause", name) }

func (s *scheduled) Resume(_ context.Context, name string) error {
	return s.did("resume", name)
}

func (s *scheduled) Backfill(_ context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	return []command.JobID{{Millis: 5, Seq: 6}, {Millis: 5, Seq: 7}}, s.did(to.Sub(from).String(), name)
}

func (s *scheduled) History(_ context.Context, name string) ([]api.RunDetail, error) {
	slot, at := time.Unix(0, 0).UTC(), noon.Add(-21*time.Hour)
	failed := api.Run{Slot: &slot, Job: "5-6", Outcome: "failed", StartedAt: &at, EndedAt: &at, DurationMS: 1500}
	return []api.RunDetail{
		{Run: api.Run{Slot: &slot, Job: "5-7", Outcome: "waiting"}},
		{Run: failed, Node: "n1", ExitCode: new(3), Reason: "exit code 3", Output: "one\ntwo\n"},
		{Run: failed, Node: "n1", Reason: "SIGSEGV", Output: "one\n"},
	}, s.did("history", name)
}

func TestCron(t *testing.T) {
	t.Parallel()
	s := &scheduled{source: source{s: bareStatus()}}
	a := serveOpen(t, s, nil)

	day := noon.In(time.FixedZone("", 3600)).Format(time.RFC3339)
	for _, c := range []struct {
		args      string
		code      int
		out, errs string // errs: its end
		call      string
	}{
		{"ls", 0, `SCHEDULE  WHEN                      QUEUE      NEXT  LAST  FIRED  MISSED  SKIPPED  FAILED
full      every 15m0s               mail        due     -      0       0        0       0
once      at 2026-01-01 00:00 UTC   default   never   21h      1       0        0       0
report    0 15 * * * Europe/Lisbon  mail      in 3h   21h      7       2        0       0
still     @daily UTC                default  paused     -      0       0        4       3
full is due and cannot be fired: queue mail is full
report missed ` + noon.Add(-24*time.Hour).Format(time.RFC3339) + `: the cluster was down
still has been failing for 21h: "pogod cron history still" says why
`, "", ""},
		{"history report", 0, `SLOT                  JOB  STARTED  TOOK  NODE  OUTCOME  EXIT  MESSAGE
1970-01-01T00:00:00Z  5-7        -     -  -     waiting     -  -
1970-01-01T00:00:00Z  5-6      21h  1.5s  n1    failed      3  two
1970-01-01T00:00:00Z  5-6      21h  1.5s  n1    failed      -  SIGSEGV: one
`, "", "history report"},
		{
			"backfill report --from 2020-01-01T00:00:00Z --to 2020-01-01T03:00:00+01:00",
			0, "5-6\n5-7\n", "", "2h0m0s report",
		},
		{"backfill report --missed", 0, "5-8\n", "run this again for the next ones\n", "missed 2h0m0s report"},
		{"backfill report --missed --from 2020-01-01 --to 2020-01-01", 0, "5-8\n", "", "missed 23h59m59s report"},
		{"next report --limit 1", 0, day + "\n", "", "next report"},
		{"next report --limit 1 --json", 0, `{"schedule":"report","next":["` + day + `"]}` + "\n", "", "next report"},
		{"run report", 0, "5-6\n", "", "run report"},
		{"pause report", 0, "report is paused\n", "", "pause report"},
		{"resume report", 0, "report is resumed\n", "", "resume report"},
		{
			"pause nowhere", 1, "",
			"answers 404: schedule nowhere: there is no schedule with this name: `pogod cron ls` lists them\n",
			"pause nowhere",
		},
		{
			"run", 2, "",
			`pogod cron run takes a schedule, as in "pogod cron run SCHEDULE": "pogod cron run --help" has examples` +
				"\n", "",
		},
	} {
		s.call = ""
		code, out, errs := run(Deps{},
			append([]string{"cron", "--admin", a.Addr().String()}, strings.Fields(c.args)...)...)
		if code != c.code || out != c.out || !strings.HasSuffix(errs, c.errs) ||
			(c.errs == "") != (errs == "") || s.call != c.call {
			t.Errorf("%s: %d\n%s%q %q", c.args, code, out, errs, s.call)
		}
	}
}

func (s *scheduled) Missed(_ context.Context, name string) ([]time.Time, bool, error) {
	return []time.Time{noon.Add(-3 * time.Hour), noon.Add(-time.Hour)}, true, s.did("missed", name)
}

func (s *scheduled) BackfillMissed(_ context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	return []command.JobID{{Millis: 5, Seq: 8}}, s.did("missed "+to.Sub(from).String(), name)
}
