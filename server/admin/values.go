package admin

import (
	"context"
	"time"

	"pogod/kv"
)

// The routes for values. No value is ever logged.

func (s *Server) getValue(c *call) (any, error) {
	var key string
	if err := c.readText("key", &key); err != nil {
		return nil, err
	}
	v, err := s.service.Store().Get(c.ctx, key)
	return v.Got(err), undecided(err)
}

// putValue makes the handler for Store.Set or Store.Add.
func (s *Server) putValue(put func(Store, context.Context, string, string, time.Duration) (kv.Answer, error)) handler {
	return func(c *call) (any, error) {
		var key, value string
		var ttl time.Duration
		err := c.readMembers(required(textMember("key", &key)), required(textMember("value", &value)), ttlMember(&ttl))
		if err != nil {
			return nil, err
		}
		a, err := put(s.service.Store(), c.ctx, key, value, ttl)
		return a.Changed(err), c.changedValue(key, err)
	}
}

func (s *Server) increment(c *call) (any, error) {
	var key string
	var ttl time.Duration
	var limit *int64
	by := int64(1)
	err := c.readMembers(required(textMember("key", &key)),
		notNull("by", anInteger, &by), ttlMember(&ttl), nullable("limit", anInteger, &limit))
	if err != nil {
		return nil, err
	}
	a, err := s.service.Store().Increment(c.ctx, key, by, ttl, limit)
	return a.Counted(err), c.changedValue(key, err)
}

func (s *Server) deleteValue(c *call) (any, error) {
	var key string
	var expected *string
	if err := c.readMembers(required(textMember("key", &key)), nullable("expected", aString, &expected)); err != nil {
		return nil, err
	}
	a, err := s.service.Store().Delete(c.ctx, key, expected)
	return a.Changed(err), c.changedValue(key, err)
}

func (s *Server) extendValue(c *call) (any, error) {
	var key string
	var ttl time.Duration
	var expected *string
	err := c.readMembers(
		required(textMember("key", &key)), required(ttlMember(&ttl)), nullable("expected", aString, &expected))
	if err != nil {
		return nil, err
	}
	a, err := s.service.Store().Extend(c.ctx, key, ttl, expected)
	return a.Changed(err), c.changedValue(key, err)
}

// changedValue is undecided, and completes the audit line.
func (c *call) changedValue(key string, err error) error {
	c.record("key", key, "code", kv.Code(err))
	return undecided(err)
}

func (s *Server) clearValues(c *call) (any, error) {
	var prefix string
	if err := c.readMembers(textMember("prefix", &prefix)); err != nil {
		return nil, err
	}

	count, err := s.service.Store().Clear(c.ctx, prefix)
	c.record("prefix", prefix, "count", count)
	if err != nil {
		p := storeProblem(err)
		p.partial, p.more["count"] = count > 0, count
		return nil, p
	}
	return kv.Cleared{Outcome: kv.OutcomeOf(nil), Count: count}, nil
}
