package notices

import (
	"fmt"
	"strings"
	"testing"

	"pogod/cron/scheduled"
)

func TestTheTroubleOfAScheduledTask(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.DashboardURL = "https://shop.example/pogod"
	w.tasks = []scheduled.Status{{
		ID: "5f2a90c41be7", Schedule: "laravel", Label: scheduled.Label{Name: "<!here>\n#1"},
		FailingSince: w.now.UnixMilli(), Problem: "a secret",
	}}

	const subject = "scheduled_task_trouble <!here> #1 #5f2a90c41be7"
	begun := w.hears(minute, "open "+subject)[0]
	const want = "The scheduled task “&lt;!here&gt; #1” of schedule “laravel” has failed, and not succeeded since. " +
		`"pogod cron tasks" shows its runs. ` +
		"<https://shop.example/pogod/#/scheduled-task?id=5f2a90c41be7|Open the dashboard>"
	if begun.Text != want {
		t.Error(begun.Text)
	}

	// To stay out is the same incident, also under another name.
	w.tasks[0].Name = "dump 2030-01-31"
	w.tasks[0].FailingSince, w.tasks[0].StayedOut = 0, 1_800_000_000_000
	w.restart()
	w.hears(5 * minute)
	open := w.nodes[0].Open()
	if !strings.Contains(open[0].Text, "is overdue: it was due at 2027-01-15 08:00:00 UTC, and has not run.") {
		t.Error(open)
	}

	w.tasks = nil
	w.hears(3*minute, "over "+subject)
}

func TestANoticeNamesTheTaskThatHangs(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.tasks = []scheduled.Status{{
		ID: "5f2a90c41be7", Schedule: "laravel", Label: scheduled.Label{Name: "import"}, HangingSince: 1_700_000_000_000,
	}}

	begun := w.hears(minute, "open scheduled_task_trouble import #5f2a90c41be7")[0]
	if !strings.Contains(begun.Text, "“import” of schedule “laravel” hangs: a run began at 2023-11-14 22:13:20 UTC") {
		t.Error(begun.Text)
	}
}

func TestNoticesOfManyScheduledTasksAreFewAndSmall(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i := range 1000 {
		w.tasks = append(w.tasks, scheduled.Status{
			ID: fmt.Sprintf("%012d", i), Label: scheduled.Label{Name: strings.Repeat(`"`, scheduled.MaxLabel)},
			FailingSince: w.now.UnixMilli(),
		})
	}

	w.pass(minute)
	size := len(encode(entry{w.nodes[0].Open()[0], w.nodes[0].own}))
	if len(w.heard) != maxNamed+1 || size > 3<<10 {
		t.Errorf("%d notices, with %d bytes", len(w.heard), size)
	}
}
