package https

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"pogod/internal/wake"
	"pogod/vault"
)

// The pause between two looks at an order grows, unless the authority names one.
const (
	firstPoll   = 250 * time.Millisecond
	longestPoll = 5 * time.Second
)

// spreadWithin is how long the nodes get to serve a new certificate, before the old one is revoked.
const spreadWithin = 5 * time.Second

var (
	errSlow     = errors.New("the authority has not finished the order yet")
	errReplaced = errors.New("a replacement was requested meanwhile")
)

// deadOrder is the error of an order that will never give a usable certificate.
type deadOrder struct{ error }

// ordering is the task that places an order, or goes on with the stored one.
type ordering struct {
	*acmeRequest
	order  order
	signer acme.Account
	told   string        // the proof of the challenge that this request has answered
	waited time.Duration // for the authority, in all
}

// run stores a certificate, or why there is none yet.
func (o *ordering) run(life, ctx context.Context) error {
	if err := o.editOwn(ctx, func(r *record) { r.begin(o.Now()) }); err != nil {
		return unlessReplaced(err)
	}

	o.Log.Info("ordering a certificate", "domain", o.domain, "authority", o.settings.Directory)
	issued, err := o.obtain(ctx)
	if err == nil {
		err = o.keep(life, issued)
	}
	if unlessReplaced(err) == nil || life.Err() != nil {
		return nil
	}
	return o.setBack(life, err)
}

// unlessReplaced is nil for errReplaced: the next request does what is wanted now.
func unlessReplaced(err error) error {
	if errors.Is(err, errReplaced) {
		return nil
	}
	return err
}

// setBack stores why an order has not given a certificate.
func (o *ordering) setBack(life context.Context, cause error) error {
	slow := errors.Is(cause, errSlow)
	_, dead := errors.AsType[deadOrder](cause)
	if slow {
		o.Log.Info("the order of a certificate takes its time, and will be looked at again", "domain", o.domain)
	} else {
		o.Log.Warn("the order of a certificate has failed", "domain", o.domain, "error", failureText(cause))
	}

	return o.edit(life, func(r *record) {
		now := o.Now()
		if o.authority.pause > 0 {
			r.hold(o.authority.pause, now)
		}
		switch {
		case r.replacements != o.found.replacements: // the request has begun anew
		case slow:
			r.postpone(o.authority.retryAfter, now)
		case dead || isRefusal(cause):
			r.dropOrder(now)
			r.failure = failureText(cause)
		default:
			r.failure = failureText(cause)
		}
	})
}

// editOwn is edit, but fails with errReplaced if a replacement was requested since the turn was taken.
func (o *ordering) editOwn(ctx context.Context, f func(r *record)) error {
	replaced := false
	err := o.edit(ctx, func(r *record) {
		replaced = r.replacements != o.found.replacements
		if !replaced {
			f(r)
		}
	})
	if err == nil && replaced {
		return errReplaced
	}
	return err
}

func (o *ordering) storeOrder(ctx context.Context) error {
	return o.editOwn(ctx, func(r *record) { r.order = o.order })
}

// obtain takes the order through its states, and returns a record with only the certificate.
func (o *ordering) obtain(ctx context.Context) (_ record, err error) {
	if o.signer, err = o.account(ctx); err != nil {
		return record{}, err
	}

	state, err := o.resume(ctx)
	for err == nil && state.Status != acme.StatusValid {
		if err = o.advance(ctx, state); err == nil {
			state, err = o.look(ctx)
		}
	}
	if err != nil {
		return record{}, err
	}

	chain, err := o.authority.chain(ctx, o.signer, state)
	if err != nil {
		return record{}, err
	}
	both := slices.Concat(o.order.key, chain)
	pair, err := tls.X509KeyPair(both, both)
	if err == nil {
		err = pair.Leaf.VerifyHostname(o.domain)
	}
	if err != nil {
		return record{}, deadOrder{fmt.Errorf("the authority's certificate cannot be used: %w", err)}
	}
	return record{pem: both, from: pair.Leaf.NotBefore.UnixMilli(), until: pair.Leaf.NotAfter.UnixMilli()}, nil
}

func (o *ordering) look(ctx context.Context) (acme.Order, error) {
	return o.authority.GetOrder(ctx, o.signer, acme.Order{Location: o.order.url})
}

// resume returns the state of the stored order. It places another if there is none, or if that one has no future.
func (o *ordering) resume(ctx context.Context) (acme.Order, error) {
	if o.order.url == "" || o.order.isStale(o.Now()) {
		return o.place(ctx)
	}

	state, err := o.look(ctx)
	switch {
	case isRefusal(err): // the authority has forgotten it
	case err != nil, state.Status == acme.StatusValid:
		return state, err
	case state.Status == acme.StatusInvalid && o.found.failure != "": // its failure has had its pause
	case o.Now() < o.order.dropAt:
		return state, nil
	}
	return o.place(ctx)
}

// place places a new order, and stores it.
func (o *ordering) place(ctx context.Context) (acme.Order, error) {
	wish := acme.Order{Identifiers: []acme.Identifier{{Type: "dns", Value: o.domain}}, Replaces: o.replaces(ctx)}
	state, err := o.authority.NewOrder(ctx, o.signer, wish)
	if wish.Replaces != "" && isRefusal(err) { // it was replaced already, or belongs to a lost account
		state, err = o.authority.NewOrder(ctx, o.signer, acme.Order{Identifiers: wish.Identifiers})
	}
	if err != nil {
		return state, fmt.Errorf("placing the order: %w", err)
	}

	o.order = order{url: state.Location, dropAt: o.Now() + o.found.patience(o.Now())}
	return state, o.editOwn(ctx, func(r *record) {
		r.dropOrder(o.Now())
		r.order = o.order
	})
}

// replaces names the present certificate, if the authority has renewal information (RFC 9773).
func (o *ordering) replaces(ctx context.Context) string {
	directory, _ := o.authority.GetDirectory(ctx) // the account has fetched it
	leaf, err := leafIn(o.found.pem)
	if err != nil || directory.RenewalInfo == "" {
		return ""
	}
	id, _ := acme.ARIUniqueIdentifier(leaf) // an order works without
	return id
}

// advance does what an order needs in its state, and waits before the next look.
func (o *ordering) advance(ctx context.Context, state acme.Order) error {
	switch state.Status {
	case acme.StatusPending:
		asked := o.authority.retryAfter
		if err := o.authorize(ctx, state); err != nil {
			return err
		}
		o.authority.retryAfter = max(o.authority.retryAfter, asked)
		return o.wait(ctx)
	case acme.StatusReady:
		return o.finalize(ctx, state)
	case acme.StatusProcessing:
		return o.wait(ctx)
	}
	return deadOrder{o.whyInvalid(ctx, state)}
}

// wait waits before the next look. It fails with errSlow rather than keep other domains from their turn.
func (o *ordering) wait(ctx context.Context) error {
	pause := cmp.Or(o.authority.retryAfter, min(max(o.waited/2, firstPoll), longestPoll))
	o.waited += pause

	if o.waited > requestWithin/2 || !wake.Wait(ctx, o.after(pause)) {
		return errSlow
	}
	return nil
}

// authorize has the authority check the challenges that it has not begun with.
func (o *ordering) authorize(ctx context.Context, state acme.Order) error {
	for _, url := range state.Authorizations {
		authorization, err := o.authority.GetAuthorization(ctx, o.signer, url)
		if err != nil {
			return err
		}
		if authorization.Status != acme.StatusPending {
			continue
		}

		i := slices.IndexFunc(authorization.Challenges, func(c acme.Challenge) bool {
			return c.Type == acme.ChallengeTypeHTTP01
		})
		if i < 0 {
			return deadOrder{errors.New("the authority offers no challenge over HTTP")}
		}
		if err := o.answer(ctx, authorization.Challenges[i]); err != nil {
			return err
		}
	}
	return nil
}

// answer gives all nodes the proof of a challenge, and then tells the authority. Some authorities call a challenge
// pending while they check it, so one request tells it only once.
func (o *ordering) answer(ctx context.Context, c acme.Challenge) error {
	if o.told == c.KeyAuthorization {
		return nil
	}
	o.order.token, o.order.proof = c.Token, c.KeyAuthorization
	if err := o.storeOrder(ctx); err != nil {
		return err
	}
	o.told = c.KeyAuthorization
	if c.Status != acme.StatusPending {
		return nil
	}

	_, err := o.authority.InitiateChallenge(ctx, o.signer, c)
	if isRefusal(err) { // it has begun already, or the next look says what is wrong
		return nil
	}
	return err
}

// finalize sends the key. It is stored first, so that any node can use or revoke what is issued for it.
func (o *ordering) finalize(ctx context.Context, state acme.Order) (err error) {
	if len(o.order.key) == 0 {
		if o.order.key, err = newKey(); err != nil {
			return err
		}
	}
	request, err := signingRequest(o.domain, o.order.key)
	if err != nil {
		return deadOrder{err}
	}
	if err := o.storeOrder(ctx); err != nil {
		return err
	}

	// acmez also fails for an order that is being processed, and for one whose first answer was lost.
	after, err := o.authority.FinalizeOrder(ctx, o.signer, state, request)
	switch {
	case err == nil:
		return nil
	case after.Status == acme.StatusProcessing:
		return o.wait(ctx)
	}
	after, _ = o.look(ctx) // without it, the first error stands
	if after.Status == acme.StatusProcessing || after.Status == acme.StatusValid {
		return nil
	}
	return fmt.Errorf("finalizing the order: %w", err)
}

// whyInvalid prefers the error of a challenge, which says more than that of its order.
func (o *ordering) whyInvalid(ctx context.Context, state acme.Order) error {
	for _, url := range state.Authorizations {
		authorization, _ := o.authority.GetAuthorization(ctx, o.signer, url) // then the order's error must do
		for _, c := range authorization.Challenges {
			if c.Error != nil {
				return fmt.Errorf("the challenge has failed: %w", *c.Error)
			}
		}
	}
	if state.Error != nil {
		return fmt.Errorf("the order is invalid: %w", *state.Error)
	}
	return fmt.Errorf("the authority calls the order %q", state.Status)
}

// keep stores a certificate unless there is a newer one, or a replacement was requested meanwhile. It waits out a lost
// quorum, and needs no turn, because an authority issues only a few for a domain.
func (o *ordering) keep(life context.Context, issued record) error {
	for {
		err := o.Vault.Change(life, o.key, func(s vault.Secrets) ([]byte, error) {
			r := recordOf(s, o.key)
			own := len(r.order.key) > 0 && bytes.Equal(r.order.key, o.order.key)
			switch {
			case r.replacements != o.found.replacements:
				return nil, errReplaced
			case bytes.Equal(r.pem, issued.pem), r.from > issued.from && !own:
				return s[o.key], nil
			case own:
				r.order = order{}
			}
			r.install(issued, o.Now())
			return r.encode(), nil
		})

		final := err == nil || errors.Is(err, vault.ErrLimit) || errors.Is(err, errReplaced)
		if final || !wake.Wait(life, o.after(lookEvery)) {
			return err
		}
	}
}

// install puts a certificate in the place of the present one, which becomes a former one.
func (r *record) install(issued record, now int64) {
	r.dropOrder(now)
	if leaf, err := leafIn(r.pem); err == nil {
		key := pem.EncodeToMemory(firstBlock(r.pem, keyBlock))
		r.retire(former{key: key, leaf: leaf.Raw, until: r.until, leaked: r.leaked}, now)
	}

	*r = record{
		pem: issued.pem, from: issued.from, until: issued.until, began: now,
		replacements: r.replacements, request: r.request,
		formers: r.formers, revokeAt: now + spreadWithin.Milliseconds(),
	}
	if r.due(now) { // a wrong clock must not cause an order each second
		r.next = now + urgentPause.Milliseconds()
	}
}
