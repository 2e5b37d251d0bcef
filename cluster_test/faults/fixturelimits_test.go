package faults_test

import (
	"fmt"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// The parts of the story that need limitsLevel: groups, limits, holds, names, origins, and more settings of schedules.

// storyHold is how long holds, pauses and overrides last. They end before storyDelay does.
const storyHold = 30 * time.Minute

const storyLimits = `[queue.tenants]
concurrency = 5
rate = "700/s burst 30"
group_concurrency = 2
group_rate = "1100/2s burst 40"
[queue.ordered]
group_concurrency = 1
[queue.paced]
rate = "1/30m"
[queue.paced-groups]
group_rate = "1/30m"
[queue.watched]
failed_to = "notices"
[[schedule]]
name = "once"
cron = "0 4 15 %[1]d *"
queue = "once"
payload = "must not run twice"
at_most_once = true
[[schedule]]
name = "latest"
every = "1s"
queue = "latest"
payload = "replaces the one before"
overlap = "replace"
unique_key = "latest"
`

func postponeFrame(d *harness.Delivery, delay time.Duration, holds string) link.Builder {
	return link.Request(nil, link.Postpone).String(d.Queue).String(d.ID).Int(delay.Milliseconds()).String(holds)
}

func (s *story) pushIn(queue, group, payload string) (id string) {
	s.T.Helper()
	return s.pushWith(queue, asJSON(fields{"payload": payload, "group": group}))
}

// pastWithLimits raises the figures of "mail" that came with limits.
func (s *story) pastWithLimits() {
	s.push("mail", "postponed often", 0)
	for range 13 {
		s.link.must(1, postponeFrame(s.link.take("mail"), 0, ""))
	}
	s.link.must(1, ackFrame(s.link.take("mail")))

	for i := range 12 {
		pause := fields{"group": fmt.Sprint("idle ", i), "for": storyHold.Seconds()}
		askAPI(s.Node, "POST", "queues/mail/pause", asJSON(pause))
	}
}

// turns leaves groups in the middle of a round, under an override.
func (s *story) turns() {
	var ids []string
	for i, group := range []string{"a", "a", "a", "b", "b"} {
		ids = append(ids, s.pushIn("tenants", group, fmt.Sprint("job ", i)))
	}
	s.link.must(1, ackFrame(s.link.take("tenants")))
	s.Turns = map[string][]string{"tenants": {ids[3], ids[1], ids[4], ids[2]}}

	askAPI(s.Node, "POST", "queues/tenants/limits", asJSON(fields{
		"for": storyHold.Seconds(), "concurrency": 6, "rate": "800/3s burst 50",
		"group_concurrency": 3, "group_rate": "1200/4s burst 60",
	}))
}

// holds leaves jobs that may not start yet, each for another reason.
func (s *story) holds() {
	s.Later = []string{
		"napping", "held-by-job", "group-held-by-job", "group-paused", "ordered", "paced", "paced-groups",
	}

	s.push("napping", "waits for the end of a pause", 0)
	askAPI(s.Node, "POST", "queues/napping/pause", asJSON(fields{"for": storyHold.Seconds()}))

	s.pushIn("group-paused", "a", "waits for its group")
	for _, group := range []string{"a", "resumed"} {
		askAPI(s.Node, "POST", "queues/group-paused/pause", asJSON(fields{"group": group, "for": storyHold.Seconds()}))
	}
	askAPI(s.Node, "POST", "queues/group-paused/resume", `{"group":"resumed"}`)

	for _, c := range []struct{ queue, holds string }{{"held-by-job", "queue"}, {"group-held-by-job", "group"}} {
		s.pushIn(c.queue, "a", "holds back its "+c.holds)
		s.link.must(1, postponeFrame(s.link.take(c.queue), storyHold, c.holds))
	}

	s.pushIn("ordered", "a", "keeps its place while it is delayed")
	s.pushIn("ordered", "a", "waits behind it")
	s.link.must(1, releaseFrame(s.link.take("ordered"), storyDelay))

	for _, queue := range []string{"paced", "paced-groups"} {
		s.pushIn(queue, "a", "uses up the rate")
		s.pushIn(queue, "a", "waits for the rate")
		s.link.must(1, ackFrame(s.link.take(queue)))
	}

	s.link.must(1, postponeFrame(s.running("postponed", "has spent no attempt"), storyDelay, ""))
}

// described leaves jobs with names, and with each kind of origin that a push can have.
func (s *story) described() {
	for _, origin := range []string{"page POST /orders", "command import.php"} {
		push := link.Request(nil, link.PushWith).String("described").String("from PHP")
		s.link.must(1, push.String(`{"name":"App\\Jobs\\Import"}`).String(origin))
	}
	askAPI(s.Node, "POST", "queues/described/jobs/batch",
		`{"payloads":["one","two"],"name":"Batch","each":[{"name":"Own","tags":["own"]},{"delay":3600}]}`)

	early := s.pushWith("described", `{"payload":"was run before it was due","delay":86400}`)
	askAPI(s.Node, "POST", "queues/described/jobs/"+early+"/run", "")

	parent := s.running("parents", "pushes another job")
	s.link.must(1, pushFrame("described", "from a job", 0).String("command worker.php"))
	s.link.must(1, ackFrame(parent))
}

// rewritten leaves jobs whose handlers have changed their payloads, and the notices of those that failed.
func (s *story) rewritten() {
	as := func(op link.Op, d *harness.Delivery, payload string) link.Builder {
		return link.Request(nil, op).String(d.Queue).String(d.ID).String(payload).String("it has changed")
	}

	s.link.must(1, as(link.ReleaseAs, s.running("watched", "as pushed"), "as released").Int(0))
	s.link.must(1, as(link.FailAs, s.link.take("watched"), "as failed"))
	askAPI(s.Node, "POST", "jobs/retry", `{"state":"failed","queue":"watched"}`)
	s.link.must(1, as(link.FailAs, s.link.take("watched"), "as failed again"))
	s.await("notices", "pending", 2)
}

// strictSchedules leaves a run that has had its only attempt, one that has not, and one that has taken over a key.
func (s *story) strictSchedules() {
	askAPI(s.Node, "POST", "schedules/once/run", "")
	lost := s.tool()
	lost.take("once")
	lost.hangUp()
	s.await("once", "failed", 1)

	askAPI(s.Node, "POST", "schedules/once/run", "")
	s.LastAttempts[listed(s.Node, jobsPath("once", "ready"))[0].text("id")] = 1

	harness.Eventually(s.T, "a run has replaced another", func() bool {
		return askAPI(s.Node, "GET", "queues/latest", "").number("deleted") > 0
	})
	askAPI(s.Node, "POST", "schedules/latest/pause", "")
	latest := listed(s.Node, jobsPath("latest", "ready"))[0].text("id")
	s.Keys = append(s.Keys, takenKey{"latest", `{"payload":"another","unique_key":"latest"}`, latest})
}
