package cluster_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	schedules   = 50
	scheduled   = "ticks" // the queue of their jobs
	killedEvery = 5 * time.Second
	downFor     = time.Second
)

// Fifty schedules are due each second while the node that leads is killed again and again. The
// jobs tell: each slot of each schedule has one. POGOD_SCHEDULE_SECONDS says for how long.
func TestSchedulesWhileLeadersAreKilled(t *testing.T) {
	notTwice(t)
	seconds := envInt(t, "POGOD_SCHEDULE_SECONDS", 15)
	c := newCluster(t, build(t, ""), func(n *node) { n.php = eachSecond() })

	kills, begin := 0, time.Now()
	for end := time.Now().Add(time.Duration(seconds) * time.Second); time.Now().Before(end); kills++ {
		pause(t.Context(), killedEvery)
		n := c.nodes[c.leader()]
		n.kill()
		pause(t.Context(), downFor)
		n.up()
	}
	c.whole()

	t.Logf("%d kills of the leader", kills)
	found := c.finishSchedules(begin)
	if _, differ := c.sameState(); len(found)+len(differ) > 0 {
		t.Error(found, differ)
	}
}

// finishSchedules pauses the schedules of eachSecond when they have caught up, judges their jobs and
// deletes them. Each second from begin until now must have one of each.
func (c *cluster) finishSchedules(begin time.Time) (found []violation) {
	t, n, end := c.t, c.nodes[c.leader()], time.Now()
	eventually(t, "the schedules catch up", func() bool {
		return !slices.ContainsFunc(n.schedules(t),
			func(s scheduleDoc) bool { return s.Queue == scheduled && s.LastSlot.Before(end) })
	})
	for i := range schedules {
		n.insist("cron", "pause", fmt.Sprint("s", i))
	}

	slots, late := n.firedSlots(t)
	twice, none := judgeSlots(slots)
	for _, times := range slots {
		none += max(times[0]-begin.Unix()-1, 0) + max(end.Unix()-times[len(times)-1], 0)
		if last := time.Unix(times[len(times)-1], 0); time.Until(last) > time.Second {
			found = append(found, violation{early, fmt.Sprint("the slot ", last)})
		}
	}
	if twice > 0 {
		found = append(found, violation{slotTwice, fmt.Sprint(twice, " slots")})
	}
	if none > 0 || len(slots) != schedules {
		found = append(found, violation{slotLost, fmt.Sprintf("%d slots; %d schedules have jobs", none, len(slots))})
	}

	if slices.Sort(late); late[0] < 0 {
		found = append(found, violation{early, fmt.Sprint("a slot, by ", -late[0])})
	}
	t.Logf("%d jobs of schedules; lateness: median %s, p99 %s, most %s",
		len(late), late[len(late)/2], late[len(late)*99/100], late[len(late)-1])
	n.insist("queue", "clear", scheduled, "--yes")
	return found
}

// The leader's clock is ten minutes ahead, and then behind.
func TestSchedulesBesideAWrongClock(t *testing.T) {
	notTwice(t)
	t.Parallel()
	c := newCluster(t, build(t, "seeded"), func(n *node) {
		n.php, n.env = eachSecond(), []string{skewEnv + "=" + n.skewFile()}
	})
	begin, wrong := time.Now(), c.leader()
	for _, by := range []time.Duration{10 * time.Minute, -10 * time.Minute} {
		c.nodes[wrong].skew(by)
		c.sees("a wrong clock", wrong, by)
		c.nodes[wrong].firesAgain(t)
	}
	if found := c.finishSchedules(begin); len(found) > 0 {
		t.Error(found)
	}
}

// firesAgain waits for two more slots of the first schedule.
func (n *node) firesAgain(t *testing.T) {
	t.Helper()
	before := n.schedules(t)[0].Fired
	eventually(t, "the schedule fires", func() bool { return n.schedules(t)[0].Fired >= before+2 })
}

// By its clock a node was down for an hour. Then the clock and cluster time are set back.
func TestSchedulesAfterAnHourAndBack(t *testing.T) {
	notTwice(t)
	t.Parallel()
	n := newNode(t, build(t, "seeded"), "")
	n.env = []string{skewEnv + "=" + n.skewFile()}
	common := func(name string) string { return fmt.Sprintf("queue = %q\npayload = '%s {{slot}}'\n", scheduled, name) }
	n.php = schedule("a", common("a")+"every = '1s'")
	tenth := fmt.Sprintf("cron = '%d-59/10 * * * *'\n", (time.Now().UTC().Minute()+5)%10) // never about now
	for _, catchUp := range []string{"all", "last", "none"} {
		n.php += schedule(catchUp, common(catchUp)+tenth+"catch_up = '"+catchUp+"'")
	}
	n.up()
	n.firesAgain(t)

	n.kill()
	n.skew(time.Hour)
	n.up()
	n.firesAgain(t)

	n.skew(0)
	eventually(t, "cluster time is ahead", func() bool { k, _ := n.clock(t.Context()); return k.AheadMS > 60_000 })
	n.run("cluster", "clock", "--reset")
	n.firesAgain(t)

	slots, late := n.firedSlots(t)
	twice, _ := judgeSlots(slots)
	if twice > 0 || slices.Min(late) < 0 ||
		len(slots["all"]) != 6 || len(slots["last"]) != 1 || len(slots["none"]) != 0 {
		t.Errorf("%d slots twice: %v, late by %v", twice, slots, late)
	}
}

func schedule(name, keys string) string {
	return fmt.Sprintf("\n[[schedule]]\nname = %q\n%s\n", name, keys)
}

// eachSecond configures schedules that are due each second.
func eachSecond() string {
	var b strings.Builder
	for i := range schedules {
		fmt.Fprintf(&b, "\n[[schedule]]\nname = \"s%d\"\nevery = \"1s\"\nqueue = %q\npayload = \"s%d {{slot}}\"\n"+
			"catch_up = \"all\"\n", i, scheduled, i)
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
	notTwice(t)
	n := newNode(t, build(t, "seeded"), "")
	n.env, n.php = []string{bugEnv + "=" + bugSlotTwice}, eachSecond()
	n.up()
	until(t, func() bool { return n.schedules(t)[0].Fired > 12 }, func() string { return "schedules do not fire" })
	slots, _ := n.firedSlots(t)
	if twice, none := judgeSlots(slots); twice == 0 || none > 0 {
		t.Errorf("%d slots were found to be fired twice, and %d not", twice, none)
	}
	n.stop()
}

// firedSlots reads the jobs of schedules: which slots, unix seconds, and how late each was.
func (n *node) firedSlots(t *testing.T) (slots map[string][]int64, late []time.Duration) {
	t.Helper()
	slots = map[string][]int64{}
	query := url.Values{"limit": {"1000"}}
	for {
		status, body := n.ask("GET", "/api/v1/queues/"+scheduled+"/jobs?"+query.Encode(), "")
		var page struct {
			Jobs       []struct{ ID, Payload string }
			NextCursor *string `json:"next_cursor"`
		}
		if err := json.Unmarshal([]byte(body), &page); err != nil || status != 200 {
			t.Fatalf("%d %v: %s", status, err, body)
		}
		for _, j := range page.Jobs {
			var millis int64
			name, text, _ := strings.Cut(j.Payload, " ")
			slot, err := time.Parse(time.RFC3339, text)
			if _, bad := fmt.Sscanf(j.ID, "%d-", &millis); err != nil || bad != nil {
				t.Fatalf("%+v", j)
			}
			slots[name] = append(slots[name], slot.Unix())
			late = append(late, time.UnixMilli(millis).Sub(slot))
		}
		if page.NextCursor == nil {
			return slots, late
		}
		query.Set("cursor", *page.NextCursor)
	}
}

// What operators do with a schedule, over a reload and a restart.
func TestCronCommands(t *testing.T) {
	notTwice(t)
	n := newNode(t, build(t, ""), "")
	const yearly, often = "\n[[schedule]]\nname = \"report\"\ncron = \"0 9 1 1 *\"\ntimezone = \"Europe/Lisbon\"\n" +
		"queue = \"ticks\"\npayload = \"report\"\n",
		"\n[[schedule]]\nname = \"often\"\nevery = \"1s\"\nqueue = \"often\"\n"
	n.php = yearly
	n.up()
	fired := func(name string) (fired uint64) {
		for _, s := range n.schedules(t) {
			if s.Name == name {
				fired = s.Fired
			}
		}
		return fired
	}

	if out := n.run("cron", "next", "report", "--limit", "2"); strings.Count(out, "-01-01T09:00:00Z\n") != 2 {
		t.Error(out)
	}
	id := strings.TrimSpace(n.run("cron", "run", "report"))
	if out := n.run("queue", "peek", "ticks"); !strings.Contains(out, id) || !strings.Contains(out, "report") {
		t.Errorf("no job %s: %s", id, out)
	}

	// One more, by a reload, which is paused and stays so.
	if applied, _, err := n.reconfigured(t, func(text string) string { return text + often }); err != nil ||
		applied != `[queue.often], [[schedule]] "often"` {
		t.Fatal(applied, err)
	}
	n.php += often
	until(t, func() bool { return fired("often") > 1 }, func() string { return "it does not fire" })
	if out := n.run("cron", "pause", "often"); out != "often is paused\n" {
		t.Error(out)
	}
	before := fired("often")
	n.stop()
	pause(t.Context(), 2*time.Second)
	n.up()
	if after := fired("often"); after != before {
		t.Errorf("%d jobs of a paused schedule, and %d before", after, before)
	}
	n.run("cron", "resume", "often")
	until(t, func() bool { return fired("often") > before }, func() string { return "it does not fire again" })

	// And it is withdrawn.
	if _, _, err := n.reconfigured(t,
		func(text string) string { return strings.Replace(text, often, "", 1) }); err != nil {
		t.Fatal(err)
	}
	if all := n.schedules(t); len(all) != 1 || all[0].Name != "report" {
		t.Errorf("%+v", all)
	}
	n.stop()
}

type scheduleDoc struct {
	Name     string
	Queue    string
	Paused   bool
	Fired    uint64
	LastSlot time.Time `json:"last_slot"`
}

func (n *node) schedules(t *testing.T) []scheduleDoc {
	t.Helper()
	status, body := n.ask("GET", "/api/v1/schedules", "")
	var doc struct{ Schedules []scheduleDoc }
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		t.Fatalf("%d %v: %s", status, err, body)
	}
	return doc.Schedules
}
