package faults_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"syscall"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// story gives a released node the state that its fixtures hold. In the queue "mail" every figure
// gets a value of its own, so that a figure that is read in another's place shows.
type story struct {
	*releasedNode
	account
	link *releasedLink

	holder  *releasedLink // has jobs reserved
	suspect func()        // acks the suspect that is reserved; nil: there is none
	outage  time.Time     // when standStill has stopped the node; zero: it has not
}

// storyDelay is the delay of all delayed jobs. Nothing else comes due for some hours after it.
const storyDelay = time.Hour

func newStory(n *releasedNode) *story {
	s := &story{releasedNode: n}
	s.Unlisted, s.LastAttempts = map[string]fields{}, map[string]int{}

	mail, schedules := "", ""
	month := time.Now().AddDate(0, 6, 0).Month()
	if !n.first {
		mail = "max_failed = 3\nretain_failed = \"720h\"\nmax_completed = 4\n"
		schedules = fmt.Sprintf(storySchedules, month)
	}
	if n.level >= limitsLevel {
		schedules += fmt.Sprintf(storyLimits, month)
	}
	s.Config = fmt.Sprintf(storyQueues, mail) + schedules
	if n.level >= remoteLevel {
		s.Config += overfilledQueue
	}
	if n.level >= childrenLevel {
		s.Config += familyQueues + resultQueues + replacingSchedule
		s.Held, s.Answers = map[string]remoteID{}, map[string]fields{}
	}
	if n.level >= sparingLevel {
		s.Config += sparingQueue
	}
	return s
}

const storyQueues = `
[queue]
auto_create = true
visibility_timeout = "30m"
backoff = []
[queue.mail]
max_payload_bytes = 200
max_messages = 24
max_crashes = 2
%s[queue.tries]
max_attempts = 3
[queue.held]
[[worker]]
name = "mail"
queues = ["mail"]
`

// goneQueue is declared only at first. It keeps its job.
const goneQueue = "[queue.gone]\n"

// begin starts the node, and waits until it serves.
func (s *story) begin(config string) {
	s.T.Helper()
	serveWith(s.Node, config)
	s.Serving()
	if s.level >= limitsLevel {
		reaches(s.Node, s.level)
	}
	s.link = s.tool()
}

// refusals has the node count the pushes that it refuses by itself. That takes two lives of the node.
func (s *story) refusals() {
	s.Env = []string{fmt.Sprint("POGOD_MIN_FREE_BYTES=", int64(1)<<60)}
	s.begin(s.Config)
	for range 14 {
		s.link.must(5, pushFrame("mail", "no space", 0))
	}
	s.Stop()

	s.Env = []string{"POGOD_SHUTDOWN_TIMEOUT=0s"}
	s.begin(s.Config + goneQueue)
	s.push("gone", "in a queue that is no longer declared", 0)
	for range 15 {
		s.link.must(3, pushFrame("mail", strings.Repeat("x", 201), 0))
	}

	// A node refuses pushes while a job keeps it from stopping.
	d := s.running("mail", "outlives the node")
	if err := s.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		s.T.Fatal(err)
	}
	harness.Eventually(s.T, "the node refuses pushes", func() bool {
		code, _, _ := s.link.call(pushFrame("not a name", "", 0)) // is counted nowhere
		return code == 4
	})
	for range 16 {
		s.link.must(4, pushFrame("mail", "too late", 0))
	}
	s.link.must(1, ackFrame(d))
	if err := s.Ended(); err != nil {
		s.T.Fatal(err)
	}
	s.Env = nil
}

func (s *story) push(queue, payload string, delay time.Duration) (id string) {
	s.T.Helper()
	var doc fields
	if err := json.Unmarshal(s.link.must(1, pushFrame(queue, payload, delay)), &doc); err != nil {
		s.T.Fatal(err)
	}
	return doc.text("id")
}

// running pushes a job to a queue in which none is ready, and reserves it.
func (s *story) running(queue, payload string) *harness.Delivery {
	s.T.Helper()
	s.push(queue, payload, 0)
	return s.link.take(queue)
}

func (s *story) failed(queue, payload, reason string) (id string) {
	s.T.Helper()
	d := s.running(queue, payload)
	s.print(d, "about to fail: "+payload+"\n")
	s.link.must(1, failFrame(d, reason))
	return d.Job
}

// await waits until a figure of a queue has a value.
func (s *story) await(queue, figure string, want float64) {
	s.T.Helper()
	harness.Eventually(s.T, fmt.Sprintf("%s of %s is %v", figure, queue, want), func() bool {
		return askAPI(s.Node, "GET", queuePath(queue), "").number(figure) == want
	})
}

// past raises the counters of "mail", and leaves no job waiting there.
func (s *story) past() {
	for range 24 {
		s.push("mail", "to be cleared", 0)
	}
	for range 17 {
		s.link.must(0, pushFrame("mail", "one too many", 0))
	}
	askAPI(s.Node, "DELETE", "queues/mail/jobs", "")
	askAPI(s.Node, "DELETE", "queues/mail/jobs/"+s.push("mail", "to be deleted", 0), "")
	askAPI(s.Node, "DELETE", "queues/mail/jobs/"+s.push("mail", "to be deleted before it is due", storyDelay), "")

	for i := range 18 {
		id := s.failed("mail", "to be purged", "no use")
		if i%2 == 0 {
			askAPI(s.Node, "DELETE", "queues/mail/failed/"+id, "")
		} else {
			askAPI(s.Node, "DELETE", "queues/mail/failed", "")
		}
	}

	for i := range 20 {
		path := "queues/mail/failed/retry"
		if id := s.failed("mail", "to be retried", "not yet"); i%2 == 0 {
			path = "queues/mail/failed/" + id + "/retry"
		}
		askAPI(s.Node, "POST", path, "")
		s.link.must(1, releaseFrame(s.link.take("mail"), 0))
		s.link.must(1, releaseFrame(s.link.take("mail"), 0))
		s.link.must(1, ackFrame(s.link.take("mail")))
	}

	s.link.must(1, ackFrame(s.running("mail", "done at once")))
	s.push("mail", "due in a second", time.Second)
	s.link.must(1, ackFrame(s.link.take("mail")))
	if !s.first {
		s.pastWithOptions()
	}
	if s.level >= limitsLevel {
		s.pastWithLimits()
	}
}

// present leaves jobs in every state.
func (s *story) present() {
	var late remoteID
	if s.level >= childrenLevel {
		late = s.shortLeases()
	}

	s.failed("mail", `{"to":"zoë@example.org","subject":"<b>✓</b>"}`, "550 no such user\nat Mailer.php:12")
	retried := askAPI(s.Node, "POST", "queues/mail/failed/"+s.failed("mail", "fails twice", "once")+"/retry", "")
	again := s.link.take("mail")
	if s.link.must(1, failFrame(again, "twice")); again.Job != retried.text("id") {
		s.T.Fatalf("%+v was delivered, not %v", again, retried)
	}

	d := s.running("mail", "released with a delay")
	s.print(d, "the server is busy\n")
	s.link.must(1, releaseFrame(d, storyDelay))
	s.Unlisted[d.Job] = fields{"output": "the server is busy\n"}
	s.push("mail", "pushed with a delay", storyDelay)

	s.holder = s.tool()
	if s.first {
		s.suspects()
	} else {
		s.push("mail", "runs", 0)
		s.holder.take("mail")
		s.options()
		s.schedules()
	}
	for i := range 7 {
		s.push("mail", fmt.Sprint("ready ", i), 0)
	}

	s.otherQueues()
	s.tries()
	if s.level >= limitsLevel {
		s.turns()
		s.holds()
		s.described()
		s.rewritten()
		s.strictSchedules()
		s.locksAndValues()
	}
	if s.level >= stepsLevel {
		s.steps()
		s.trails()
		s.outboxes()
		s.halfFilled()
	}
	if s.level >= remoteLevel {
		s.largeValues()
		s.lateDuplicate()
		s.successor()
		s.overfilled()
		s.scheduledTasks()
		s.reportBackup()
		s.remoteLease()
		s.push(offersQueue, "is only offered", 0)
	}
	if s.level >= childrenLevel {
		s.families()
		s.results()
		s.progress()
		s.numberedCalls()
		s.remoteScheduler()
		s.remoteReport()
		s.heldJobs()
		s.reorderedSignal()
		s.lateAcks(late)
	}
	if s.level >= sparingLevel {
		s.failedFamilies()
	}
}

func (s *story) otherQueues() {
	// A push creates this queue. Its jobs do not wait in the order of their ids.
	original := s.failed("made", "retried", "try again")
	d := s.running("made", "released")
	s.push("made", "", 0)
	s.link.must(1, releaseFrame(d, 0))
	retried := askAPI(s.Node, "POST", "queues/made/failed/"+original+"/retry", "")
	s.Unlisted[retried.text("id")] = fields{"original_id": original}
	s.push("made", strings.Repeat("larger than a page ", 300), 0)

	askAPI(s.Node, "POST", "queues/default/pause", "")
	askAPI(s.Node, "POST", "queues/default/resume", "")
	askAPI(s.Node, "POST", "queues/held/pause", "")
	s.push("held", "waits in a paused queue", 0)
}

// largeValues leaves a payload and a step that the data file stores apart from their neighbours.
func (s *story) largeValues() {
	d := s.running("large", strings.Repeat("a payload apart ", 520))
	s.link.must(1, deliveryOf(d).keepingAlone("large", asJSON(strings.Repeat("a step apart ", 640))))
	s.link.must(1, releaseFrame(d, 0))
	s.push("large", "its small neighbour", 0)
}

const overfilledQueue = "[queue.overfilled]\nmax_payload_bytes = 200\nmax_bytes = 300\n"

// overfilled leaves a queue that a retry has taken beyond its max_bytes.
func (s *story) overfilled() {
	id := s.failed("overfilled", strings.Repeat("a", 200), "to be retried")
	s.push("overfilled", strings.Repeat("b", 200), 0)
	s.replace("overfilled", "failed/"+id+"/retry", "")
}

// tries leaves a job that has used up its attempts, and one that runs after it was released once and
// interrupted once. Interruptions are not listed, but they show in how many attempts are left.
func (s *story) tries() {
	s.push("tries", "released too often", 0)
	for range 3 {
		s.link.must(1, releaseFrame(s.link.take("tries"), 0))
	}

	s.link.must(1, releaseFrame(s.running("tries", "has two attempts left"), 0))
	lost := s.tool()
	lost.take("tries")
	lost.hangUp()
	s.LastAttempts[s.holder.take("tries").Job] = 3 + 2 // max_attempts, that interruption and the next
}

// letGo ends all attempts but the remote ones, as a node does before it stops.
func (s *story) letGo() {
	if s.suspect != nil {
		s.suspect()
	}
	s.holder.hangUp()
	s.await("mail", "reserved", 0)
	s.await("tries", "reserved", 0)
	if s.level >= limitsLevel {
		harness.Eventually(s.T, "the tied lock is free", func() bool { return !isHeld(s.Node, lockPath+tiedLock) })
	}
	if s.level >= stepsLevel {
		s.await(runningSteps, "reserved", 0)
	}
	if s.level >= remoteLevel {
		s.await(offersQueue, "reserved", 0)
	}
}

// suspects crashes hosts of the first release. It leaves a job that has failed of that, a suspect
// that is reserved, and suspects that are ready, with a reserved ordinary job in line between them.
func (s *story) suspects() {
	next := func(host, worker string) (*releasedLink, *harness.Delivery) {
		thread := s.connect(s.Socket()+"."+host, link.RoleWorker)
		_, message, _ := link.ParseDelivery(thread.must(1, link.Request(nil, link.Next).String(worker).Int(0)))
		return thread, parseTaken(s.T, message)
	}
	crash := func(host, worker string) {
		released := askAPI(s.Node, "GET", "queues/mail", "").number("released")
		thread, _ := next(host, worker)
		thread.hangUp()
		s.await("mail", "released", released+1)
	}

	for _, job := range []struct {
		payload string
		alone   int // crashes in quarantine
	}{{"poison", 2}, {"crashed alone", 1}, {"suspect 1", 0}, {"suspect 2", 0}} {
		s.push("mail", job.payload, 0)
		crash("jobs", "mail")
		for range job.alone {
			crash("mail.quarantine", "mail/quarantine")
		}
	}

	s.push("mail", "runs", 0)
	s.holder.take("mail")
	for _, payload := range []string{"suspect 3", "suspect 4"} {
		s.push("mail", payload, 0)
		crash("jobs", "mail")
	}
	s.push("mail", "delayed too", storyDelay)
	s.push("mail", "delayed as well", storyDelay)
	s.push("mail", "delayed last", storyDelay)

	thread, d := next("mail.quarantine", "mail/quarantine")
	s.suspect = func() { thread.must(1, ackFrame(d)) }
	s.Serving() // all hosts are back
}
