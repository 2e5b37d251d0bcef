package forming

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/unauthenticated"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

const (
	firstPause = 100 * time.Millisecond // between two rounds; it grows while nothing changes
	lastPause  = time.Second
	askers     = 256 // connections at once
)

// Candidate is a node that finds its cluster by itself. It has either a Key or a Credential.
type Candidate struct {
	Dir        *datadir.Dir
	Name       string
	Address    string // at which the others reach it
	Join       []string
	Expect     int // voters that found a cluster; 0: it only joins
	Key        *Key
	Credential *Credential

	agreed atomic.Pointer[[]identity.Peer] // as in agreementFile
	calls  chan identity.Peer              // of members, until the next round
	called atomic.Bool                     // a member has called, and may still have its data

	lastWorkerCall atomic.Pointer[workerCall]

	// Only the rounds use these.
	began      time.Time
	remembered rememberedDoc
}

// Enter makes an empty node a member, and returns the members that it knows. It tells waits why it has not done so
// yet, whenever that changes. A voter answers the others at ln meanwhile. Enter closes ln.
func (c *Candidate) Enter(ctx context.Context, ln net.Listener, waits func(why string)) ([]identity.Peer, error) {
	var serving sync.WaitGroup
	defer serving.Wait()
	defer func() { _ = ln.Close() }()
	if err := c.begin(); err != nil {
		return nil, err
	}
	serving.Go(func() { c.accept(ln, &serving) }) // ended by closing ln

	for pause, last := firstPause, ""; ; pause = min(pause*3/2, lastPause) {
		members, err := c.round(ctx, ln)
		if err == nil {
			return members, c.dropFiles()
		}
		if _, final := errors.AsType[finalError](err); final || identity.Exists(c.Dir) {
			return nil, err
		}

		if why := strings.ReplaceAll(err.Error(), "\n", "; "); why != last && ctx.Err() == nil {
			pause, last = firstPause, why
			waits(why)
		}
		if !wake.Wait(ctx, time.After(pause)) {
			return nil, ctx.Err()
		}
	}
}

// begin reads what an earlier start has left. The node takes a new id unless it has agreed to found under this one,
// because its directory may be a copy, as on machines from one image.
func (c *Candidate) begin() error {
	c.began, c.calls = time.Now(), make(chan identity.Peer, maxRemembered)
	if err := errors.Join(c.loadAgreement(), readDoc(c.Dir.File(rememberedFile), &c.remembered)); err != nil {
		return err
	}
	c.called.Store(len(c.remembered.Callers) > 0)
	if slices.Contains(idsOf(*c.agreed.Load()), c.Dir.NodeID()) {
		return nil
	}
	return c.Dir.Renew()
}

// dropFiles removes what only an empty node needs.
func (c *Candidate) dropFiles() error {
	return errors.Join(os.RemoveAll(c.Dir.File(agreementFile)), os.RemoveAll(c.Dir.File(rememberedFile)))
}

// finalError is one after which there is no further round.
type finalError struct{ error }

func (e finalError) Unwrap() error { return e.error }

// round asks all nodes once, and joins or founds if it can. Otherwise it says why not.
func (c *Candidate) round(ctx context.Context, ln net.Listener) ([]identity.Peer, error) {
	others, missing := c.askAll(ctx)
	if slices.ContainsFunc(others, Answer.isMember) {
		return c.join(ctx, others)
	}
	callers, err := c.askCallers(ctx, others)
	if err != nil {
		return nil, err
	}
	if len(callers) > 0 {
		return c.join(ctx, callers)
	}

	if c.Key == nil || c.Expect == 0 {
		return nil, errors.Join(errors.New("no member of a cluster admits this node at [cluster] join"), missing)
	}
	if missing != nil {
		return nil, fmt.Errorf("to found a cluster, all nodes of [cluster] join must answer: %w", missing)
	}

	list, err := c.agree(others)
	if err != nil {
		return nil, err
	}
	_ = ln.Close() // from here on it must not say that it is empty
	if _, err := identity.Found(c.Dir, idsOf(list)); err != nil {
		return nil, finalError{err}
	}
	return list, nil
}

// join joins at one of the members among others.
func (c *Candidate) join(ctx context.Context, others []Answer) ([]identity.Peer, error) {
	if err := c.rememberRivals(others); err != nil {
		return nil, err
	}

	var willing []Answer
	var obstacle error
	for _, a := range others {
		switch {
		case !a.isMember():
		case a.Removed: // its directory is a copy; or it was admitted, never heard so, and was given up
			return nil, errors.Join(errors.New("its id is or was a member's, so it takes a new one"), c.Dir.Renew())
		case a.Obstacle != "":
			obstacle = fmt.Errorf("node %s cannot admit this node: %s", a.Name, a.Obstacle)
		case len(willing) > 0 && willing[0].Cluster != a.Cluster:
			return nil, fmt.Errorf("nodes %s and %s are in different clusters: stop one of them, or correct "+
				"[cluster] join", willing[0].Name, a.Name)
		default:
			willing = append(willing, a)
		}
	}
	if len(willing) == 0 {
		return nil, obstacle
	}

	at := willing[rand.N(len(willing))].at // one that cannot reach its leader is not asked for ever
	a, err := c.ask(ctx, at, true)
	if err != nil || a.Token == "" {
		return nil, errors.Join(fmt.Errorf("the node at %s gave no token", at), err)
	}
	_, members, err := identity.Join(ctx, c.Dir, at, a.Token, c.Address)
	return members, err
}

// Outside is for a member that hears of no leader. It reports whether a voter leads, and does not count it as a member.
func (c *Candidate) Outside(ctx context.Context) bool {
	others, _ := c.askAll(ctx)
	return slices.ContainsFunc(others, func(a Answer) bool { return a.Outside })
}

func (c *Candidate) self() identity.Peer {
	return identity.Peer{ID: c.Dir.NodeID(), Name: c.Name, Address: c.Address}
}

// accept answers other nodes until ln is closed.
func (c *Candidate) accept(ln net.Listener, serving *sync.WaitGroup) {
	open, closed := context.WithCancel(context.Background())
	defer closed()
	crowd := unauthenticated.NewCrowd(askers)
	for {
		conn, err := ln.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(firstPause) // out of descriptors: others may be closed meanwhile
			continue
		}

		guest := crowd.Enter(conn)
		serving.Go(func() { // ended by askFor, or with ln
			defer guest.Leave()
			defer func() { _ = conn.Close() }()
			defer context.AfterFunc(open, func() { _ = conn.Close() })()
			if c.Key != nil {
				_ = c.Key.Serve(tls.Server(conn, c.Key.ServerTLS()), c.answer) // the other side reports its errors
			}
		})
	}
}

func (c *Candidate) answer(q Question) Answer {
	c.noteCall(q)
	a := Answer{Peer: c.self(), Expect: c.Expect}
	if len(c.calls) == 0 && !c.called.Load() && c.checkWorkerCall() == nil { // it may have agreed before the call
		a.Agreed = *c.agreed.Load()
	}
	return a
}
