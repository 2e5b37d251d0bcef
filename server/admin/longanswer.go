package admin

import (
	"bytes"

	"pogod/internal/memory"
)

// longAnswer is an answer that holds a part of the node's budget until it is sent. fasthttp sends an answer after its
// handler has returned, and tells only a stream when that is over.
type longAnswer struct {
	*memory.Transfer
	claim memory.Claim
}

// Close implements io.Closer.
func (a *longAnswer) Close() error {
	a.End()
	a.claim.Free()
	return nil
}

// freeMemory frees what the request's body holds. What its answer holds is freed once that is sent.
func (c *incoming) freeMemory() {
	c.forBody.Free()
	if !c.forAnswer.IsHeld() {
		return
	}

	body := c.HTTP.Response.Body()
	if len(body) <= memory.Small {
		c.forAnswer.Free()
		return
	}
	transfer := c.forAnswer.Transfer(bytes.NewReader(body), c.HTTP.Conn())
	c.HTTP.Response.SetBodyStream(&longAnswer{transfer, c.forAnswer}, len(body))
}
