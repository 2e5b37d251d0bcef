// Package https gets, renews, replaces and revokes the certificates of [web] domains, and serves the plain port.
//
// acmez speaks to the authority. This package decides when, and takes an order through its steps, so that any node can
// go on where another has stopped. All that nodes share is in the vault:
//
//	turn                       which request runs, and until when
//	domain/NAME DIRECTORY      a domain's record with one authority: its certificate, order, pauses and former keys
//	acme/...                   accounts
//	rollover DIRECTORY         the key that an account is to get
//
// Any node with domains may take the turn for a request. It stores the pause of a failed order before it asks the
// authority, so its death counts as a failure. A node that has lost the turn can store nothing more but a newer
// certificate.
//
// Each order has a new key, which is stored before the authority sees it. So the record knows every key that may have a
// certificate, fetched or not. A request for a replacement is one change of the record: it takes the key from the
// order, and raises a number. A request that has found another number can no longer store an order or a certificate.
//
// Each node copies the certificates into files, from which its front serves. That needs no quorum.
package https

import (
	"context"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/server/config"
	"pogod/vault"
)

// lookEvery is how often a node looks for new certificates, and for those that are due.
const lookEvery = time.Second

// Config configures a Keeper.
type Config struct {
	Settings func() *config.HTTPS // those in effect
	Vault    *vault.Client
	Dir      string       // for the front's files
	Plain    net.Listener // of TCP

	Now     func() int64                    // cluster time, in unix milliseconds
	Fresh   func() bool                     // whether the node follows a leader closely
	CatchUp func(ctx context.Context) error // waits until the node has all that is committed
	Log     *slog.Logger
}

// Keeper keeps a node's domains supplied with certificates.
type Keeper struct {
	cfg      Config
	current  atomic.Bool
	reloaded atomic.Int64      // the cluster time of the last reload
	copied   map[string]copied // by domain; only copyAll uses it
	statuses atomic.Pointer[[]Status]
	unstored atomic.Pointer[error] // why the last request could not be stored
	catching chan struct{}         // a place for each request that waits for CatchUp; further ones wait for a place

	backoff backoff
}

// New returns a keeper, and writes the files of the certificates that the node has. Call Run next.
func New(cfg Config) *Keeper {
	k := &Keeper{cfg: cfg, catching: make(chan struct{}, maxCatching)}
	k.unstored.Store(new(error))
	k.copyAll()
	return k
}

// CaughtUp reports whether the files have been brought up to the cluster's state since the start.
func (k *Keeper) CaughtUp() bool { return k.current.Load() }

// Reloaded has failed orders repeated once, without their long pause.
func (k *Keeper) Reloaded() { k.reloaded.Store(k.cfg.Now()) }

// Run works until life ends, and then closes the plain port.
func (k *Keeper) Run(life context.Context) {
	var all sync.WaitGroup // all are ended by life
	defer all.Wait()
	all.Go(func() { k.servePlain(life) })
	all.Go(func() {
		for pause := lookEvery; wake.Wait(life, time.After(pause)); {
			err := k.runDue(life)
			k.unstored.Store(&err)
			if pause = lookEvery; err != nil {
				pause = unstoredPause
			}
		}
	})

	for ticks := time.Tick(lookEvery); wake.Wait(life, ticks); {
		k.copyAll()
	}
}
