package harness

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"

	"pogod/internal/command"
)

// Verb is what a KeyCall asks for.
type Verb string

// The calls for a lock, and those for a counter.
const (
	Acquire    Verb = "acquire"
	Refresh    Verb = "refresh"
	Release    Verb = "release"
	ReadHolder Verb = "read holder"

	Increment Verb = "increment"
	ReadCount Verb = "read count"
)

// KeyCall is a call for a lock or a counter, and its answer. Clock, Expires and TTL are milliseconds of the store's
// clock, and 0 is for ever.
type KeyCall struct {
	Verb  Verb
	Key   string
	Owner string // no two acquires have the same
	TTL   int64
	Wait  time.Duration
	By    int64 // a power of two, below 1<<Amounts

	Node         int
	Began, Ended time.Duration
	Code         command.Code
	Message      string
	Doubts       int // how many of its commands have an unknown outcome; a waiting acquire sends several

	Clock, Expires int64
	Fence          uint64 // 0: the lock was free
	Holder         string // the owner of that fence, if the answer tells
	Count          int64
}

// Decided reports whether the state machine has answered.
func (c *KeyCall) Decided() bool { return c.Done() || c.Code == command.Unmet }

// Done reports whether the answer was yes.
func (c *KeyCall) Done() bool { return c.Code == command.Accepted }

func (c *KeyCall) ofCounter() bool { return c.Verb == Increment || c.Verb == ReadCount }

func (c *KeyCall) String() string {
	asked := fmt.Sprintf("%s to %s, node %d: %s %s", c.Began, c.Ended, c.Node, c.Verb, c.Key)
	if c.ofCounter() {
		asked += fmt.Sprint(" by ", c.By)
	} else {
		asked += fmt.Sprintf(" owner %q ttl %d wait %s", c.Owner, c.TTL, c.Wait)
	}

	switch {
	case !c.Decided():
		return fmt.Sprintf("%s: code %d, %d unknown: %s", asked, c.Code, c.Doubts, c.Message)
	case c.ofCounter():
		return fmt.Sprintf("%s: code %d at %d, count %d", asked, c.Code, c.Clock, c.Count)
	}
	return fmt.Sprintf("%s: code %d at %d, fence %d of %q until %d",
		asked, c.Code, c.Clock, c.Fence, c.Holder, c.Expires)
}

// CheckKeys judges the calls for locks and counters, which were all free or absent before. A counter needs a read that
// began after all its increments had ended.
func CheckKeys(calls []*KeyCall) (found []Violation) {
	byKey := map[string][]*KeyCall{}
	for _, c := range calls {
		byKey[c.Key] = append(byKey[c.Key], c)
	}

	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		calls := byKey[key]
		slices.SortFunc(calls, func(a, b *KeyCall) int { return cmp.Compare(a.Began, b.Began) })
		if calls[0].ofCounter() {
			found = slices.Concat(found, linearize(counterModel, calls), checkSum(calls))
		} else {
			found = slices.Concat(found, linearize(lockModel.ToModel(), calls), checkHolders(calls), checkFences(calls))
		}
	}
	return found
}

func violation(k Kind, format string, args ...any) []Violation {
	return []Violation{{k, fmt.Sprintf(format, args...)}}
}

// doubt is the input of a model for a command whose outcome is unknown. It may be applied at any later time, or never.
//
// As an operation without an end, each would double the orders that porcupine tries. So it takes an instant, at the
// beginning of its call, and leaves a note in the state. An answer that needs it as an explanation uses the note up.
type doubt struct{ *KeyCall }

// decideWithin bounds porcupine for one key.
const decideWithin = 2 * time.Minute

// linearize checks the calls of one key against a model, whose inputs are a *KeyCall or a doubt.
func linearize(model porcupine.Model, calls []*KeyCall) []Violation {
	var history []porcupine.Operation
	for _, c := range calls {
		began := int64(c.Began)
		for range c.Doubts {
			history = append(history, porcupine.Operation{Input: doubt{c}, Call: began, Return: began})
		}
		if c.Decided() {
			history = append(history, porcupine.Operation{Input: c, Call: began, Return: int64(c.Ended)})
		}
	}

	switch porcupine.CheckOperationsTimeout(model, history, decideWithin) {
	case porcupine.Ok:
		return nil
	case porcupine.Illegal:
		return violation(NotLinearizable, "%s: %s", calls[0].Key, whereStuck(model, history))
	default:
		return violation(NotLinearizable, "%s: porcupine has not decided %d calls within %s",
			calls[0].Key, len(history), decideWithin)
	}
}

// whereStuck shows the end of the longest order that fits, and the answer that had to come next.
func whereStuck(model porcupine.Model, history []porcupine.Operation) string {
	_, info := porcupine.CheckOperationsVerbose(model, history, decideWithin)
	var longest []int
	for _, order := range slices.Concat(info.PartialLinearizations()...) {
		if len(order) > len(longest) {
			longest = order
		}
	}

	var lines []string
	for _, i := range longest[max(0, len(longest)-6):] {
		lines = append(lines, fmt.Sprint(history[i].Input))
	}
	left := slices.Clone(history)
	for _, i := range longest {
		left[i].Return = 1 << 62
	}
	next := slices.MinFunc(left, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	return fmt.Sprintf("no place for\n      %v\n    after\n      %s", next.Input, strings.Join(lines, "\n      "))
}
