package kv

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
)

// The client's calls for values. A time to live of 0 means for ever.

// Get returns the value of a key, or fails with ErrAbsent. It is linearizable.
func (c *Client) Get(ctx context.Context, key string) (value Value, err error) {
	if err := checkName("key", key, MaxKey); err != nil {
		return value, err
	}
	err = c.read(ctx, func(v View) (life Life, err error) {
		value, err = v.value(key)
		return value.Life, err
	})
	return value, err
}

// Peek returns the value of a key in this node's state, which may be behind. It waits for no other node. It returns ""
// if there is no value, or the state cannot be read.
func (c *Client) Peek(key string) (text string) {
	_ = c.cfg.Reader.ViewKV(func(v View) error {
		value, err := v.value(key)
		text = value.Text
		return err
	})
	return text
}

// Set gives a key a value and a new time to live. It fails with ErrFull.
func (c *Client) Set(ctx context.Context, key, value string, ttl time.Duration) (Answer, error) {
	return c.put(ctx, key, value, ttl, 0)
}

// Add is Set for a key that has no value. It also fails with ErrPresent.
func (c *Client) Add(ctx context.Context, key, value string, ttl time.Duration) (Answer, error) {
	return c.put(ctx, key, value, ttl, command.IfAbsent)
}

func (c *Client) put(ctx context.Context, key, value string, ttl time.Duration, f command.Flags) (Answer, error) {
	cmd, err := setValue(key, value, ttl)
	if err := cmp.Or(err, c.checkSpace()); err != nil {
		return Answer{}, err
	}
	if f.Has(command.IfAbsent) {
		if a, isPresent := c.taken(ctx, ofValues, key); isPresent {
			return a, ErrPresent
		}
	}
	cmd.Flags = f
	return c.propose(ctx, cmd, ErrPresent)
}

func setValue(key, value string, ttl time.Duration) (*command.Command, error) {
	if err := cmp.Or(checkName("key", key, MaxKey), checkText("value", value, MaxValue), checkTTL(ttl)); err != nil {
		return nil, err
	}
	return &command.Command{Op: command.SetValue, Key: key, Payload: []byte(value), Delay: millis(ttl)}, nil
}

func (c *Client) checkSpace() error {
	if c.cfg.Space == nil {
		return nil
	}
	if err := c.cfg.Space(); err != nil {
		return fmt.Errorf("%w: %w", command.ErrNotAccepted, err)
	}
	return nil
}

// Increment adds to a counter. A key without a value counts as 0, and gets the time to live; any other keeps its own.
// It fails with ErrFull and ErrNotInteger.
//
// With a limit it fails with ErrOverLimit, and changes nothing, if the sum would be greater. That is usually decided
// from this node's copy, so a flood of refused calls writes nothing. A refusal may therefore miss that another node has
// just lowered the counter.
func (c *Client) Increment(ctx context.Context, key string, by int64, ttl time.Duration, limit *int64) (Answer, error) {
	if err := cmp.Or(checkName("key", key, MaxKey), checkTTL(ttl)); err != nil {
		return Answer{}, err
	}

	cmd := &command.Command{Op: command.Increment, Key: key, Count: uint64(by), Delay: millis(ttl)}
	if limit != nil {
		if a, over := c.overLimit(ctx, key, by, *limit); over {
			return a, ErrOverLimit
		}
		cmd.To, cmd.Flags = uint64(*limit), command.Limited
	}
	return c.propose(ctx, cmd, ErrOverLimit)
}

// refuseWithin is how old a member's state may be that refuses a hit. An idle member is confirmed each second.
const refuseWithin = 3 * time.Second

// overLimit reports whether this node's copy is enough to refuse an increment.
func (c *Client) overLimit(ctx context.Context, key string, by, limit int64) (a Answer, over bool) {
	call := numbered.From(ctx)
	if call.IsRepeat() { // its own first try may have reached the limit
		return a, false
	}
	age, known := c.age()
	if !known || !c.cfg.Alone && age > refuseWithin {
		return a, false
	}

	err := c.view(ctx, func(v View) error {
		r, err := v.live(&v.State.values, key)
		before, after, ok := sum(r, by)
		a = Answer{Life: v.life(r), Count: before}
		over = ok && after > limit && a.outlives(age)
		if over && call != nil { // a proxy may have sent it twice
			over = !v.Answers.Has(call)
		}
		return err
	})
	if c.cfg.Alone { // its age is that of its last batch, and no more has passed than that
		a.Clock += age.Milliseconds() - 1
	}
	return a, over && err == nil
}

// Delete deletes a key's value. It fails with ErrAbsent. If expected is not nil, it deletes only that value, and fails
// with ErrDiffers.
func (c *Client) Delete(ctx context.Context, key string, expected *string) (Answer, error) {
	return c.change(ctx, &command.Command{Op: command.DeleteValue, Key: key}, expected)
}

// Extend gives a key a new time to live, from now on. The rest is as with Delete.
func (c *Client) Extend(ctx context.Context, key string, ttl time.Duration, expected *string) (Answer, error) {
	if err := checkTTL(ttl); err != nil {
		return Answer{}, err
	}
	return c.change(ctx, &command.Command{Op: command.ExtendValue, Key: key, Delay: millis(ttl)}, expected)
}

func (c *Client) change(ctx context.Context, cmd *command.Command, expected *string) (Answer, error) {
	err, unmet := checkName("key", cmd.Key, MaxKey), ErrAbsent
	if expected != nil {
		err, unmet = cmp.Or(err, checkText("value", *expected, MaxValue)), ErrDiffers
		cmd.Payload, cmd.Flags = []byte(*expected), command.IfEqual
	}
	if err != nil {
		return Answer{}, err
	}
	return c.propose(ctx, cmd, unmet)
}

// Clear deletes the values whose keys begin with prefix, and no lock. It takes a commit for each few hundred. It
// returns how many it has deleted, also with an error.
func (c *Client) Clear(ctx context.Context, prefix string) (count uint64, err error) {
	if err := checkText("prefix", prefix, MaxKey); err != nil {
		return 0, err
	}

	for more := true; more && err == nil; {
		var r command.Result
		r, err = c.cfg.Proposer.Propose(ctx, &command.Command{Op: command.ClearValues, Key: prefix, Moves: stepBytes})
		count, more = count+r.Count, r.More
	}
	return count, err
}
