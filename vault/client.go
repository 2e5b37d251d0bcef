package vault

import (
	"bytes"
	"context"
	"fmt"
	"sync/atomic"

	"pogod/internal/command"
	"pogod/storage"
)

// ErrLimit is returned for a change beyond the limits.
var ErrLimit = fmt.Errorf("the space for certificates holds at most %d entries of %d KiB", MaxKeys, MaxValueBytes>>10)

// Proposer sends commands to the state machine. *proposer.Proposer implements it.
type Proposer interface {
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Reader shows this node's state. *raftfsm.FSM implements it.
type Reader interface {
	WaitApplied(ctx context.Context, index uint64) error
	// ViewVault calls f under the state machine's lock.
	ViewVault(f func(tx *storage.Tx) error) error
}

// Secrets are all values, by key. They are shared: do not change them.
type Secrets map[string][]byte

type contents struct {
	revision uint64
	secrets  Secrets
}

// Client is a node's access to the vault. Any goroutine may use it.
type Client struct {
	proposer Proposer
	reader   Reader
	last     atomic.Pointer[contents]
}

// NewClient returns a client.
func NewClient(p Proposer, r Reader) *Client { return &Client{proposer: p, reader: r} }

// Read returns what this node has. It needs no quorum, and may lag.
func (c *Client) Read() (Secrets, error) {
	now, err := c.read()
	return now.secrets, err
}

// Change gives a key the value that decide returns; nil deletes it. The value is stored only if decide has seen the
// latest secrets, so decide may be called again. Its error ends the change.
func (c *Client) Change(ctx context.Context, key string, decide func(Secrets) ([]byte, error)) error {
	for ctx.Err() == nil {
		now, err := c.read()
		if err != nil {
			return err
		}
		value, err := decide(now.secrets)
		if err != nil {
			return err
		}

		r, err := c.proposer.Propose(ctx,
			&command.Command{Op: command.SetSecret, Key: key, Payload: value, Number: now.revision})
		if err != nil {
			return err
		}
		if r.Code != command.Accepted && r.Code != command.Unmet {
			return ErrLimit
		}
		if err := c.reader.WaitApplied(ctx, c.proposer.LastIndex()); err != nil || r.Code == command.Accepted {
			return err
		}
	}
	return ctx.Err()
}

// read copies the secrets only if they have changed.
func (c *Client) read() (now contents, err error) {
	err = c.reader.ViewVault(func(tx *storage.Tx) (err error) {
		if now.revision, err = revision(tx); err != nil {
			return err
		}
		if last := c.last.Load(); last != nil && last.revision == now.revision {
			now = *last
			return nil
		}

		now.secrets = Secrets{}
		return tx.Each(secretsBucket, func(key, value []byte) error {
			now.secrets[string(key)] = bytes.Clone(value)
			return nil
		})
	})
	if err != nil {
		return contents{}, err
	}
	c.last.Store(new(now))
	return now, nil
}
