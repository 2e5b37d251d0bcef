package harness

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

const (
	supervisorA = "a/work-00000001-20s"
	supervisorB = "b/work-00000002-20s"
)

// supervisedStory reads events such as "10 began; 12.5 died", whose numbers are seconds. They concern one job, which
// first runs under supervisorA. That one is heard each second, but not from "silent" until "heard".
func supervisedStory(t *testing.T, story string) (events []SupervisedEvent) {
	const first, second = supervisorA + "/1", supervisorB + "/1"
	ofFault := func(fault, who string) SupervisedEvent {
		return SupervisedEvent{What: SupervisedFault, Fault: fault, Who: who}
	}
	words := map[string][]SupervisedEvent{
		"began":  {{What: SupervisedBegan, Who: first, Job: "j", Lease: 1, Timeout: time.Hour}},
		"hangs":  {{What: SupervisedBegan, Who: first, Job: "j", Lease: 1, Timeout: time.Second}},
		"acking": {{What: supervisedAcking, Who: first}},
		"acked":  {{What: supervisedAcking, Who: first}, {What: supervisedAcked, Who: first}},
		"stale":  {{What: supervisedAcking, Who: first}, {What: supervisedNotHeld, Who: first}},
		"died":   {{What: SupervisedDied, Who: first}},
		"idle":   {{What: supervisedIdle, Who: second}},
		"cancel": {{What: SupervisedCancelling, Job: "j"}, {What: SupervisedCancelled, Job: "j"}},
		"kill":   {ofFault(FaultProcessKill, first)},
		"crash":  {ofFault(FaultSupervisorKill, supervisorA)},
		"drain":  {ofFault(FaultSupervisorDrain, supervisorA)},
		"freeze": {ofFault(FaultSupervisorPause, supervisorA)},
		"cut":    {ofFault(FaultMachineCut, supervisorA)},
		"healed": {{What: SupervisedHealed, Who: supervisorA}},
		"outage": {ofFault(FaultKill, "")},
		"silent": {}, "heard": {},
	}
	for word, beside := range map[string][]uint64{"again": nil, "twice": {1}} {
		words[word] = []SupervisedEvent{
			{What: SupervisedBegan, Who: second, Job: "j", Lease: 2, Timeout: time.Hour, Beside: beside},
			{What: supervisedAcking, Who: second},
			{What: supervisedAcked, Who: second},
		}
	}

	times := map[string]time.Duration{"silent": never, "heard": never}
	for line := range strings.SplitSeq(story, "; ") {
		number, word, _ := strings.Cut(line, " ")
		seconds, err := strconv.ParseFloat(number, 64)
		if err != nil || words[word] == nil {
			t.Fatalf("%q is no event", line)
		}
		times[word] = time.Duration(seconds * float64(time.Second))
		for _, e := range words[word] {
			e.At, e.Asked = times[word], times[word]
			events = append(events, e)
		}
	}

	for at := time.Duration(0); at < 2*time.Minute; at += time.Second {
		if at <= times["silent"] || at >= times["heard"] {
			events = append(events, SupervisedEvent{What: SupervisedHeard, Who: supervisorA, At: at, Asked: at})
		}
	}
	return append(events, SupervisedEvent{What: SupervisedPushed, Job: "j", At: 2 * time.Minute})
}

func TestCheckSupervised(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		story string
		want  Kind // "": none
	}{
		"a job runs":       {"1 began; 2 acked; 3 died", ""},
		"it never runs":    {"1 idle", LostJob},
		"after its ack":    {"1 began; 2 acked; 3 again", Repeated},
		"after its cancel": {"1 began; 2 cancel; 3 died; 4 again", Repeated},

		"twice without a fault":          {"1 began; 30 twice; 40 stale", Repeated},
		"taken from a living process":    {"1 began; 2 stale; 3 again", Repeated},
		"back before its process ends":   {"1 began; 2 kill; 3 twice; 3.1 died", Repeated},
		"twice after a long cut":         {"1 began; 2 cut; 2 silent; 22 twice; 30 healed; 30 heard; 36 died", ""},
		"twice early in a cut":           {"1 began; 2 cut; 2 silent; 21 twice; 40 stale", Repeated},
		"twice after a short cut":        {"1 began; 2 cut; 2 silent; 12 healed; 12 heard; 30 twice; 40 stale", Repeated},
		"twice while workers are heard":  {"1 began; 2 freeze; 30 twice; 40 stale", Repeated},
		"twice after an outage":          {"1 began; 2 outage; 2 silent; 40 heard; 41 twice; 50 stale", Repeated},
		"its last beats die with a node": {"1 began; 9 cut; 9 silent; 10 outage; 24 twice; 40 stale", ""},
		"twice after its lease":          {"1 hangs; 2 freeze; 16 twice; 40 stale", ""},

		"a healthy job is ended":       {"1 began; 5 died; 6 again", EndedHealthy},
		"ended in a short cut":         {"1 began; 2 cut; 2 silent; 6 died; 9 healed; 9 heard; 10 again", EndedHealthy},
		"ended before its ack arrives": {"1 began; 2 acking; 3 died; 4 again", EndedHealthy},
		"ended after its ack arrives":  {"1 began; 2 acking; 3 died", ""},
		"ended early in a drain":       {"1 began; 2 drain; 16 died; 17 again", EndedHealthy},
		"ended late in a drain":        {"1 began; 2 drain; 17 died; 18 again", ""},
		"ended just past its time-out": {"1 hangs; 4 died; 5 again", EndedHealthy},

		"overdue":                {"1 hangs; 12 died; 13 again", ""},
		"overdue, and goes on":   {"1 hangs; 17 twice; 23 died", NotEnded},
		"overdue in an outage":   {"1 hangs; 5 outage; 50 died; 51 again", ""},
		"cancelled":              {"1 began; 2 cancel; 4 died", ""},
		"cancelled, and goes on": {"1 began; 2 cancel; 60 stale", NotEnded},
		"cancelled while frozen": {"1 began; 2 freeze; 3 cancel; 20 healed; 21 died", ""},

		"killed":                      {"1 began; 2 kill; 2 died; 3 again; 8 idle", ""},
		"killed, and not back":        {"1 began; 2 kill; 2 died; 8 idle; 9 again", NotBack},
		"killed while all are busy":   {"1 began; 2 kill; 2 died; 4 idle; 30 again; 31 idle", ""},
		"killed in an outage":         {"1 began; 2 outage; 2 kill; 2 died; 8 idle; 9 again", ""},
		"its supervisor dies":         {"1 began; 2 crash; 2 silent; 2 died; 20 idle; 23 again; 28 idle", ""},
		"that, and it is never freed": {"1 began; 2 crash; 2 silent; 2 died; 28 idle; 99 again", NotBack},
	} {
		found, _ := CheckSupervised(supervisedStory(t, c.story))
		isOther := func(v Violation) bool { return v.Kind != c.want }
		if slices.ContainsFunc(found, isOther) || len(found) == 0 && c.want != "" {
			t.Errorf("%s: want %q, got %v", name, c.want, found)
		}
	}
}
