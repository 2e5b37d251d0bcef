package harness

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
)

// KeyCaller makes one KeyCall at a time on a node's link, as PHP does. It connects again when it has to.
type KeyCaller struct {
	Socket string
	Losses int // how often its connection has ended; a node ends it only together with its own process

	conn *link.Client
}

// keyEpoch is the zero of the times of all KeyCalls.
var keyEpoch = time.Now()

// codeNoNode is what PHP gets when nothing was sent.
const codeNoNode command.Code = 2

// Make makes the call, fills in its answer, and returns it.
func (k *KeyCaller) Make(c *KeyCall) *KeyCall {
	c.Began = time.Since(keyEpoch)
	code, body, err := k.exchange(c.request())
	c.Ended = time.Since(keyEpoch)

	switch {
	case errors.Is(err, link.ErrNotSent):
		c.Code, c.Message = codeNoNode, err.Error()
		return c
	case err != nil:
		c.Code, c.Message = command.Failure, err.Error()
	default:
		c.Code = command.Code(code)
		c.parse(body)
	}
	c.Doubts = c.doubts()
	return c
}

func (k *KeyCaller) exchange(request link.Builder) (code int32, body []byte, err error) {
	if k.conn == nil {
		if k.conn, err = link.Dial(context.Background(), k.Socket, link.RolePHP, ""); err != nil {
			return 0, nil, errors.Join(link.ErrNotSent, err)
		}
	}

	defer time.AfterFunc(DrainWithin, k.conn.Close).Stop()
	if code, body, err = k.conn.Call(request); err != nil {
		k.Close()
		k.Losses++
	}
	return code, body, err
}

// Close ends the connection, if there is one.
func (k *KeyCaller) Close() {
	if k.conn != nil {
		k.conn.Close()
		k.conn = nil
	}
}

func (c *KeyCall) request() link.Builder {
	on := func(op link.Op) link.Builder { return link.Request(nil, op).String(c.Key) }
	switch c.Verb {
	case Acquire:
		return on(link.LockAcquire).String(c.Owner).Int(c.TTL).Int(c.Wait.Milliseconds()).Int(0)
	case Refresh:
		return on(link.LockRefresh).String(c.Owner).Int(c.TTL)
	case Release:
		return on(link.LockRelease).String(c.Owner)
	case ReadHolder:
		return on(link.LockGet)
	case Increment:
		return on(link.KVIncrement).Int(c.By).Int(c.TTL)
	default:
		return on(link.KVGet)
	}
}

// parse reads an answer. What it cannot read gets the code 0, which no such call may have.
func (c *KeyCall) parse(body []byte) {
	type lock struct {
		Owner     string
		Fence     uint64
		ExpiresIn float64 `json:"expires_in"`
	}
	var doc struct {
		lock
		Lock         *lock
		Message      string
		Clock, Count int64
		Value        int64 `json:",string"`
	}
	doc.Lock = &doc.lock // a read has the same keys, one level down
	if err := json.Unmarshal(body, &doc); err != nil {
		c.Code, c.Message = 0, err.Error()+": "+string(body)
		return
	}

	c.Message, c.Clock, c.Count = doc.Message, doc.Clock, doc.Count+doc.Value
	c.Fence, c.Holder, c.Expires = doc.Fence, doc.Owner, expiry(doc.Clock, int64(math.Round(doc.ExpiresIn*1000)))
}

// sessionTTL is how long a session lasts after the leader has last heard of it.
const sessionTTL = 6 * time.Second

// doubts returns how many commands of a call that was sent have an unknown outcome.
func (c *KeyCall) doubts() (n int) {
	if c.Verb == ReadHolder || c.Verb == ReadCount {
		return 0
	}

	// Within its wait, an acquire tries again after an unknown outcome, and its answer is only that of the last try.
	// A try that was applied has such an outcome after PushTimeout, or sooner if its session ends.
	n = int(min(c.Ended-c.Began, c.Wait) / sessionTTL)

	notApplied := c.Code == command.ShuttingDown || strings.Contains(c.Message, command.ErrNotAccepted.Error())
	if !c.Decided() && (c.Wait > 0 || !notApplied) {
		n++
	}
	return n
}

// Decide makes a call that may be repeated until the state machine has answered it.
func (n *Node) Decide(c KeyCall) *KeyCall {
	n.T.Helper()
	k := &KeyCaller{Socket: n.Socket()}
	defer k.Close()
	Until(n.T, func() bool { return k.Make(&c).Decided() }, c.String)
	return &c
}
