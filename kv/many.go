package kv

import (
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/internal/command"
)

// The client's calls for the values of several keys.

var errTooMany = fmt.Errorf("%w: one call takes at most %d keys, and values of %d MiB", ErrTooLarge, MaxKeys,
	MaxBytes>>20)

// GetMany is Get for several keys at one moment, with nil for a key without a value. It ends before the value that
// would exceed MaxBytes, so the caller asks again for the rest.
func (c *Client) GetMany(ctx context.Context, keys []string) (values []*string, err error) {
	if len(keys) > MaxKeys {
		return nil, errTooMany
	}
	for _, key := range keys {
		if err := checkName("key", key, MaxKey); err != nil {
			return nil, err
		}
	}

	err = c.read(ctx, func(v View) (soonest Life, err error) {
		values, soonest, err = v.values(keys)
		return soonest, err
	})
	return values, err
}

// values also returns the life of the value that expires first.
func (v View) values(keys []string) (values []*string, soonest Life, err error) {
	values, size := make([]*string, 0, len(keys)), 0
	err = v.State.values.getAll(v.Env.Tx, keys, func(r *record) bool {
		if r == nil || !r.alive(v.State.clock(v.Env.Now), v.Env.Live) {
			values = append(values, nil)
			return true
		}

		if size += len(r.value); size > MaxBytes {
			return false
		}
		values = append(values, new(string(r.value)))
		if r.expires != 0 && (soonest.Expires == 0 || r.expires < soonest.Expires) {
			soonest = v.life(r)
		}
		return true
	})
	return values, soonest, err
}

// SetMany is Set for several keys, in their order and in one commit. Only after ErrFull are some set and others not.
func (c *Client) SetMany(ctx context.Context, keys, values []string, ttl time.Duration) (err error) {
	switch {
	case len(keys) > MaxKeys:
		return errTooMany
	case len(keys) != len(values):
		return fmt.Errorf("%w: there must be a value for each key", ErrInvalid)
	case len(keys) == 0:
		return nil
	}

	cmds, size := make([]*command.Command, len(keys)), 0
	for i, key := range keys {
		if cmds[i], err = setValue(key, values[i], ttl); err != nil {
			return err
		}
		if size += len(values[i]); size > MaxBytes {
			return errTooMany
		}
	}
	if err := c.checkSpace(); err != nil {
		return err
	}

	results, err := c.cfg.Proposer.ProposeAll(ctx, cmds, nil)
	if slices.ContainsFunc(results, func(r command.Result) bool { return r.Code != command.Accepted }) {
		return errFull("values")
	}
	return err
}
