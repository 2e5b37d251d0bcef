package faults_test

import (
	"fmt"
	"time"

	"pogod/cluster_test/harness"
)

// The parts of the story that the first release does not have: options of jobs, and schedules.

// pushWith pushes a job, given as the body of the request.
func (s *story) pushWith(queue, body string) (id string) {
	s.T.Helper()
	return askAPI(s.Node, "POST", queuePath(queue)+"/jobs", body).text("id")
}

// keyed pushes a job whose key stays taken.
func (s *story) keyed(queue, body string) {
	s.T.Helper()
	s.Keys = append(s.Keys, takenKey{queue, body, s.pushWith(queue, body)})
}

func (s *story) pastWithOptions() {
	for range 9 {
		s.pushWith("mail", `{"payload":"expires","expires":0.001}`)
	}
	s.await("mail", "expired", 9)
	s.failed("mail", "makes an older one go", "trimmed soon")
	s.failed("mail", "makes another one go", "kept")

	for i := range 5 {
		s.keyed("mail", fmt.Sprintf(`{"payload":"order","idempotency_key":"order-%d","tags":["orders"]}`, i))
		d := s.link.take("mail")
		s.print(d, "sent\n")
		s.link.must(1, ackFrame(d))
	}
	for range 11 {
		s.pushWith("mail", s.Keys[0].Push)
	}
}

func (s *story) options() {
	s.pushWith("options", `{"payload":"deleted while it runs","tags":["stop"]}`)
	d := s.link.take("options")
	askAPI(s.Node, "DELETE", "queues/options/jobs/"+d.Job, "")
	s.link.must(1, releaseFrame(d, 0))

	s.pushWith("options", `{"payload":"low","priority":1,"tags":["a"]}`)
	s.keyed("options", `{"payload":"unique","unique_key":"user:7"}`)
	s.keyed("options", `{"payload":"delayed","delay":3600,"idempotency_key":"later","tags":["b"]}`)
	s.pushWith("options", `{"payload":"every option","priority":9,"max_attempts":7,"max_crashes":5,"timeout":12.5,`+
		`"backoff":[1.5,60],"expires":86400,"unique_key":"all","unique_for":7200,"tags":["a","b","ü"]}`)
}

// successor leaves a job that has taken its unique key from another, which still waits.
func (s *story) successor() {
	const push = `{"payload":"hands its key over","unique_key":"relay"}`
	first := s.pushWith("relay", push)
	next := s.pushWith("relay", asJSON(fields{"payload": "takes it", "unique_key": "relay", "takes_key_from": first}))
	if next == first {
		s.T.Fatal("the successor was dropped as a duplicate")
	}
	s.Keys = append(s.Keys, takenKey{"relay", push, next})
}

// storySchedules takes the month of the yearly ones, which is far from now.
const storySchedules = `[queue.ticks]
[queue.reports]
[queue.narrow]
max_messages = 1
[[schedule]]
name = "ticks"
every = "1s"
queue = "ticks"
payload = "tick at {{slot}}"
overlap = "skip"
[[schedule]]
name = "refused"
every = "1s"
queue = "narrow"
payload = "fills its queue"
catch_up_window = "1s"
[[schedule]]
name = "report"
id = "former-name"
cron = "0 9 15 %[1]d *"
timezone = "Europe/Lisbon"
exclude = ["12-25"]
jitter = "10m"
queue = "reports"
payload = '{"for":"{{slot}}"}'
priority = 7
tags = ["reports"]
[[schedule]]
name = "backup"
cron = "30 3 15 %[1]d *"
command = "echo no space; exit 3"
`

// schedules gives each schedule a history, and pauses those that are due every second.
func (s *story) schedules() {
	s.link.must(1, ackFrame(s.link.take("ticks")))
	s.link.must(1, failFrame(s.link.take("ticks"), "the clock broke"))
	s.await("ticks", "pending", 1)

	now := time.Now().UTC()
	askAPI(s.Node, "POST", fmt.Sprintf("schedules/report/backfill?from=%s&to=%s",
		now.AddDate(-2, 0, 0).Format(time.RFC3339), now.Format(time.RFC3339)), "")
	s.link.must(1, ackFrame(s.link.take("reports")))
	askAPI(s.Node, "POST", "schedules/report/run", "")
	askAPI(s.Node, "POST", "schedules/backup/run", "")

	counted := map[string]string{"ticks": "skipped", "refused": "missed", "backup": "failed"}
	harness.Eventually(s.T, fmt.Sprint("the schedules have counted ", counted), func() bool {
		for _, schedule := range listed(s.Node, "schedules") {
			if counter := counted[schedule.text("name")]; counter != "" && schedule.number(counter) == 0 {
				return false
			}
		}
		return true
	})
	if s.level >= stepsLevel {
		harness.Eventually(s.T, "three slots are missed", func() bool { return len(missedSlots(s.Node)) >= 3 })
	}
	askAPI(s.Node, "POST", "schedules/ticks/pause", "")
	askAPI(s.Node, "POST", "schedules/refused/pause", "")
}
