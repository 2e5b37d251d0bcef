package kv

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"pogod/internal/command"
)

// The client's calls for locks.

// Request asks for a lock.
type Request struct {
	Name, Owner string
	TTL         time.Duration // 0: for ever
	Wait        time.Duration // how long to wait while it is held; 0: try once
	Origin      command.Origin

	// Tie is a comparable value that stands for the caller's attempt. The lock is then freed by Untie with that value,
	// or when the node's session ends. nil: it is not tied.
	Tie any
	// Lease ties the lock to the attempt of a remote worker instead. Acquire fails with ErrLeaseEnded after that.
	Lease uint64
}

// Grant is the answer to a Request. After ErrHeld, its Answer describes the holder's lock.
type Grant struct {
	Answer
	claim claim
	tied  bool
}

// claim names what one try has taken, if it took anything.
type claim struct {
	name   string
	ticket uint64
}

// Acquire takes a lock. It fails with ErrHeld, also for the owner that holds it, and with ErrFull and
// ErrTooManyWaiters. Cancel ctx when the caller has gone. After any error the caller has no lock: if the outcome is
// unknown, the client gives it back.
func (c *Client) Acquire(ctx context.Context, r Request) (Grant, error) {
	err := cmp.Or(checkLock(r.Name, r.Owner), checkTTL(r.TTL), c.roomToTie(r.Tie))
	if r.Wait < 0 || r.Wait > MaxWait {
		err = fmt.Errorf("%w: the wait must be from 0 to a day", ErrInvalid)
	}

	switch {
	case err != nil:
		return Grant{}, err
	case r.Wait == 0:
		return c.try(ctx, &r, 0)
	}
	return c.await(ctx, &r)
}

func checkLock(name, owner string) error {
	return cmp.Or(checkName("name", name, MaxKey), checkName("owner", owner, MaxOwner))
}

// try proposes one Lock.
func (c *Client) try(ctx context.Context, r *Request, flags command.Flags) (Grant, error) {
	earlier, err := c.owed.beginTry(r.Name)
	if err != nil {
		return Grant{}, err
	}
	defer c.owed.tries.Done()

	// A caller that tries again after an unknown outcome must not find the lock held by its own first try.
	if _, err := c.unlock(ctx, earlier); errors.Is(err, command.ErrOutcomeUnknown) {
		return Grant{}, command.ErrNotTaken
	} else if err != nil {
		return Grant{}, err
	}

	if r.Wait == 0 && r.Lease == 0 { // a waiter's try tells the other nodes, and a lease may have ended
		if a, isHeld := c.taken(ctx, ofLocks, r.Name); isHeld {
			c.countContended()
			return Grant{Answer: a}, ErrHeld
		}
	}

	cl := claim{r.Name, rand.Uint64() | 1} //nolint:forbidigo // the client chooses it, and the command carries it
	if r.Tie != nil {
		flags |= command.Tied
	}

	a, err := c.propose(ctx, &command.Command{
		Op: command.Lock, Key: r.Name, Payload: []byte(r.Owner), Delay: millis(r.TTL), Number: cl.ticket,
		Origin: r.Origin.Encode(), Flags: flags, Lease: r.Lease,
	}, ErrHeld)
	if err == nil && !c.keep(ctx, r, cl) {
		a, err = Answer{}, ctx.Err()
		c.owed.add(cl)
	}
	if errors.Is(err, command.ErrOutcomeUnknown) {
		c.owed.add(cl)
	}
	return Grant{a, cl, r.Tie != nil || r.Lease != 0}, err
}

// GiveBack frees, in the background, a lock whose caller could not be told that it has it.
func (c *Client) GiveBack(g Grant) { c.owed.add(g.claim) }

// Release frees a lock of that owner. It fails with ErrNotOwner. tie is what Request.Tie would be for this caller.
func (c *Client) Release(ctx context.Context, name, owner string, tie any) (Answer, error) {
	if err := checkLock(name, owner); err != nil {
		return Answer{}, err
	}
	cmd := &command.Command{Op: command.Unlock, Key: name, Payload: []byte(owner), Flags: command.IfEqual}
	a, err := c.propose(ctx, cmd, ErrNotOwner)
	if err == nil && tie != nil {
		c.forget(tie, name)
	}
	return a, err
}

// ForceRelease frees a lock, whoever holds it. It fails with ErrFree. With a fence other than 0 it frees only the
// holder with that number, and fails with ErrNotOwner.
func (c *Client) ForceRelease(ctx context.Context, name string, fence uint64) (Answer, error) {
	if err := checkName("name", name, MaxKey); err != nil {
		return Answer{}, err
	}
	unmet := ErrFree
	if fence != 0 {
		unmet = ErrNotOwner
	}
	return c.propose(ctx, &command.Command{Op: command.Unlock, Key: name, Count: fence}, unmet)
}

// Refresh gives a lock of that owner a new time to live, from now on; 0 means for ever. It fails with ErrNotOwner.
func (c *Client) Refresh(ctx context.Context, name, owner string, ttl time.Duration) (Answer, error) {
	return c.Outlast(ctx, name, owner, ttl, 0)
}

// Outlast is Refresh for a lock that is no longer to end with a remote lease.
func (c *Client) Outlast(ctx context.Context, name, owner string, ttl time.Duration, lease uint64) (Answer, error) {
	if err := cmp.Or(checkLock(name, owner), checkTTL(ttl)); err != nil {
		return Answer{}, err
	}
	return c.propose(ctx, &command.Command{
		Op: command.ExtendLock, Key: name, Payload: []byte(owner), Delay: millis(ttl), Flags: command.IfEqual,
		Lease: lease,
	}, ErrNotOwner)
}

// Holder says who holds a lock, or fails with ErrFree. It is linearizable.
func (c *Client) Holder(ctx context.Context, name string) (l Lock, err error) {
	if err := checkName("name", name, MaxKey); err != nil {
		return l, err
	}
	err = c.read(ctx, func(v View) (life Life, err error) {
		l, err = v.lock(name)
		return l.Life, err
	})
	return l, err
}

// Locks returns a page of the held locks whose names begin with prefix, in the order of their names, from this node's
// copy. from is "" or the next of the last page; next is "" after the last. limit is clamped to 1 to 1,000.
func (c *Client) Locks(ctx context.Context, prefix, from string, limit int) (page []Lock, next string, err error) {
	if err := cmp.Or(checkText("prefix", prefix, MaxKey), checkText("cursor", from, MaxKey)); err != nil {
		return nil, "", err
	}
	err = c.view(ctx, func(v View) (err error) {
		page, next, err = v.locks(prefix, from, min(max(limit, 1), command.MaxRecords))
		return err
	})
	return page, next, err
}
