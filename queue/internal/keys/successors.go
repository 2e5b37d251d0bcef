package keys

import (
	"cmp"
	"encoding/binary"
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/entry"
	"pogod/storage"
)

// A successor has taken the unique key of a job that it could not replace, and waits for the end of that job. The link
// between them is stored apart, so that neither job is rewritten for it. It stays after that end, until a Tick has let
// the successor go.

// The first byte of a key in successors.
const (
	linkWaits byte = iota
	linkIsFree
)

type link struct {
	successor command.JobID
	until     int64 // of the predecessor's claim
	wantsKey  bool  // the predecessor has not given up its key
}

// fields has the tags of a stored link. Append-only.
func (l *link) fields() tagged.Fields {
	return tagged.Fields{1: &l.successor.Millis, 2: &l.successor.Seq, 3: &l.until, 4: &l.wantsKey}
}

func linkKey(stage byte, predecessor command.JobID) []byte {
	return binary.BigEndian.AppendUint64([]byte{stage}, predecessor.Seq)
}

// Stored points to what the queue's record has of the keys.
func (s *Set) Stored() (waitingLinks, freeLinks *uint64) { return &s.waitingLinks, &s.freeLinks }

// linkOf returns the link of a job that has not ended, or nil.
func (s *Set) linkOf(tx *storage.Tx, predecessor command.JobID) (*link, error) {
	if s.waitingLinks == 0 {
		return nil, nil
	}
	v, err := s.buckets.Get(tx, successors, linkKey(linkWaits, predecessor))
	if v == nil {
		return nil, err
	}
	l := &link{}
	return l, l.fields().Decode(v)
}

func (s *Set) putLink(tx *storage.Tx, stage byte, predecessor command.JobID, l *link) error {
	tx.Scattered(1)
	return s.buckets.Put(tx, successors, linkKey(stage, predecessor), l.fields().Append(nil))
}

func (s *Set) unlink(tx *storage.Tx, predecessor command.JobID) error {
	s.waitingLinks--
	return s.buckets.Delete(tx, successors, linkKey(linkWaits, predecessor))
}

// Succeed lets a new job wait for the holder of its key.
func (s *Set) Succeed(tx *storage.Tx, holder Claim, successor command.JobID) error {
	s.waitingLinks++
	return s.putLink(tx, linkWaits, holder.Job, &link{successor, holder.until, true})
}

// HasSuccessor reports whether a job has one, and has not ended.
func (s *Set) HasSuccessor(tx *storage.Tx, job command.JobID) (bool, error) {
	l, err := s.linkOf(tx, job)
	return l != nil, err
}

// End is Free for a job that will not run again. It leaves its successor to TakeFree.
func (s *Set) End(env entry.Env, job command.JobID, o *command.Options) error {
	if o.UniqueKey == "" {
		return nil
	}
	l, err := s.linkOf(env.Tx, job)
	if l != nil {
		s.freeLinks++
		err = errors.Join(err, s.unlink(env.Tx, job), s.putLink(env.Tx, linkIsFree, job, &link{successor: l.successor}))
	}
	return errors.Join(err, s.release(env, job, o.UniqueKey))
}

// renounce sees to it that a job does not get its key back.
func (s *Set) renounce(tx *storage.Tx, job command.JobID) error {
	l, err := s.linkOf(tx, job)
	if l == nil || err != nil {
		return err
	}
	l.wantsKey = false
	return s.putLink(tx, linkWaits, job, l)
}

// Withdraw is for a successor that will never run. If it still has the key, its predecessor gets that back.
func (s *Set) Withdraw(tx *storage.Tx, predecessor command.JobID, o *command.Options) error {
	l, err := s.linkOf(tx, predecessor)
	if l == nil || err != nil {
		return err
	}

	holder, err := s.read(tx, uniqueKeys, o.UniqueKey)
	if l.wantsKey && holder.Job == l.successor {
		err = s.buckets.Put(tx, uniqueKeys, []byte(o.UniqueKey), Claim{Job: predecessor, until: l.until}.encode())
	}
	return errors.Join(err, s.unlink(tx, predecessor))
}

// HasFree reports whether TakeFree has a job.
func (s *Set) HasFree() bool { return s.freeLinks > 0 }

// TakeFree returns a successor whose predecessor has ended. It may have been deleted since.
func (s *Set) TakeFree(tx *storage.Tx) (command.JobID, error) {
	var l link
	key, err := s.buckets.First(tx, successors, nil, []byte{linkIsFree})
	if key == nil {
		return l.successor, cmp.Or(err, s.buckets.Lacks("a successor that may go"))
	}

	s.freeLinks--
	v, err := s.buckets.Get(tx, successors, key)
	err = errors.Join(err, l.fields().Decode(v), s.buckets.Delete(tx, successors, key))
	return l.successor, err
}
