package harness

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// FamilyPlan says what happens among the descendants of one root, which is a parent without a parent.
type FamilyPlan string

// The plans. A parent fails unless all its children have completed, and each root that fails is retried.
const (
	AllComplete  FamilyPlan = "all complete"
	SomeFail     FamilyPlan = "some fail"
	SomeRetried  FamilyPlan = "some are retried by hand"
	ChildDeleted FamilyPlan = "a child is deleted"
	RootDeleted  FamilyPlan = "the root is deleted"
	RootTimesOut FamilyPlan = "the root times out"
)

// FamilyPlans lists them.
var FamilyPlans = []FamilyPlan{AllComplete, SomeFail, SomeRetried, ChildDeleted, RootDeleted, RootTimesOut}

func (p FamilyPlan) cancels() bool { return p == ChildDeleted || p == RootDeleted || p == RootTimesOut }

// FamilyEvent is a line in the record of the load of families.
type FamilyEvent struct {
	What    FamilyWhat
	Plan    FamilyPlan
	Name    string // a root's number, or a ChildName; a retry does not change it
	Queue   string
	ID      string
	Lease   uint64 `json:",omitzero"` // also the result of the attempt, or the reason of its failure
	Retried bool   `json:",omitzero"` // a retry has made the job

	Children int            `json:",omitzero"` // how many it has; their keys count from 0
	Outcomes []ChildOutcome `json:",omitzero"`
	TimedOut bool           `json:",omitzero"`
}

// ChildOutcome lacks the child's id, because that follows a retry by hand.
type ChildOutcome struct{ Key, State, Result, Reason string }

// ChildName names one push of a child. pusher is the id that its parent has then.
func ChildName(parent, key, pusher string) string { return parent + "/" + key + "@" + pusher }

// place is what all pushes of one child have in common.
func (e *FamilyEvent) place() string {
	if at := strings.LastIndexByte(e.Name, '@'); at >= 0 {
		return e.Name[:at]
	}
	return e.Name
}

// FamilyWhat says what has happened.
type FamilyWhat string

// What is about to be asked is noted before the call, and an answer after it.
const (
	RootPushed      FamilyWhat = "pushed"
	RelativeBegan   FamilyWhat = "began"
	RelativeDone    FamilyWhat = "done"
	RelativeFails   FamilyWhat = "fails"
	RelativeDeletes FamilyWhat = "deletes the root"
	ParentWentOn    FamilyWhat = "went on"
)

// The signs that the load has done what it is meant to do.
const (
	signRoots      = "roots that ended, where "
	signParents    = "parents that went on in queue "
	signOutcomes   = "outcomes that were "
	signReadAgain  = "outcomes read again by one job"
	signStayed     = "results that outlasted a retry"
	signPushedAnew = "cancelled children pushed anew"
	signTimeOuts   = "parents that timed out"
)

// CheckFamilies judges the record of the load of families, so far. queues are those that get its jobs.
func CheckFamilies(record []FamilyEvent, queues []string) *StepFindings {
	c := familyCheck{
		StepFindings: &StepFindings{Signs: familySigns(queues)},
		places:       map[string]*childPlace{}, wentOn: map[string]*FamilyEvent{}, ended: map[string]bool{},
	}
	pushed := map[string]*FamilyEvent{}
	for i := range record {
		switch e := &record[i]; e.What {
		case RootPushed:
			pushed[e.Name] = e
		case RelativeBegan:
			c.checkPush(e)
		case ParentWentOn:
			c.checkParent(e)
		default:
			c.noteEnd(e)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(pushed)) {
		if c.ended[name] {
			c.Signs[signRoots+string(pushed[name].Plan)]++
		} else {
			c.Missing = append(c.Missing, Violation{NeverEnded, fmt.Sprintf("the root %+v", *pushed[name])})
		}
	}
	return c.StepFindings
}

func familySigns(queues []string) map[string]int {
	signs := map[string]int{
		signReadAgain: 0, signStayed: 0, signPushedAnew: 0, signTimeOuts: 0,
		signOutcomes + "completed": 0, signOutcomes + "failed": 0, signOutcomes + "cancelled": 0,
	}
	for _, plan := range FamilyPlans {
		signs[signRoots+string(plan)] = 0
	}
	for _, name := range queues {
		signs[signParents+name] = 0
	}
	return signs
}

// familyCheck knows the record up to the event that it judges.
type familyCheck struct {
	*StepFindings
	places map[string]*childPlace
	wentOn map[string]*FamilyEvent // the first time, by the id of the parent
	ended  map[string]bool         // by name
}

// childPlace is what is known of one key of one parent.
type childPlace struct {
	pushes           map[string]string // the ids, by ChildName
	results, reasons []string          // that its attempts have sent

	cancelled int    // how many jobs of its parent have seen it so
	result    string // that its parent has got
}

func (c familyCheck) at(place string) *childPlace {
	if c.places[place] == nil {
		c.places[place] = &childPlace{pushes: map[string]string{}}
	}
	return c.places[place]
}

func (c familyCheck) violate(k Kind, e *FamilyEvent, format string, args ...any) {
	who := fmt.Sprintf("%s, job %s, where %s: ", e.Name, e.ID, e.Plan)
	c.Violations = append(c.Violations, Violation{k, who + fmt.Sprintf(format, args...)})
}

func (c familyCheck) noteEnd(e *FamilyEvent) {
	switch p := c.at(e.place()); e.What {
	case RelativeDone:
		p.results = append(p.results, fmt.Sprint(e.Lease))
		c.ended[e.Name] = true
	case RelativeFails:
		p.reasons = append(p.reasons, fmt.Sprint(e.Lease))
	case RelativeDeletes:
		root, _, _ := strings.Cut(e.Name, "/")
		c.ended[root] = true
	}
}

// checkPush allows one push of a child, and one more after each time that it was cancelled.
func (c familyCheck) checkPush(e *FamilyEvent) {
	p := c.at(e.place())
	id, isKnown := p.pushes[e.Name]
	switch {
	case e.Retried || id == e.ID:
		return
	case isKnown || len(p.pushes) > p.cancelled+c.recalls(e):
		c.violate(ChildTwice, e, "it was pushed before, as %v", p.pushes)
	case len(p.pushes) > 0:
		c.Signs[signPushedAnew]++
	}
	p.pushes[e.Name] = e.ID
}

// recalls counts the time-outs that have cancelled a job's parent, which then sees no outcomes.
func (c familyCheck) recalls(e *FamilyEvent) int {
	if e.Plan != RootTimesOut {
		return 0
	}
	parent := FamilyEvent{Name: path.Dir(e.Name)}
	return c.at(parent.place()).cancelled
}

func (c familyCheck) checkParent(e *FamilyEvent) {
	if first := c.wentOn[e.ID]; first != nil {
		c.Signs[signReadAgain]++
		if !slices.Equal(first.Outcomes, e.Outcomes) || first.TimedOut != e.TimedOut {
			c.violate(OutcomeChanged, e, "%+v, and then %+v", *first, *e)
		}
		return
	}

	c.wentOn[e.ID] = e
	c.Signs[signParents+e.Queue]++
	if e.TimedOut {
		c.Signs[signTimeOuts]++
	}
	if e.TimedOut && e.Plan != RootTimesOut {
		c.violate(WentOnEarly, e, "it has timed out, and has no time-out")
	}
	if len(e.Outcomes) != e.Children {
		c.violate(OutcomeWrong, e, "it has %d children, and got %+v", e.Children, e.Outcomes)
	}
	for i, o := range e.Outcomes {
		if o.Key != fmt.Sprint(i) {
			c.violate(OutcomeWrong, e, "outcome %d is %+v", i, o)
		}
		c.checkOutcome(e, o)
	}
}

// checkOutcome requires that the child has asked for this end before. One that was still open shows as cancelled.
func (c familyCheck) checkOutcome(e *FamilyEvent, o ChildOutcome) {
	p := c.at(e.Name + "/" + o.Key)
	c.Signs[signOutcomes+o.State]++
	switch {
	case p.result != "" && o.Result != p.result:
		c.violate(OutcomeChanged, e, "it got the result %s before its retry, and now %+v", p.result, o)
	case p.result != "":
		c.Signs[signStayed]++
	case o.State == "completed" && slices.Contains(p.results, o.Result):
		p.result = o.Result
	case o.State == "failed" && slices.Contains(p.reasons, o.Reason):
	case o.State == "cancelled" && e.Plan.cancels():
		p.cancelled++
	case o.State == "cancelled" || len(p.results)+len(p.reasons) == 0:
		c.violate(WentOnEarly, e, "it got %+v, and that child had not ended so", o)
	default:
		c.violate(OutcomeWrong, e, "it got %+v, and not a result of %q or a reason of %q", o, p.results, p.reasons)
	}
}
