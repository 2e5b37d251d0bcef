package notices

import (
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cluster/compare"
	"pogod/server/config"
	"pogod/server/web/https"
)

const minute = time.Minute

func TestALongWaitBeginsAndEndsOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	pushed := w.now
	w.push("mail", 0)
	w.hears(2 * minute)
	w.push("mail", 0)
	w.hears(3 * minute)
	if w.pushes > 0 {
		t.Error("something was written without an incident")
	}
	begun := w.hears(minute, "open wait mail")[0]

	w.work("mail") // the next job is below the limit, but not below half of it
	w.hears(3 * minute)
	w.work("mail")
	w.hears(minute)
	if open := w.nodes[1].Open(); len(open) != 1 || open[0].ID != begun.ID {
		t.Errorf("open: %v", open)
	}
	over := w.hears(10*minute, "over wait mail")[0]

	if !begun.Since.Equal(pushed) || over.ID != begun.ID || len(w.nodes[1].Open()) > 0 ||
		!strings.HasPrefix(begun.Text, "Queue “mail” has 2 jobs ready, and the first has waited for 5m. Look for") ||
		over.Text != "Over after 11m: the long wait in queue “mail”." {
		t.Errorf("%s\n%s", begun.body, over.body)
	}
}

func TestALongWaitNamesItsLimit(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	hour := uint64(time.Hour.Milliseconds())
	for range 3 {
		w.push("mail", 0)
	}
	limits := queue.Override{Rate: &queue.Rate{Count: 1, Per: time.Hour}}
	w.apply(command.Command{Op: command.SetLimits, Queue: "mail", Payload: limits.Encode(), Delay: hour})
	w.work("mail")

	const want = "Queue “mail” has 2 jobs ready, and the first has waited for 5m. They wait for the limit rate,"
	if begun := w.hears(6*minute, "open wait mail")[0]; !strings.HasPrefix(begun.Text, want) {
		t.Error(begun.Text)
	}
}

func TestALongWaitSaysThatNoWorkerTakesItsJobs(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.push("mail", 0)
	w.unserved = []string{"mail"}
	if begun := w.hears(6*minute, "open wait mail")[0]; !strings.Contains(begun.Text, "No worker takes them") {
		t.Error(begun.Text)
	}
}

func TestWhatIsNoWait(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.QueueWaits = map[string]time.Duration{"never": 0, "slow": 30 * minute}
	for _, name := range []string{"never", "slow", "parked", "paused", "released"} {
		w.push(name, 0)
	}
	w.push("delayed", 10*minute)
	w.settle(command.Release, w.take("released"), 12*minute)
	w.apply(command.Command{Op: command.Pause, Queue: "paused"})

	w.hears(15 * minute)
	w.hears(minute, "open wait delayed")
	w.apply(command.Command{Op: command.Resume, Queue: "paused"})
	w.hears(2*minute, "open wait released")
	w.hears(3 * minute)
	w.hears(minute, "open wait paused")
	w.hears(10*minute, "open wait slow")

	w.restart() // no node knows any more when the delay ended
	w.hears(10 * minute)
}

func TestThePauseOfANameIsNoWait(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	named := command.Options{Name: "Send"}
	w.apply(command.Command{Op: command.Push, Queue: "mail", Payload: []byte("x"), Options: named.Encode()})
	w.apply(command.Command{Op: command.Pause, Queue: "mail", Text: "Send"})
	w.hears(15 * minute)

	w.apply(command.Command{Op: command.Resume, Queue: "mail", Text: "Send"})
	w.hears(4 * minute)
	w.hears(2*minute, "open wait mail")
}

func TestARunOfFailures(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.fail("mail", 9)
	w.hears(6 * minute)
	w.fail("mail", 9)
	w.hears(minute)
	w.fail("mail", 1)
	w.hears(minute, "open failures mail")

	for range 3 {
		w.fail("mail", 5)
		w.hears(6 * minute)
	}
	w.restart() // it must watch for a whole period before it knows
	w.hears(6 * minute)
	w.hears(2*minute, "over failures mail")

	w.restart() // old failures are no news
	w.hears(10 * minute)
}

func TestSchedules(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.schedules = []cron.Status{
		{ID: "a", Name: "failing", FailingSince: w.now},
		{ID: "b", Name: "paused", FailingSince: w.now, LastMissed: w.now, Missed: 1, Paused: true},
		{ID: "c", Name: "behind", LastMissed: w.now.Add(-time.Hour), Missed: 1},
		{ID: "d", Name: "caught-up", LastMissed: w.now.Add(-minute), Missed: 3, Last: w.now},
		{ID: "e", Name: "long-ago", LastMissed: w.now.Add(-48 * time.Hour), Missed: 3, Last: w.now},
	}
	w.restart()
	w.hears(minute, "open schedule_missed behind", "open schedule_missed caught-up", "open schedule_failed failing")
	w.hears(5*minute, "over schedule_missed caught-up")

	w.schedules[0].FailingSince, w.schedules[2].Last = time.Time{}, w.now
	w.restart()
	w.hears(5*minute, "over schedule_missed behind", "over schedule_failed failing")

	w.schedules[3].LastMissed, w.schedules[3].Last, w.schedules[3].Missed = w.now.Add(-minute), w.now, 4
	w.restart()
	w.hears(10*minute, "open schedule_missed caught-up", "over schedule_missed caught-up")
}

func TestStatesThatDiffer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	hourAgo := new(w.now.Add(-time.Hour))
	w.comparison = &api.Comparison{Problem: "it differs", Advice: "wait"}
	w.comparison.Members = []compare.Member{
		{ID: "long-ago", DifferedAt: hourAgo},
		{ID: "odd", DifferedAt: hourAgo, Verdict: compare.Differs},
		{ID: "repaired", DifferedAt: new(w.now)},
	}
	w.hears(minute, "open state_differs odd", "open state_differs repaired")
	w.hears(10*minute, "over state_differs repaired")

	w.comparison.Problem, w.comparison.Members[1].Verdict = "", compare.Agrees
	w.hears(5*minute, "over state_differs odd")
}

func TestCertificatesThatCannotBeHad(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.domains = []https.Entry{{Domain: "shop.test", Urgent: true, Failure: "the challenge has failed"}}
	w.hears(10*minute, "open certificate_failed shop.test")

	w.domains = nil
	w.hears(5*minute, "over certificate_failed shop.test")
}

func TestOnceForTheCluster(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.push("mail", 0)
	w.now = w.now.Add(time.Hour)

	// A deposed leader's push arrives after the new leader's.
	w.during = func() { w.ok(w.check(1)) }
	w.hears(minute, "open wait mail")

	// The idempotency keys have expired, and all nodes have restarted.
	w.now = w.now.Add(30 * 24 * time.Hour)
	w.restart()
	w.hears(5 * minute)

	// It ends while no node watches, and the outcome of the push is unknown.
	w.work("mail")
	w.restart()
	w.hears(minute)
	w.now, w.unknown = w.now.Add(2*minute), true
	if err := w.check(0); !errors.Is(err, command.ErrOutcomeUnknown) {
		t.Fatal(err)
	}
	w.unknown = false
	w.hears(5*minute, "over wait mail")
}

func TestOrderWhileTheReceiverIsDown(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.OverAfter = time.Second
	w.down.Store(true)
	w.schedules = []cron.Status{{Name: "s", FailingSince: w.now}}
	w.hears(10 * minute) // the notices wait too, which is no incident
	w.schedules = nil
	w.hears(20 * time.Second) // the new one is tried again sooner than the old one

	w.down.Store(false)
	w.hears(3*minute, "open schedule_failed s", "over schedule_failed s")
}

func TestOtherJobsInTheQueueChangeNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.schedules = []cron.Status{{Name: "s", FailingSince: w.now}}
	w.ok(w.check(0))
	first := w.take(config.NoticeQueue)
	w.settle(command.Fail, first, 0)
	w.push(config.NoticeQueue, 0)
	w.schedules = nil
	w.hears(3*minute, "over schedule_failed s")

	w.apply(command.Command{Op: command.RetryFailed, Queue: config.NoticeQueue, Job: first.Job})
	w.hears(5*minute, "open schedule_failed s") // as somebody has asked; but it is not open again
}

func TestASummaryStandsForMany(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	name := func(i int) string { return fmt.Sprintf("%03d%s", i, strings.Repeat(`"`, queue.MaxQueueName-3)) }
	for i := range 30 {
		w.push(name(i), 0)
		w.apply(command.Command{Op: command.Push, Queue: name(i), Options: new(command.Options{Expires: 1e6}).Encode()})
		w.schedules = append(w.schedules, cron.Status{Name: name(i), FailingSince: w.now, LastMissed: w.now})
	}
	w.rules.Failures, w.rules.Wait = 1, time.Second
	w.pass(minute)
	if len(w.heard) != 4*(maxNamed+1) {
		t.Fatalf("%d notices", len(w.heard))
	}
	if last := w.heard[len(w.heard)-1]; last.Subject != "" || !strings.HasSuffix(last.Text, "and 20 others.") {
		t.Errorf("%s", last.body)
	}

	// A free place is not given to the next queue. The largest ledger is still whole in a completed job.
	w.restart()
	w.work(name(0))
	w.hears(3*minute, "over wait "+name(0))
	for i := maxNamed; i < 30; i++ {
		w.work(name(i))
	}
	w.hears(3*minute, "over wait ")
}

func TestTheBacklogIsBounded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for range maxWaiting {
		w.push(config.NoticeQueue, time.Hour)
	}
	w.schedules = []cron.Status{{Name: "s", FailingSince: w.now}}
	if err := w.check(0); !errors.Is(err, errBacklog) || len(w.nodes[0].Open()) != 1 {
		t.Error(err, w.nodes[0].Open())
	}
}

func TestWithoutAWebhookNothingIsWritten(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.WebhookURL = ""
	w.push("mail", 0)
	w.hears(6 * minute)
	open := w.nodes[0].Open()
	w.work("mail")
	w.hears(3 * minute)
	if len(open) != 1 || open[0].Subject != "mail" || len(w.nodes[0].Open()) > 0 || w.pushes > 0 {
		t.Error(open, w.nodes[0].Open(), w.pushes)
	}
}

func TestTheBody(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.Secret, w.rules.DashboardURL = "hush", "https://shop.test/pogod/"
	w.fail("<!here>&@all", 10)
	a := w.hears(minute, "open failures <!here>&@all")[0]

	const escaped = "&lt;!here&gt;&amp;@\u200ball"
	const link = "https://shop.test/pogod/#/jobs?queue=%3C%21here%3E%26%40all"
	want := `{"id":"` + a.ID + `","kind":"failures","subject":"<!here>&@all","since":"2027-01-15T08:00:20Z",` +
		`"state":"open","text":"In queue “&lt;!here&gt;&amp;@` + "\u200b" + `all”, 10 jobs failed within 5m. ` +
		`\"pogod queue reasons ` + escaped + `\" lists all reasons; fix them, then ` +
		`\"pogod queue retry ` + escaped + ` --all\". ` +
		`<` + link + `&amp;state=failed|Open the dashboard>","link":"` + link + `&state=failed"}`
	if string(a.body) != want {
		t.Errorf("got  %s\nwant %s", a.body, want)
	}

	mac := hmac.New(sha256.New, []byte("hush"))
	_, _ = mac.Write(a.body)
	if a.signature != fmt.Sprintf("sha256=%x", mac.Sum(nil)) {
		t.Error(a.signature)
	}
}

// BenchmarkCheck is one check of 2,000 queues and 300 schedules.
func BenchmarkCheck(b *testing.B) {
	for _, state := range []string{"idle", "stalled"} {
		b.Run("queues="+state, func(b *testing.B) {
			w := newWorld(b)
			for i := range 2000 {
				if w.push(fmt.Sprint("q", i), 0); state == "idle" {
					w.work(fmt.Sprint("q", i))
				}
			}
			w.schedules = make([]cron.Status, 300)
			w.pass(6 * minute)
			for b.Loop() {
				w.ok(w.check(0))
			}
		})
	}
}

// A reset of cluster time leaves times in the future, both in the state and in what a node remembers.
func TestAfterTimeWasSetBack(t *testing.T) {
	t.Parallel()
	const year = 365 * 24 * time.Hour
	for name, c := range map[string]struct {
		ahead, after func(w *world)
	}{
		"a run of failures ends": {
			func(w *world) { w.fail("mail", 10); w.hears(minute, "open failures mail") },
			func(w *world) { w.hears(10*minute, "over failures mail") },
		},
		"missed slots end": {
			func(w *world) {
				w.schedules = []cron.Status{{ID: "a", Name: "a", LastMissed: w.now, Missed: 1}}
				w.hears(minute, "open schedule_missed a")
			},
			func(w *world) { w.schedules[0].Last = w.now; w.hears(10*minute, "over schedule_missed a") },
		},
		"a later miss is news": {
			func(w *world) {
				w.schedules = []cron.Status{{ID: "a", Name: "a", LastMissed: w.now, Missed: 1, Last: w.now}}
				w.hears(5*minute, "open schedule_missed a", "over schedule_missed a")
			},
			func(w *world) {
				w.schedules[0] = cron.Status{ID: "a", Name: "a", LastMissed: w.now, Missed: 2, Last: w.now}
				w.hears(10*minute, "open schedule_missed a", "over schedule_missed a")
			},
		},
		"a job from the future waits": {
			func(w *world) { w.push("mail", 0); w.hears(minute) },
			func(w *world) { w.hears(5 * minute); w.hears(minute, "open wait mail") },
		},
		"a queue that was paused waits": {
			func(w *world) {
				w.push("mail", 0)
				w.apply(command.Command{Op: command.Pause, Queue: "mail"})
				w.hears(minute)
				w.apply(command.Command{Op: command.Resume, Queue: "mail"})
			},
			func(w *world) { w.hears(5 * minute); w.hears(minute, "open wait mail") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.now = w.now.Add(year)
			c.ahead(w)
			w.now = w.now.Add(-year)
			c.after(w)
		})
	}
}

func TestAQueueOfBenchRaisesNoNotice(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.push(queue.BenchName(1), 0)
	w.push("mail", 0)
	w.hears(7*minute, "open wait mail")
}
