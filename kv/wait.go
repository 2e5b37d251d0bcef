package kv

import (
	"context"
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/internal/wake"
)

// await tries until it has the lock, or the wait is over. Between two tries it sleeps until the lock is freed or
// expires. The last try is made when the wait ends, so ErrHeld is always the state machine's word.
func (c *Client) await(ctx context.Context, r *Request) (Grant, error) {
	w, err := c.lines.join(r.Name)
	if err != nil {
		return Grant{}, err
	}
	defer c.lines.leave(w)
	end := c.cfg.Clock.Mono() + r.Wait

	for mayHaveIt := numbered.From(ctx).IsRepeat(); ; mayHaveIt = false {
		left := end - c.cfg.Clock.Mono()
		if left <= 0 {
			return c.try(ctx, r, 0)
		}

		pause := c.lines.pause(w, c.cfg.Proposer.Session())
		if pause == 0 || mayHaveIt {
			g, err := c.try(ctx, r, command.Waits)
			switch {
			case errors.Is(err, ErrHeld) && g.Expires != 0:
				pause = g.ExpiresIn()
			case errors.Is(err, ErrHeld):
				pause = MaxWait
			case errors.Is(err, command.ErrNotTaken), errors.Is(err, command.ErrOutcomeUnknown):
				if c.cfg.Clock.Mono() >= end {
					return g, err
				}
				pause = retryEvery // there may be a leader again before the wait is over
			default:
				return g, err
			}
		}

		timer := c.cfg.Clock.AfterFunc(min(pause, end-c.cfg.Clock.Mono()), func() { wake.Signal(w.woken) })
		woken := wake.Wait(ctx, w.woken)
		if timer.Stop(); !woken {
			return Grant{}, ctx.Err()
		}
	}
}

// turnLasts is how long a free lock is left to each node that has waited longer.
const turnLasts = 50 * time.Millisecond
