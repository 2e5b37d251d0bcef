package kv

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"time"

	"pogod/internal/command"
)

// The locks that pushes take with their jobs.

// LastRestoreKey names the value that has the time of the last restore or recovery, in unix milliseconds. Jobs from
// before it may be lost, so the PHP packages do not let the locks of such jobs drop later ones.
const LastRestoreKey = "pogod:restored"

// CheckForPush reports whether a Push can take its lock. If another Push has taken it, holder is the job of that.
func (s *State) CheckForPush(env *Env, c *command.Command) (isFree bool, holder command.JobID, err error) {
	if !env.Live(env.Session) { // as for a Lock
		return false, holder, nil
	}
	r, err := s.lockOfPush(env, c)
	if err != nil {
		return false, holder, err
	}

	old, err := s.find(env, &s.locks, r.key)
	if old != nil {
		s.totals.Contended, s.dirty = s.totals.Contended+1, true
		return false, old.job, err
	}
	return s.hasRoom(&s.locks, nil, r), holder, err
}

// TakeForPush takes the lock that CheckForPush has found free.
func (s *State) TakeForPush(env *Env, c *command.Command, job command.JobID) error {
	r, err := s.lockOfPush(env, c)
	if err == nil {
		r.job = job
		_, err = s.take(env, r)
	}
	return err
}

func (s *State) lockOfPush(env *Env, c *command.Command) (*record, error) {
	l, err := command.DecodeJobLock(c.Lock)
	return s.newLock(env, &command.Command{Key: l.Name, Payload: []byte(l.Owner), Delay: l.TTL, Origin: c.Origin}), err
}

// Sight is what a dispatch must know of its job's lock.
type Sight struct {
	Owner      string `json:"owner"`       // "": it seems to be free
	IsMarked   bool   `json:"marked"`      // the lock whose name is the marks and the owner is held too
	RestoredAt int64  `json:"restored_at"` // the last restore, in unix milliseconds; 0: none, or there is no owner
	WithPush   bool   `json:"with_push"`   // the feature level lets a push take a lock
}

// Look comes before a push with a lock, which decides. So it may miss a holder, and then asks no other node. But it
// names no holder that has released the lock, through whichever node.
func (c *Client) Look(ctx context.Context, name, marks string) (sight Sight, err error) {
	if err := cmp.Or(checkName("name", name, MaxKey), checkText("prefix of marks", marks, MaxKey)); err != nil {
		return sight, err
	}

	var life Life
	look := func(v View) (err error) {
		sight, life, err = v.sight(name, marks)
		return err
	}
	isEnough := func(age time.Duration) bool { return life.outlives(age) }

	isOwed := c.owed.has(name) // its holder may be a try that this node is about to give back
	age, isKnown := time.Duration(0), false
	if c.cfg.Alone {
		age, isKnown = c.age()
	}
	if err := c.view(ctx, look); err != nil || sight.Owner == "" || isOwed {
		return Sight{WithPush: sight.WithPush}, err
	}
	if !isKnown || !isEnough(age) {
		err = c.readFresh(ctx, look, isEnough)
	}
	if sight.Owner != "" {
		c.countContended()
	}
	return sight, err
}

func (v View) sight(name, marks string) (Sight, Life, error) {
	sight := Sight{WithPush: v.Features.PushesTakeLocks()}
	r, err := v.live(&v.State.locks, name)
	if r == nil {
		return sight, Life{}, err
	}

	sight.Owner = string(r.value)
	mark, err := v.live(&v.State.locks, marks+sight.Owner)
	sight.IsMarked = marks != "" && mark != nil

	restore, restoreErr := v.live(&v.State.values, LastRestoreKey)
	if restore != nil {
		sight.RestoredAt, _ = strconv.ParseInt(string(restore.value), 10, 64) // an application may have changed it
	}
	return sight, v.life(r), errors.Join(err, restoreErr)
}
