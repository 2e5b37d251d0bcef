package proposer

import (
	"bytes"
	"errors"

	"pogod/internal/command"
)

// largeCall is the memory of a call that needs a batch of its own. The batch's header is written before the commands,
// so they are not copied, however often they are sent while no leader is known. Only run uses it.
type largeCall struct {
	buf   []byte // command.BatchOverhead bytes for the header, then the commands
	head  []byte // the header, without its checksum
	batch []byte // the end of buf; nil before the first send
}

// sealed returns the batch with that header. It returns nil if the call was sent with another header before, because a
// connection may still be reading those bytes.
func (c *largeCall) sealed(header command.Batch) []byte {
	head := command.BeginBatch(nil, header)
	if c.batch == nil {
		c.head = head
		c.batch = c.buf[command.BatchOverhead-len(head):]
		copy(c.batch, head)
		command.SealBatch(c.batch)
	}
	if !bytes.Equal(head, c.head) {
		return nil
	}
	return c.batch
}

// damage returns an error if the bytes have changed since they were sealed. There is no other copy to send.
func (c *largeCall) damage() error {
	if _, err := command.CheckBatch(c.batch); errors.Is(err, command.ErrDamaged) {
		return err
	}
	return nil
}
