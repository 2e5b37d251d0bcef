package node

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cron/scheduled"
	"pogod/server/admin"
	"pogod/server/cli"
	"pogod/server/notices"
)

const (
	quickNotices = "[notices]\nover_after = '200ms'\n"
	appSchedule  = "[[schedule]]\nname = 'app'\nat = '2099-01-01 00:00'\ncommand = 'exit 3'\n"
	reportTasks  = "POST /schedules/app/tasks"
)

// overHTTP waits until a founder has the schedule, and opens its API.
func (f *founder) overHTTP() searchedNode {
	f.settle()
	f.admin.tcp.SetAccess(admin.Access{Open: true})
	return searchedNode{f.node, f.t}
}

// says runs a command, and demands some parts in what it prints.
func (n searchedNode) says(command string, parts ...string) {
	n.t.Helper()
	var shown bytes.Buffer
	args := append(strings.Fields(command), "--admin", n.admin.tcp.Addr().String())
	cli.Execute(cli.Deps{Stdout: &shown, Stderr: &shown}, args)

	for _, part := range parts {
		if !strings.Contains(shown.String(), part) || strings.Contains(shown.String(), "\x1b") {
			n.t.Errorf("%s: no %q, or an escape, in\n%s", command, part, &shown)
		}
	}
}

func (n searchedNode) awaitTaskNotices(want int) {
	n.t.Helper()
	until(n.t, fmt.Sprint(want, " notices are open"), func() bool {
		isOther := func(o notices.Notice) bool { return o.Kind != "scheduled_task_trouble" }
		return len(slices.DeleteFunc(slices.Clone(n.incidents.Open()), isOther)) == want
	})
}

func TestScheduledTasksAreShownAndOutliveARestart(t *testing.T) {
	t.Parallel()
	f := newFounder(t, "", quickNotices+appSchedule)
	n := f.overHTTP()
	now := time.Now().UnixMilli()
	report := fmt.Sprintf(`{"tasks":[{"key":"a","name":"Send\u001b[2J","detail":"invoices:send","next":%[1]d},
		{"key":"b","name":"Prune","next":%[2]d},{"key":"c","name":"Twin"},{"key":"d","name":"Twin"}],
		"runs":[{"key":"a","background":true,"started_at":%[1]d,"ended_at":%[1]d,"outcome":"failed",
			"error":"broken\ntrace","output":"one\n\u001b[2Jtwo"}],
		"skips":[{"key":"c","at":%[1]d,"reason":"asleep"},{"key":"gone","at":1}]}`, now, now-3_600_000)
	n.expect(reportTasks, report, `"left_out":1`)
	n.expect(reportTasks, report, `"left_out":1`)

	f.down()
	f.up()
	n = f.overHTTP()
	n.expect("GET /scheduled-tasks?match=INVOICES", "", `"problem":"broken"`, `"runs":1,"failed":1`, `"total":1`)
	n.expect("GET /scheduled-tasks?limit=1&offset=1", "", `"name":"Send`, `"total":4`)
	n.expect("GET /scheduled-tasks?schedule=other", "", `"tasks":[]`)
	n.expect("GET /overview", "", `"troubled_tasks":{"first":[{"id":"`+scheduled.ID("app", "b"))
	n.awaitTaskNotices(2)

	n.says("cron ls", "app has trouble with 2 of its scheduled tasks")
	n.says("cron tasks", "overdue", "failing", "broken", "skipped", "no run yet")
	n.says("cron tasks invoices", "1, of which 1 failed", "\n  trace\n", "[2Jtwo\n")
	n.says("cron tasks Twin", "2 scheduled tasks are called")
	n.says("cron tasks "+scheduled.ID("app", "c"), "asleep")

	// A pause ends both notices. After it, only the failure is left.
	for _, paused := range []string{"/schedules/app", "/queues/schedule%2Fapp"} {
		n.expect(reportTasks, strings.Replace(report, fmt.Sprint(now-3_600_000), fmt.Sprint(now-3_000_000), 1))
		n.expect("POST /schedules/app/run", "", `"id"`)
		n.expect("POST "+paused+"/pause", "", `"paused":true`)
		n.awaitTaskNotices(0)
		n.expect("POST "+paused+"/resume", "", `"paused":false`)
		n.expect("GET /schedules", "", `"tasks":4,"troubled_tasks":1`)
	}

	n.says("cron forget-task invoices", "is forgotten")
	n.expect("GET /scheduled-tasks/"+scheduled.ID("app", "a"), "", `"status":404`)
	f.reload(quickNotices)
	n = f.overHTTP()
	n.expect("GET /scheduled-tasks", "", `"tasks":[]`)
	n.expect(reportTasks, report, `"status":404`)
}

func TestATaskInTheBackgroundIsCutOffWithItsNode(t *testing.T) {
	t.Parallel()
	f := newFounder(t, "", quickNotices+appSchedule)
	n := f.overHTTP()
	n.expect(reportTasks, fmt.Sprintf(`{"tasks":[{"key":"a","name":"Import"}],
		"runs":[{"key":"a","background":true,"started_at":%d,"outcome":"running"}]}`, time.Now().UnixMilli()))
	n.expect("GET /scheduled-tasks", "", `"outcome":"running"`)

	f.down()
	f.up()
	n = f.overHTTP()
	n.expect("GET /scheduled-tasks", "", `"outcome":"cut_off"`, "its node has stopped")
	n.awaitTaskNotices(1)
}

func TestABadReportOfScheduledTasksChangesNothing(t *testing.T) {
	t.Parallel()
	n := newFounder(t, "", appSchedule).overHTTP()
	const list = `{"tasks":[{"key":"a","name":"A"}],`
	for _, body := range []string{
		``, `[]`, list + `"other":1}`, list + `"runs":[{"key":"a","outcome":"fine"}]}`,
		list + `"skips":[{"key":"a","at":-1}]}`, list + `"skips":[` + strings.Repeat("{},", 300_000) + `{}]}`,
	} {
		n.expect(reportTasks, body, `"status":400`)
	}
	n.expect("GET /scheduled-tasks", "", `"tasks":[]`)
}

func TestARemoteSchedulerNeedsNoSchedule(t *testing.T) {
	t.Parallel()
	const route, list = "POST /remote-schedulers/shop/tasks", `{"tasks":[{"key":"a","name":"A","next":1}]}`
	n := newFounder(t, "", quickNotices).overHTTP()
	n.expect("POST /remote-schedulers/a%20b/tasks", list, `"status":400`)
	n.expect(route, list, `"left_out":0`)
	n.says("cron tasks A", "remote/shop", "overdue")
	n.awaitTaskNotices(1)
	if due, now := n.group.FSM.NextTick(); due-now > time.Minute.Milliseconds() {
		t.Error("no Tick keeps the time of a quiet cluster going")
	}

	n.expect(route, `{"tasks":[]}`, `"left_out":0`)
	n.awaitTaskNotices(0)
}
