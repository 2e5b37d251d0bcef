package faults_test

import (
	"fmt"
	"time"

	"pogod/cluster_test/harness"
	"pogod/cron/scheduled"
)

// The scheduled tasks of the story, and how they are checked. The key of each task is also its name.

const (
	tasksPath      = "scheduled-tasks"
	runningTask    = "runs"
	backgroundTask = "runs in the background"
	remoteTask     = "runs on another machine"
	manyTaskRuns   = 12 // more than a task keeps

	storyOutage = 2*time.Minute + 5*time.Second // a shorter one excuses no task
)

// Where the two schedulers of the story report.
const (
	ownScheduler    = "schedules/report/tasks"
	remoteScheduler = "remote-schedulers/web-1/tasks"
)

func reportTasks(n *harness.Node, scheduler string, report fields) {
	n.T.Helper()
	if answer := askAPI(n, "POST", scheduler, asJSON(report)); answer.number("left_out") > 0 {
		n.T.Fatalf("%v was answered %v", report, answer)
	}
}

// standStill gives the stopped node a task, and then keeps it down for so long that it stores an outage.
func (s *story) standStill() {
	const config = "[queue.reports]\n[[schedule]]\nname = 'report'\nat = '2099-01-01 00:00'\nqueue = 'reports'\n"
	s.begin(config)
	reportTasks(s.Node, ownScheduler, fields{"tasks": []fields{{"key": "early", "name": "early"}}})
	s.Stop()

	s.outage = time.Now()
	time.Sleep(storyOutage) // no test can set the clock of a release
	s.begin(config)
	s.Stop()
}

// scheduledTasks leaves tasks in every state.
func (s *story) scheduledTasks() {
	now := time.Now()
	ago := func(minutes int) int64 { return now.Add(-time.Duration(minutes) * time.Minute).UnixMilli() }
	tomorrow := now.AddDate(0, 0, 1).UnixMilli()

	var tasks []fields
	for _, key := range []string{"is removed", "is overdue", "fails", "is skipped", runningTask, backgroundTask} {
		tasks = append(tasks,
			fields{"key": key, "name": key, "detail": "artisan zoë " + key, "rule": "0 3 * * *", "next": tomorrow})
	}
	if !s.outage.IsZero() { // only the outage keeps this one from being overdue
		due := s.outage.Add(time.Minute - scheduled.Grace)
		tasks = append(tasks, fields{"key": "is excused", "name": "is excused", "next": due.UnixMilli()})
	}
	tasks[1]["next"] = ago(30)
	reportTasks(s.Node, ownScheduler, fields{"tasks": tasks})
	tasks[1]["next"] = tomorrow // so its earlier time has passed without a run
	reportTasks(s.Node, ownScheduler, fields{"tasks": tasks[1:]})

	var runs []fields
	for i := range manyTaskRuns {
		began := ago(20 - i)
		runs = append(runs, fields{
			"key": "fails", "next": tomorrow, "started_at": began, "ended_at": began + int64(100+i),
			"outcome": []string{"unknown", "ok", "cut_off", "failed"}[i%4],
			"error":   fmt.Sprintf("error %d\nat Prune.php:12", i), "output": fmt.Sprintln("output", i),
		})
	}
	for i, key := range []string{runningTask, backgroundTask} {
		runs = append(runs, fields{
			"key": key, "next": tomorrow, "slot": ago(4 + i), "started_at": ago(2 + i), "outcome": "running",
			"background": key == backgroundTask,
		})
	}
	skip := fields{"key": "is skipped", "next": tomorrow, "at": ago(1), "reason": "it overlaps"}
	reportTasks(s.Node, ownScheduler, fields{"runs": runs, "skips": []fields{skip}})
}

// remoteScheduler leaves the running task of a scheduler that no schedule runs.
func (s *story) remoteScheduler() {
	now := time.Now()
	tomorrow := now.AddDate(0, 0, 1).UnixMilli()
	reportTasks(s.Node, remoteScheduler, fields{
		"tasks": []fields{{"key": remoteTask, "name": remoteTask, "rule": "0 4 * * *", "next": tomorrow}},
		"runs":  []fields{{"key": remoteTask, "next": tomorrow, "started_at": now.UnixMilli(), "outcome": "running"}},
	})
}

// taskAnswers returns each task with its runs, by its name.
func taskAnswers(n *harness.Node) map[string]fields {
	n.T.Helper()
	answers := map[string]fields{}
	for _, item := range askAPI(n, "GET", tasksPath, "")["tasks"].([]any) {
		task := fields(item.(map[string]any))
		answers[task.text("name")] = askAPI(n, "GET", tasksPath+"/"+task.text("id"), "")
	}
	return answers
}

// startOfRun returns when the only run of a task has begun.
func (o *opening) startOfRun(task string) string {
	return fields(o.Tasks[task]["runs"].([]any)[0].(map[string]any)).text("started_at")
}

// taskEndedAs returns what a node must say of a task when its only run has ended.
func (o *opening) taskEndedAs(task, outcome string) fields {
	run := map[string]any{"started_at": o.startOfRun(task), "outcome": outcome}
	return fields{"task": map[string]any{"runs": 1.0, "last_run": run}, "runs": []any{run}}
}

// hasTasks compares a node's tasks with the account. The run in the background has ended with its node.
// The outage excuses a task for only about two more minutes after the fixture is opened.
func (o *opening) hasTasks(n *harness.Node) {
	if o.Tasks == nil {
		return
	}
	got := taskAnswers(n)
	if len(got) != len(o.Tasks) {
		o.T.Errorf("there are %d scheduled tasks, not %d", len(got), len(o.Tasks))
	}

	for name, want := range o.Tasks {
		if name == backgroundTask {
			want = o.taskEndedAs(name, "cut_off")
		}
		for _, difference := range differences("the task that "+name, want, got[name]) {
			o.T.Error(difference)
		}
	}
}

// tasksGoOn reports the ends of the runs that have begun under the release.
func (o *opening) tasksGoOn(n *harness.Node) {
	if o.Tasks == nil {
		return
	}
	o.taskEnds(n, ownScheduler, runningTask)
	if o.level() >= childrenLevel {
		o.taskEnds(n, remoteScheduler, remoteTask)
	}
}

func (o *opening) taskEnds(n *harness.Node, scheduler, task string) {
	began, err := time.Parse(time.RFC3339, o.startOfRun(task))
	if err != nil {
		o.T.Fatal(err)
	}

	run := fields{"key": task, "started_at": began.UnixMilli(), "ended_at": o.At.UnixMilli(), "outcome": "ok"}
	reportTasks(n, scheduler, fields{"runs": []fields{run}})
	want := o.taskEndedAs(task, "ok")
	for _, difference := range differences("the task that has ended", want, taskAnswers(n)[task]) {
		o.T.Error(difference)
	}
}
