package https

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"time"

	"pogod/internal/wake"
	"pogod/server/config"
	"pogod/vault"
)

const (
	turnFor       = 2 * time.Minute
	orderWithin   = 90 * time.Second
	endWithin     = 2 * time.Second     // to give the turn back, also in a shutdown
	unstoredPause = 10 * time.Second    // after the vault has refused to begin an order
	forgetAfter   = 30 * 24 * time.Hour // a record with neither a valid certificate nor an order
	maxFailure    = 1000                // bytes of an error that are kept
)

var (
	errNotDue   = errors.New("no order is due")
	errTurnLost = errors.New("another node has taken over the order")
)

// order is one attempt to get a domain's certificate.
type order struct {
	*Config
	settings        *config.HTTPS
	id, domain, key string
	reloaded        int64 // as in Keeper
}

func (k *Keeper) newOrder(settings *config.HTTPS, domain string) *order {
	return &order{&k.cfg, settings, rand.Text(), domain, domainKey(domain, settings.Directory), k.reloaded.Load()}
}

// orderDue orders the certificates that are due. It returns why an order could not begin.
func (k *Keeper) orderDue(life context.Context) (failed error) {
	settings := k.cfg.Settings()
	for _, domain := range settings.Domains {
		if !k.cfg.Fresh() || k.cfg.Settings() != settings {
			break
		}
		err := k.newOrder(settings, domain).run(life)
		if err != nil && !errors.Is(err, errNotDue) && !errors.Is(err, vault.ErrLevel) {
			failed = err
		}
	}
	return failed
}

// run stores a certificate, or why there is none.
func (o *order) run(life context.Context) error {
	ctx, cancel := context.WithTimeout(life, orderWithin)
	defer cancel()
	if err := o.takeTurn(ctx); err != nil {
		return err
	}
	defer o.endTurn(life)

	if err := o.forgetOld(ctx); err != nil {
		return err
	}
	if err := o.edit(ctx, func(r *record) { r.begin(o.Now()) }); err != nil {
		return err
	}

	o.Log.Info("ordering a certificate", "domain", o.domain, "authority", o.settings.Directory)
	issued, err := o.issue(ctx)
	if err == nil {
		err = o.keep(life, issued)
	}
	if err == nil || life.Err() != nil {
		return nil
	}

	text := strings.Join(strings.Fields(err.Error()), " ")
	text = strings.ToValidUTF8(text[:min(len(text), maxFailure)], "")
	o.Log.Warn("the order of a certificate has failed", "domain", o.domain, "error", text)
	return o.edit(life, func(r *record) { r.failure = text })
}

// takeTurn fails with errNotDue unless the domain is due and no other order runs.
func (o *order) takeTurn(ctx context.Context) error {
	return o.Vault.Change(ctx, turnKey, func(s vault.Secrets) ([]byte, error) {
		r, now := recordOf(s, o.key), o.Now()
		if r.hurry(o.reloaded, now); !r.due(now) || pending(turnOf(s).until, now, turnFor) {
			return nil, errNotDue
		}
		mine := turn{order: o.id, until: now + turnFor.Milliseconds()}
		return mine.fields().Append(nil), nil
	})
}

func (o *order) endTurn(life context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(life), endWithin)
	defer cancel()
	_ = o.set(ctx, turnKey, nil) // otherwise it runs out
}

// change changes a key, unless the turn is lost.
func (o *order) change(ctx context.Context, key string, value func(vault.Secrets) []byte) error {
	return o.Vault.Change(ctx, key, func(s vault.Secrets) ([]byte, error) {
		if turnOf(s).order != o.id {
			return nil, errTurnLost
		}
		return value(s), nil
	})
}

func (o *order) set(ctx context.Context, key string, value []byte) error {
	return o.change(ctx, key, func(vault.Secrets) []byte { return value })
}

func (o *order) edit(ctx context.Context, f func(r *record)) error {
	return o.change(ctx, o.key, func(s vault.Secrets) []byte {
		r := recordOf(s, o.key)
		f(&r)
		return r.fields().Append(nil)
	})
}

// keep stores a certificate unless there is a newer one. It waits out a lost quorum, and needs no turn, because an
// authority issues only a few for a domain.
func (o *order) keep(life context.Context, issued record) error {
	if now := o.Now(); issued.due(now) { // a wrong clock must not cause an order each second
		issued.next = now + longestPause.Milliseconds()
	}

	for {
		err := o.Vault.Change(life, o.key, func(s vault.Secrets) ([]byte, error) {
			if recordOf(s, o.key).from > issued.from {
				return s[o.key], nil
			}
			return issued.fields().Append(nil), nil
		})
		if err == nil || errors.Is(err, vault.ErrLimit) || !wake.Wait(life, time.After(lookEvery)) {
			return err
		}
	}
}

// forgetOld deletes the records of domains that no node has any more.
func (o *order) forgetOld(ctx context.Context) error {
	s, err := o.Vault.Read()
	for key := range s {
		if !strings.HasPrefix(key, domainPrefix) {
			continue
		}
		if r := recordOf(s, key); err == nil && o.Now()-max(r.until, r.next) > forgetAfter.Milliseconds() {
			err = o.set(ctx, key, nil)
		}
	}
	return err
}
