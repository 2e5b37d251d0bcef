package https

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/server/config"
	"pogod/vault"
)

const (
	turnFor       = 2 * time.Minute
	requestWithin = 90 * time.Second
	endWithin     = 2 * time.Second     // to give the turn back in a shutdown
	unstoredPause = 10 * time.Second    // after the vault has refused to begin a request
	forgetAfter   = 30 * 24 * time.Hour // a record with neither a valid certificate nor an order
	maxFailure    = 1000                // bytes of an error that are kept
)

var (
	errNotDue   = errors.New("nothing is due")
	errTurnLost = errors.New("another node has taken over")
)

// acmeRequest is one turn at the authority, for one domain. It orders a certificate, revokes some, or asks when to
// renew.
type acmeRequest struct {
	*Config
	settings        *config.HTTPS
	id, domain, key string
	reloaded        int64                                // as in Keeper
	after           func(time.Duration) <-chan time.Time // time.After
	backoff         *backoff                             // the Keeper's

	found     record // as it was when the turn was taken
	authority *authority
}

// task is the work of a request. It asks the authority within ctx, and stores the outcome within life.
type task func(life, ctx context.Context) error

func (k *Keeper) newRequest(settings *config.HTTPS, domain string) *acmeRequest {
	return &acmeRequest{
		Config: &k.cfg, settings: settings, id: rand.Text(), domain: domain,
		key: domainKey(domain, settings.Directory), reloaded: k.reloaded.Load(), after: time.After,
		backoff: &k.backoff,
	}
}

// runDue runs the requests that are due. It returns why one could not be stored.
func (k *Keeper) runDue(life context.Context) (failed error) {
	settings := k.cfg.Settings()
	for _, domain := range settings.Domains {
		if !k.cfg.Fresh() || k.cfg.Settings() != settings {
			break
		}
		err := k.newRequest(settings, domain).run(life)
		if err != nil && !errors.Is(err, errNotDue) {
			failed = err
		}
	}
	return failed
}

// run does what is due, and stores the outcome. A failure at the authority is such an outcome, and no error.
func (e *acmeRequest) run(life context.Context) error {
	ctx, cancel := context.WithTimeout(life, requestWithin)
	defer cancel()
	do, err := e.takeTurn(ctx)
	if err != nil {
		return err
	}
	defer e.endTurn(life)

	if err := e.forgetOld(ctx); err != nil {
		return err
	}
	e.authority = newAuthority(e.settings)
	defer e.authority.close()
	return do(life, ctx)
}

// due returns the most urgent task, or nil.
func (e *acmeRequest) due(s vault.Secrets, now int64) task {
	switch r := &e.found; {
	case r.revocationDue(now):
		return e.revokeLeaked
	case r.due(now):
		return (&ordering{acmeRequest: e, order: r.order}).run
	case r.adviceDue(now) && !e.anyOrderDue(s, now):
		return e.askAdvice
	}
	return nil
}

// anyOrderDue reports whether some domain waits for an order. A slow request for advice must not hold that up.
func (e *acmeRequest) anyOrderDue(s vault.Secrets, now int64) bool {
	return slices.ContainsFunc(e.settings.Domains, func(domain string) bool {
		r := recordOf(s, domainKey(domain, e.settings.Directory))
		r.hurry(e.reloaded, now)
		return r.due(now)
	})
}

// takeTurn fails with errNotDue unless a task is due and no other request runs.
func (e *acmeRequest) takeTurn(ctx context.Context) (do task, err error) {
	take := func(s vault.Secrets) ([]byte, error) {
		now, last := e.Now(), turnOf(s)
		e.found = recordOf(s, e.key)
		e.found.hurry(e.reloaded, now)
		do = e.due(s, now)
		if do == nil || (last.order != e.id && pending(last.until, now, turnFor)) {
			return nil, errNotDue
		}

		mine := turn{order: e.id, until: now + turnFor.Milliseconds()}
		return mine.fields().Append(nil), nil
	}

	err = e.Vault.Change(ctx, turnKey, take)
	if errors.Is(err, command.ErrOutcomeUnknown) { // a turn that nobody uses would hold up all nodes
		err = e.insist(ctx, turnKey, take)
	}
	return do, err
}

// insist changes a key, and waits out an election or a lost quorum. So the change may be made twice.
func (e *acmeRequest) insist(ctx context.Context, key string, decide func(vault.Secrets) ([]byte, error)) error {
	for {
		err := e.Vault.Change(ctx, key, decide)
		passing := errors.Is(err, command.ErrOutcomeUnknown) || errors.Is(err, command.ErrNotAccepted)
		if !passing || !wake.Wait(ctx, e.after(firstPoll)) {
			return err
		}
	}
}

// endTurn waits as long as the turn lasts, but holds up a shutdown only for endWithin.
func (e *acmeRequest) endTurn(life context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(life), turnFor)
	defer cancel()
	defer context.AfterFunc(life, func() { time.AfterFunc(endWithin, cancel) })()

	_ = e.set(ctx, turnKey, nil) // otherwise it runs out
}

// change changes a key, unless the turn is lost.
func (e *acmeRequest) change(ctx context.Context, key string, value func(vault.Secrets) []byte) error {
	return e.insist(ctx, key, func(s vault.Secrets) ([]byte, error) {
		if turnOf(s).order != e.id {
			return nil, errTurnLost
		}
		return value(s), nil
	})
}

func (e *acmeRequest) set(ctx context.Context, key string, value []byte) error {
	return e.change(ctx, key, func(vault.Secrets) []byte { return value })
}

// edit changes the domain's record. f may be called again, with a newer one.
func (e *acmeRequest) edit(ctx context.Context, f func(r *record)) error {
	return e.change(ctx, e.key, func(s vault.Secrets) []byte {
		r := recordOf(s, e.key)
		f(&r)
		return r.encode()
	})
}

// forgetOld deletes the records of domains that no node has any more.
func (e *acmeRequest) forgetOld(ctx context.Context) error {
	s, err := e.Vault.Read()
	for key := range s {
		if !strings.HasPrefix(key, domainPrefix) || key == e.key {
			continue
		}
		if r := recordOf(s, key); err == nil && e.Now()-max(r.until, r.next) > forgetAfter.Milliseconds() {
			err = e.set(ctx, key, nil)
		}
	}
	return err
}

// failureText is an error as one line of limited length.
func failureText(err error) string {
	text := strings.Join(strings.Fields(err.Error()), " ")
	return strings.ToValidUTF8(text[:min(len(text), maxFailure)], "")
}
