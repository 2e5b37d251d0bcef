package harness

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
)

// The calls of a case follow each other, unless one is marked with beside.

func granted(owner string, clock, ttl int64, fence uint64) *KeyCall {
	return &KeyCall{
		Verb: Acquire, Owner: owner, TTL: ttl, Code: command.Accepted, Clock: clock, Fence: fence,
		Expires: expiry(clock, ttl),
	}
}

func refreshed(owner string, clock, ttl int64, fence uint64) *KeyCall {
	c := granted(owner, clock, ttl, fence)
	c.Verb = Refresh
	return c
}

func released(owner string, clock int64, fence uint64, expires int64) *KeyCall {
	return &KeyCall{Verb: Release, Owner: owner, Code: command.Accepted, Clock: clock, Fence: fence, Expires: expires}
}

func denied(v Verb, owner string, clock int64, fence uint64, expires int64) *KeyCall {
	return &KeyCall{Verb: v, Owner: owner, Code: command.Unmet, Clock: clock, Fence: fence, Expires: expires}
}

func seenWith(holder string, clock int64, fence uint64, expires int64) *KeyCall {
	return &KeyCall{
		Verb: ReadHolder, Holder: holder, Code: command.Accepted, Clock: clock, Fence: fence, Expires: expires,
	}
}

func seenFree(clock int64) *KeyCall { return denied(ReadHolder, "", clock, 0, 0) }

func unsure(v Verb, owner string, ttl int64) *KeyCall {
	return &KeyCall{Verb: v, Owner: owner, TTL: ttl, Code: command.Failure, Doubts: 1}
}

func added(by, count int64) *KeyCall {
	return &KeyCall{Verb: Increment, By: by, Code: command.Accepted, Count: count}
}

func maybeAdded(by int64) *KeyCall {
	return &KeyCall{Verb: Increment, By: by, Code: command.Failure, Doubts: 1}
}

func counted(count int64) *KeyCall {
	return &KeyCall{Verb: ReadCount, Code: command.Accepted, Count: count}
}

// beside makes a call begin before the one that stands before it has ended.
func beside(c *KeyCall) *KeyCall {
	c.Began = -3
	return c
}

type keyCases map[string][]*KeyCall

// require checks that each case has just these kinds of violation.
func (cases keyCases) require(t *testing.T, want ...Kind) {
	t.Helper()
	for name, calls := range cases {
		for i, c := range calls {
			at := time.Duration(4 * (i + 1))
			c.Key, c.Began, c.Ended = "k", c.Began+at, at+2
		}

		found := CheckKeys(calls)
		if !slices.EqualFunc(found, want, func(v Violation, k Kind) bool { return v.Kind == k }) {
			t.Errorf("%s: want %q, found %v", name, want, found)
		}
	}
}

func TestLocksThatAreRight(t *testing.T) {
	keyCases{
		"in turn": {
			seenFree(1), granted("a", 1, 0, 5), denied(Acquire, "b", 2, 5, 0), denied(Release, "b", 2, 5, 0),
			released("a", 3, 5, 0), granted("c", 3, 10, 9), seenWith("c", 12, 9, 13),
		},
		"at the expiry": {granted("a", 1, 10, 5), granted("b", 11, 10, 6), denied(Refresh, "a", 12, 6, 21)},
		"refreshed":     {granted("a", 1, 10, 5), refreshed("a", 10, 10, 5), seenWith("a", 19, 5, 20), seenFree(20)},
		"shortened":     {granted("a", 1, 0, 5), refreshed("a", 2, 3, 5), granted("b", 5, 0, 6)},
		"overtaken":     {granted("a", 1, 0, 5), granted("b", 2, 0, 6), beside(released("a", 2, 5, 0))},

		// With calls of unknown outcome.
		"an acquire is never applied": {unsure(Acquire, "a", 0), granted("b", 1, 0, 5)},
		"it is applied late, and given back": {
			unsure(Acquire, "a", 50), granted("b", 1, 2, 5), denied(Acquire, "c", 9, 6, 54), seenWith("a", 10, 6, 54),
			seenFree(11),
		},
		"its owner frees it": {unsure(Acquire, "a", 0), released("a", 1, 5, 0)},
		"a late release":     {granted("a", 1, 0, 5), unsure(Release, "a", 0), seenWith("a", 2, 5, 0), seenFree(3)},
		"a refresh extends":  {granted("a", 1, 10, 5), unsure(Refresh, "a", 20), seenWith("a", 15, 5, 25)},
		"or shortens":        {granted("a", 1, 0, 5), unsure(Refresh, "a", 20), granted("b", 21, 0, 6)},
	}.require(t)
}

func TestLocksThatAreWrong(t *testing.T) {
	keyCases{
		"a stale holder":       {granted("a", 1, 0, 5), released("a", 2, 5, 0), seenWith("a", 2, 5, 0)},
		"stale and free":       {granted("a", 1, 0, 5), seenFree(1)},
		"an old clock":         {seenFree(2), seenFree(1)},
		"another owner":        {granted("a", 1, 0, 5), seenWith("b", 2, 5, 0)},
		"freed early":          {granted("a", 1, 10, 5), seenFree(10)},
		"held too long":        {granted("a", 1, 10, 5), denied(Acquire, "b", 11, 5, 11)},
		"refreshed too late":   {granted("a", 1, 10, 5), refreshed("a", 11, 10, 5)},
		"a refresh is lost":    {granted("a", 1, 10, 5), refreshed("a", 2, 10, 5), seenWith("a", 3, 5, 11)},
		"a stranger releases":  {granted("a", 1, 0, 5), released("b", 2, 5, 0)},
		"its owner is refused": {granted("a", 1, 0, 5), denied(Release, "a", 2, 5, 0)},
		"a free one is denied": {denied(Acquire, "a", 1, 0, 0)},
		"an invented holder":   {denied(Acquire, "a", 1, 5, 0)},

		// With calls of unknown outcome.
		"taken before its call": {seenWith("a", 1, 5, 0), unsure(Acquire, "a", 0)},
		"or twice":              {unsure(Acquire, "a", 0), seenWith("a", 1, 5, 0), seenWith("a", 2, 6, 0)},
		"or with another ttl":   {unsure(Acquire, "a", 10), denied(Acquire, "b", 1, 5, 50)},
		"another's release":     {granted("a", 1, 0, 5), unsure(Release, "b", 0), seenFree(2)},
		"a refresh revives":     {granted("a", 1, 10, 5), unsure(Refresh, "a", 20), seenWith("a", 15, 5, 31)},
	}.require(t, NotLinearizable)

	keyCases{
		"without an expiry":  {granted("a", 1, 0, 5), granted("b", 99, 0, 6)},
		"before the expiry":  {granted("a", 1, 10, 5), granted("b", 10, 0, 6)},
		"after a refresh":    {granted("a", 1, 10, 5), refreshed("a", 9, 10, 5), granted("b", 12, 0, 6)},
		"before the release": {granted("a", 1, 0, 5), granted("b", 2, 0, 6), beside(released("a", 3, 5, 0))},
		"one was not told":   {granted("a", 1, 0, 5), unsure(Acquire, "b", 0), seenWith("b", 2, 6, 0)},
	}.require(t, NotLinearizable, TwoHolders)

	keyCases{
		"lower":          {granted("a", 1, 1, 5), granted("b", 2, 1, 4)},
		"the same":       {granted("a", 1, 1, 5), granted("b", 2, 1, 5)},
		"lower, at once": {granted("a", 1, 0, 5), released("a", 1, 5, 0), granted("b", 1, 0, 4)},
	}.require(t, NotLinearizable, FenceFell)
}

// The end of a session makes an outcome unknown before PushTimeout does.
func TestAWaiterMayHaveTriedBefore(t *testing.T) {
	tookTwice := func(wait, lasted time.Duration) []*KeyCall {
		c := granted("a", 3, 0, 6)
		c.Doubts = (&KeyCall{Verb: Acquire, Code: command.Accepted, Wait: wait, Ended: lasted}).doubts()
		return []*KeyCall{c, beside(seenWith("a", 2, 5, 0))}
	}

	keyCases{"its session has ended": tookTwice(11*time.Second, 7*time.Second)}.require(t)
	keyCases{
		"too soon for that": tookTwice(11*time.Second, 5*time.Second),
		"its wait was over": tookTwice(time.Second, 11*time.Second),
	}.require(t, NotLinearizable)
}

func TestCounters(t *testing.T) {
	keyCases{
		"in turn":                  {denied(ReadCount, "", 0, 0, 0), added(1, 1), added(2, 3), counted(3)},
		"overtaken":                {added(1, 3), beside(added(2, 2)), counted(3)},
		"unknown, and not applied": {maybeAdded(1), added(2, 2), counted(2)},
		"unknown, and late":        {maybeAdded(1), maybeAdded(4), added(2, 6), counted(6), counted(7)},
		"two small for one large":  {maybeAdded(1), maybeAdded(1), maybeAdded(2), counted(2), counted(4)},
	}.require(t)

	keyCases{
		"a stale read":               {added(1, 1), added(2, 3), counted(1), added(4, 7), counted(7)},
		"unknown, and taken back":    {maybeAdded(1), added(2, 3), counted(2)},
		"unknown, before its call":   {added(2, 3), maybeAdded(1), counted(3)},
		"two get the same old count": {added(1, 1), beside(added(2, 2)), counted(3)},
	}.require(t, NotLinearizable)

	refusedOne := &KeyCall{Verb: Increment, By: 1, Code: command.Failure}
	keyCases{
		"lost":                     {added(1, 1), added(2, 2), counted(2)},
		"doubled":                  {added(1, 1), added(2, 5), counted(5)},
		"doubled beside a doubt":   {maybeAdded(4), added(1, 1), counted(2)},
		"unknown, and doubled":     {maybeAdded(1), counted(2)},
		"refused, and yet applied": {refusedOne, counted(1)},
	}.require(t, NotLinearizable, Miscounted)

	keyCases{"no read in the end": {counted(1), beside(added(1, 1))}}.require(t, Miscounted)
}
