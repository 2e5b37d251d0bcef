package functions

import (
	"cmp"
	"time"

	"pogod/internal/link"
	"pogod/kv"
)

// millis converts a time without overflow. One that is out of bounds stays so, for KV to refuse.
func millis(n int64) time.Duration {
	return time.Duration(min(max(n, -1), kv.MaxTTL.Milliseconds()+1)) * time.Millisecond
}

// answerKV answers a call that has ended with err. doc is its JSON for the codes 1 and 7.
func (s *Server) answerKV(c *link.Conn, doc any, err error) error {
	if !kv.Decided(err) {
		doc = kv.RefusalOf(err)
	}
	return s.answerOr(c, int32(kv.Code(err)), doc, refusal{})
}

// changeLock answers release, force release and refresh.
func (s *Server) changeLock(c *link.Conn, op link.Op, f *link.Fields) (err error) {
	name, owner, ttl := f.String(), "", time.Duration(0)
	if op != link.LockForceRelease {
		owner = f.String()
	}
	if op == link.LockRefresh {
		ttl = millis(f.Int())
	}
	if err := f.Done(); err != nil {
		return err
	}

	var a kv.Answer
	switch op {
	case link.LockRelease:
		a, err = s.KV.Release(s.ctx, name, owner, s.runners.Handling(c))
	case link.LockRefresh:
		a, err = s.KV.Refresh(s.ctx, name, owner, ttl)
	default:
		a, err = s.KV.ForceRelease(s.ctx, name, 0)
	}
	return s.answerKV(c, a.Fenced(err), err)
}

func (s *Server) getLock(c *link.Conn, f *link.Fields) error {
	name := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	lock, err := s.KV.Holder(s.ctx, name)
	return s.answerKV(c, lock.Held(err), err)
}

func (s *Server) lookAtLock(c *link.Conn, f *link.Fields) error {
	name, marks := f.String(), f.String()
	if err := f.Done(); err != nil {
		return err
	}
	sight, err := s.KV.Look(s.ctx, name, marks)
	return s.answerKV(c, kv.Looked{Outcome: kv.OutcomeOf(err), Sight: sight}, err)
}

func (s *Server) getValue(c *link.Conn, f *link.Fields) error {
	key := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	value, err := s.KV.Get(s.ctx, key)
	return s.answerKV(c, value.Got(err), err)
}

// putValue answers set and add.
func (s *Server) putValue(c *link.Conn, op link.Op, f *link.Fields) error {
	key, value, ttl := f.String(), f.String(), millis(f.Int())
	if err := f.Done(); err != nil {
		return err
	}

	put := s.KV.Set
	if op == link.KVAdd {
		put = s.KV.Add
	}
	a, err := put(s.ctx, key, value, ttl)
	return s.answerKV(c, a.Changed(err), err)
}

func (s *Server) increment(c *link.Conn, f *link.Fields) error {
	key, by, ttl := f.String(), f.Int(), millis(f.Int())
	var limit *int64
	if f.More() {
		limit = new(f.Int())
	}
	if err := f.Done(); err != nil {
		return err
	}

	a, err := s.KV.Increment(s.ctx, key, by, ttl, limit)
	return s.answerKV(c, a.Counted(err), err)
}

// changeValue answers delete and extend.
func (s *Server) changeValue(c *link.Conn, op link.Op, f *link.Fields) (err error) {
	key, ttl := f.String(), time.Duration(0)
	if op == link.KVExtend {
		ttl = millis(f.Int())
	}
	var expected *string
	if f.More() {
		expected = new(f.String())
	}
	if err := f.Done(); err != nil {
		return err
	}

	var a kv.Answer
	if op == link.KVExtend {
		a, err = s.KV.Extend(s.ctx, key, ttl, expected)
	} else {
		a, err = s.KV.Delete(s.ctx, key, expected)
	}
	return s.answerKV(c, a.Changed(err), err)
}

func (s *Server) clearValues(c *link.Conn, f *link.Fields) error {
	prefix := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	count, err := s.KV.Clear(s.ctx, prefix)
	return s.answerKV(c, kv.Cleared{Outcome: kv.OutcomeOf(err), Count: count}, err)
}

func (s *Server) getValues(c *link.Conn, f *link.Fields) error {
	keys, err := textsOf(f.Bytes())
	if err := cmp.Or(err, f.Done()); err != nil {
		return err
	}
	values, err := s.KV.GetMany(s.ctx, keys)
	return s.answerKV(c, kv.GotMany{Outcome: kv.OutcomeOf(err), Values: values}, err)
}

func (s *Server) setValues(c *link.Conn, f *link.Fields) error {
	keys, keysErr := textsOf(f.Bytes())
	values, valuesErr := textsOf(f.Bytes())
	ttl := millis(f.Int())
	if err := cmp.Or(keysErr, valuesErr, f.Done()); err != nil {
		return err
	}
	err := s.KV.SetMany(s.ctx, keys, values, ttl)
	return s.answerKV(c, kv.OutcomeOf(err), err)
}

// textsOf reads a field of fields. One too many is enough to be refused.
func textsOf(field []byte) (texts []string, _ error) {
	f := link.NewFields(field)
	for f.More() {
		if texts = append(texts, f.String()); len(texts) > kv.MaxKeys {
			return texts, nil
		}
	}
	return texts, f.Done()
}
