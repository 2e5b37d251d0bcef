package link

import "bytes"

// Promise is the answer to a call, which another goroutine gives after Serve has returned. So one goroutine answers all
// calls of a batch, and theirs need not wake up. The connection serves nothing more, and does not end, until then.
type Promise struct{ c *Conn }

// Promise is for Serve, in place of an answer. Its Answer must follow within a limited time.
func (c *Conn) Promise() Promise {
	c.promised.Add(1)
	c.promises.Add(1)
	c.owes.Store(true)
	return Promise{c}
}

// Answer sends an answer of at most InlineAnswer bytes. It never waits for the peer, and never fails.
func (p Promise) Answer(code int32, body []byte) error {
	c := p.c
	c.owes.Store(false)
	c.promises.Add(-1)

	if !c.wmu.TryLock() { // the writer of the last answer has not returned yet
		go func(body []byte) { // ended as the one below
			defer c.promised.Done()
			_ = c.Answer(code, body)
		}(bytes.Clone(body))
		return nil
	}

	rest := c.beginAnswer(code, body)
	if len(rest) == 0 {
		p.kept()
		return nil
	}
	go func() { // ended when the peer reads, or by Close
		_ = c.write(bytes.NewReader(rest))
		p.kept()
	}()
	return nil
}

func (p Promise) kept() {
	p.c.wmu.Unlock()
	p.c.promised.Done()
}
