package compare

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
)

// How long the leader waits for a member's digest.
const (
	askEvery     = 100 * time.Millisecond
	answerWithin = 2 * time.Second  // since its last answer
	applyWithin  = 10 * time.Second // until it has applied the entry
	hashWithin   = time.Hour
)

// progress is a member's answer to the leader. Nodes send it as JSON, so it only ever gains fields.
type progress struct {
	Version string         `json:"version"`
	Behind  bool           `json:"behind"`  // it has not applied the entry yet
	Hashing bool           `json:"hashing"` // it has, and works on the digest
	Digest  raftfsm.Digest `json:"digest"`  // null without one

	KeptFiles  int                 `json:"kept_files"`
	FileOrigin *raftfsm.FileOrigin `json:"pedigree"` // of its data file
}

// Progress returns how far this node is with hashing its state at an entry, for Peers.Digest on the leader.
func (c *Comparer) Progress(entry uint64) []byte {
	digest, err := c.cfg.State.Digest(entry)
	p := progress{
		Version: c.cfg.Version, Digest: digest,
		Behind: errors.Is(err, raftfsm.ErrNotApplied), Hashing: errors.Is(err, raftfsm.ErrHashing),
	}
	if !p.Behind && !p.Hashing { // the leader uses only the last answer
		p.KeptFiles = len(c.cfg.KeptFiles())
		p.FileOrigin = new(c.cfg.Soundness.FileOrigin())

		// A state that is being replaced must not become the right one: all others would wait for it.
		if c.cfg.Soundness.IsMarked() || p.FileOrigin.ReceivedAt >= entry {
			p.Digest = nil
		}
	}

	body, _ := json.Marshal(p) // it has only plain values
	return body
}

// gather returns what all members have to say about their states at an entry.
func (c *Comparer) gather(ctx context.Context, entry uint64) []memberHash {
	ctx, cancel := context.WithTimeout(ctx, hashWithin)
	defer cancel()

	members := c.cfg.Members()
	all := make([]memberHash, len(members))
	var asking sync.WaitGroup
	for i, m := range members {
		asking.Go(func() { // one for each member; ended by hashWithin
			all[i] = memberHash{m, c.awaitDigest(ctx, m.ID, entry)}
		})
	}
	asking.Wait()
	return all
}

// awaitDigest asks a member until it has its digest, or will have none in time. It gives up when this node no longer
// leads.
func (c *Comparer) awaitDigest(ctx context.Context, node string, entry uint64) progress {
	began := time.Now()
	answered := began
	for c.cfg.Leader.Leading() {
		p, err := c.ask(ctx, node, entry)
		switch {
		case err != nil && time.Since(answered) >= answerWithin, p.Behind && time.Since(began) >= applyWithin:
			return progress{}
		case err != nil:
		case p.Behind || p.Hashing:
			answered = time.Now()
		default:
			return p
		}

		if !wake.Wait(ctx, time.After(askEvery)) {
			break
		}
	}
	return progress{}
}

func (c *Comparer) ask(ctx context.Context, node string, entry uint64) (p progress, err error) {
	var body []byte
	if node == c.cfg.Node {
		body = c.Progress(entry)
	} else {
		ctx, cancel := context.WithTimeout(ctx, answerWithin)
		defer cancel()
		if body, err = c.cfg.Peers.Digest(ctx, node, entry); err != nil {
			return p, err
		}
	}
	err = json.Unmarshal(body, &p)
	return p, err
}
