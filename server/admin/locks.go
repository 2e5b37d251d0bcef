package admin

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"time"

	"pogod/kv"
)

// LockPage is the answer of LocksPath.
type LockPage struct {
	Locks  []kv.LockStatus `json:"locks"`  // sorted by name; it may be short, or empty, although there is a cursor
	Cursor string          `json:"cursor"` // for the next page; "": this is the last
	Now    time.Time       `json:"now"`    // cluster time
}

// ForcedRelease is the body of ForceReleasePath.
type ForcedRelease struct {
	Name  string `json:"name"`
	Fence uint64 `json:"fence,omitempty"` // frees only the holder with this number; 0: any
}

// defaultLocks is how many locks a page has without ?limit=.
const defaultLocks = 100

func (s *Server) lockList(c *call) (any, error) {
	var prefix, from string
	limit := uint64(defaultLocks)
	err := cmp.Or(c.readText("prefix", &prefix), c.readLimit(&limit),
		readOnce(c, "cursor", "the cursor of a page", &from, nameOfCursor))
	if err != nil {
		return nil, err
	}

	held, next, now, err := s.service.HeldLocks(c.ctx, prefix, from, int(limit))
	page := LockPage{make([]kv.LockStatus, len(held)), cursors.EncodeToString([]byte(next)), now.UTC()}
	for i := range held {
		page.Locks[i] = held[i].Status()
	}
	return page, undecided(err)
}

// cursors encodes the name at which a page begins, so that it passes unchanged through a terminal and a shell.
var cursors = base64.RawURLEncoding

func nameOfCursor(cursor string) (string, bool) {
	name, err := cursors.DecodeString(cursor)
	return string(name), err == nil
}

func (s *Server) holder(c *call) (any, error) {
	var name string
	if err := c.readText("name", &name); err != nil {
		return nil, err
	}
	l, err := s.service.Store().Holder(c.ctx, name)
	return l.Held(err), undecided(err)
}

func (s *Server) acquire(c *call) (any, error) {
	r := kv.Request{Origin: c.origin()}
	err := c.readMembers(required(textMember("name", &r.Name)), required(textMember("owner", &r.Owner)),
		ttlMember(&r.TTL), secondsMember("wait", "seconds, from 0 to a day", kv.MaxWait, &r.Wait))
	if err != nil {
		return nil, err
	}

	g, err := s.awaitLock(c, r)
	if err == nil && c.hasHungUp() {
		s.service.Store().GiveBack(g)
		err = errHungUp
	}
	c.record("lock", r.Name, "code", kv.Code(err))
	return g.Acquired(err), undecided(err)
}

func (s *Server) release(c *call) (any, error) {
	var name, owner string
	if err := c.readMembers(required(textMember("name", &name)), required(textMember("owner", &owner))); err != nil {
		return nil, err
	}
	a, err := s.service.Store().Release(c.ctx, name, owner, nil)
	return c.fenced(name, a, err)
}

func (s *Server) forceRelease(c *call) (any, error) {
	var r ForcedRelease
	// 0 is what the answers have for a free lock. Sent back, it must not free a later holder's.
	fence := member{name: "fence", form: "a holder's fencing number, which is never 0"}
	fence.read = func(raw json.RawMessage) bool { return json.Unmarshal(raw, &r.Fence) == nil && r.Fence != 0 }
	if err := c.readMembers(required(textMember("name", &r.Name)), fence); err != nil {
		return nil, err
	}
	a, err := s.service.Store().ForceRelease(c.ctx, r.Name, r.Fence)
	return c.fenced(r.Name, a, err)
}

func (s *Server) refresh(c *call) (any, error) {
	var name, owner string
	var ttl time.Duration
	err := c.readMembers(
		required(textMember("name", &name)), required(textMember("owner", &owner)), required(ttlMember(&ttl)))
	if err != nil {
		return nil, err
	}
	a, err := s.service.Store().Refresh(c.ctx, name, owner, ttl)
	return c.fenced(name, a, err)
}

// fenced answers a change of a held lock. The audit line has the code, for the status is 200 also if nothing changed.
func (c *call) fenced(name string, a kv.Answer, err error) (any, error) {
	c.record("lock", name, "fence", a.Fence, "code", kv.Code(err))
	return a.Fenced(err), undecided(err)
}
