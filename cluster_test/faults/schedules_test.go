package faults_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// Fifty schedules are due each second while the node that leads is killed again and again. The
// jobs tell: each slot of each schedule has one. POGOD_SCHEDULE_SECONDS says for how long.
func TestSchedulesWhileLeadersAreKilled(t *testing.T) {
	seconds := harness.EnvInt(t, "POGOD_SCHEDULE_SECONDS", 15)
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) { n.PHP = eachSecond() })

	kills, begin := 0, time.Now()
	for end := time.Now().Add(time.Duration(seconds) * time.Second); time.Now().Before(end); kills++ {
		harness.Pause(t.Context(), harness.KilledEvery)
		n := c.Nodes[c.Leader()]
		n.Kill()
		harness.Pause(t.Context(), harness.DownFor)
		n.Up()
	}
	c.Whole()

	t.Logf("%d kills of the leader", kills)
	found := finishSchedules(c, begin)
	if _, differ := c.SameState(); len(found)+len(differ) > 0 {
		t.Error(found, differ)
	}
}

// finishSchedules pauses the schedules of eachSecond when they have caught up, judges their jobs and
// deletes them. Each second from begin until now must have one of each.
func finishSchedules(c *harness.Cluster, begin time.Time) (found []harness.Violation) {
	t, n, end := c.T, c.Nodes[c.Leader()], time.Now()
	harness.Eventually(t, "the schedules catch up", func() bool {
		return !slices.ContainsFunc(n.Schedules(t),
			func(s harness.ScheduleDoc) bool { return s.Queue == harness.Scheduled && s.LastSlot.Before(end) })
	})
	for i := range harness.Schedules {
		n.Insist("cron", "pause", fmt.Sprint("s", i))
	}

	slots, late := firedSlots(t, n)
	twice, none := judgeSlots(slots)
	for _, times := range slots {
		none += max(times[0]-begin.Unix()-1, 0) + max(end.Unix()-times[len(times)-1], 0)
		if last := time.Unix(times[len(times)-1], 0); time.Until(last) > time.Second {
			found = append(found, harness.Violation{Kind: harness.Early, Text: fmt.Sprint("the slot ", last)})
		}
	}
	if twice > 0 {
		found = append(found, harness.Violation{Kind: harness.SlotTwice, Text: fmt.Sprint(twice, " slots")})
	}
	if none > 0 || len(slots) != harness.Schedules {
		found = append(found, harness.Violation{
			Kind: harness.SlotLost, Text: fmt.Sprintf("%d slots; %d schedules have jobs", none, len(slots)),
		})
	}

	if slices.Sort(late); late[0] < 0 {
		found = append(found, harness.Violation{Kind: harness.Early, Text: fmt.Sprint("a slot, by ", -late[0])})
	}
	t.Logf("%d jobs of schedules; lateness: median %s, p99 %s, most %s",
		len(late), late[len(late)/2], late[len(late)*99/100], late[len(late)-1])
	n.Insist("queue", "clear", harness.Scheduled, "--yes")
	return found
}

// The leader's clock is ten minutes ahead, and then behind.
func TestSchedulesBesideAWrongClock(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.PHP, n.Env = eachSecond(), []string{harness.SkewEnv + "=" + n.SkewFile()}
	})
	begin, wrong := time.Now(), c.Leader()
	for _, by := range []time.Duration{10 * time.Minute, -10 * time.Minute} {
		c.Nodes[wrong].Skew(by)
		seesClock(c, "a wrong clock", wrong, by)
		firesAgain(t, c.Nodes[wrong])
	}
	if found := finishSchedules(c, begin); len(found) > 0 {
		t.Error(found)
	}
}

// firesAgain waits for two more slots of the first schedule.
func firesAgain(t *testing.T, n *harness.Node) {
	t.Helper()
	before := n.Schedules(t)[0].Fired
	harness.Eventually(t, "the schedule fires", func() bool { return n.Schedules(t)[0].Fired >= before+2 })
}

// By its clock a node was down for an hour. Then the clock and cluster time are set back.
func TestSchedulesAfterAnHourAndBack(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, "seeded"), "")
	n.Env = []string{harness.SkewEnv + "=" + n.SkewFile()}
	common := func(name string) string {
		return fmt.Sprintf("queue = %q\npayload = '%s {{slot}}'\n", harness.Scheduled, name)
	}
	n.PHP = harness.Schedule("a", common("a")+"every = '1s'")
	tenth := fmt.Sprintf("cron = '%d-59/10 * * * *'\n", (time.Now().UTC().Minute()+5)%10) // never about now
	for _, catchUp := range []string{"all", "last", "none"} {
		n.PHP += harness.Schedule(catchUp, common(catchUp)+tenth+"catch_up = '"+catchUp+"'")
	}
	n.Up()
	firesAgain(t, n)

	n.Kill()
	n.Skew(time.Hour)
	n.Up()
	firesAgain(t, n)

	n.Skew(0)
	harness.Eventually(t, "cluster time is ahead", func() bool {
		k, _ := clockOf(t.Context(), n)
		return k.AheadMS > 60_000
	})
	n.Run("cluster", "clock", "--reset")
	firesAgain(t, n)

	slots, late := firedSlots(t, n)
	twice, _ := judgeSlots(slots)
	if twice > 0 || slices.Min(late) < 0 ||
		len(slots["all"]) != 6 || len(slots["last"]) != 1 || len(slots["none"]) != 0 {
		t.Errorf("%d slots twice: %v, late by %v", twice, slots, late)
	}
}

// eachSecond configures schedules that are due each second.
func eachSecond() string {
	var b strings.Builder
	for i := range harness.Schedules {
		fmt.Fprintf(&b, "\n[[schedule]]\nname = \"s%d\"\nevery = \"1s\"\nqueue = %q\npayload = \"s%d {{slot}}\"\n"+
			"catch_up = \"all\"\n", i, harness.Scheduled, i)
	}
	return b.String()
}

// judgeSlots says how many slots of schedules that are due each second have more than one job, and
// how many between the first and the last have none.
func judgeSlots(slots map[string][]int64) (twice, none int64) {
	for _, times := range slots {
		slices.Sort(times)
		for i, at := range times[1:] {
			if at == times[i] {
				twice++
			} else {
				none += at - times[i] - 1
			}
		}
	}
	return twice, none
}

// TestControlSlotTwice takes a node that accepts some slots twice: the jobs must tell.
func TestControlSlotTwice(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, "seeded"), "")
	n.Env, n.PHP = []string{bugEnv + "=" + bugSlotTwice}, eachSecond()
	n.Up()
	harness.Until(t, func() bool { return n.Schedules(t)[0].Fired > 12 }, func() string {
		return "schedules do not fire"
	})
	slots, _ := firedSlots(t, n)
	if twice, none := judgeSlots(slots); twice == 0 || none > 0 {
		t.Errorf("%d slots were found to be fired twice, and %d not", twice, none)
	}
	n.Stop()
}

// firedSlots reads the jobs of schedules: which slots, unix seconds, and how late each was.
func firedSlots(t *testing.T, n *harness.Node) (slots map[string][]int64, late []time.Duration) {
	t.Helper()
	slots = map[string][]int64{}
	for _, j := range readyJobsOf(n, harness.Scheduled) {
		var millis int64
		name, text, _ := strings.Cut(j.Payload, " ")
		slot, err := time.Parse(time.RFC3339, text)
		if _, bad := fmt.Sscanf(j.ID, "%d-", &millis); err != nil || bad != nil {
			t.Fatalf("%+v", j)
		}
		slots[name] = append(slots[name], slot.Unix())
		late = append(late, time.UnixMilli(millis).Sub(slot))
	}
	return slots, late
}

type readyJob struct{ ID, Payload string }

// readyJobsOf reads all pages of a queue's list.
func readyJobsOf(n *harness.Node, queue string) (jobs []readyJob) {
	n.T.Helper()
	query := url.Values{"limit": {"1000"}}
	for {
		status, body := 0, ""
		harness.Until(n.T, func() bool { // the node may lag
			status, body = n.Ask("GET", "/api/v1/queues/"+queue+"/jobs?"+query.Encode(), "")
			return status != 503
		}, func() string { return body })

		var page struct {
			Jobs       []readyJob
			NextCursor *string `json:"next_cursor"`
		}
		if err := json.Unmarshal([]byte(body), &page); err != nil || status != 200 {
			n.T.Fatalf("%d %v: %s", status, err, body)
		}

		jobs = append(jobs, page.Jobs...)
		if page.NextCursor == nil {
			return jobs
		}
		query.Set("cursor", *page.NextCursor)
	}
}
