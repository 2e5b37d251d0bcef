package https

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"

	"github.com/mholt/acmez/v3/acme"
)

// revokeLeaked revokes the certificates of the leaked keys, and then forgets those keys. Like an order, it stores its
// pause first.
func (e *acmeRequest) revokeLeaked(life, ctx context.Context) error {
	err := e.edit(ctx, func(r *record) {
		r.revocations++
		r.revokeAt = e.Now() + doubled(r.revocations, longestPause)
	})
	if err != nil {
		return err
	}

	var done []former
	var failed error
	for _, f := range e.found.unrevoked(e.Now()) {
		if err := e.revoke(ctx, f); err != nil {
			failed = err
		} else {
			done = append(done, f)
		}
	}
	if life.Err() != nil {
		return nil
	}
	if failed != nil {
		e.Log.Warn("the revocation of a certificate has failed", "domain", e.domain, "error", failureText(failed))
	}

	return e.edit(life, func(r *record) {
		r.formers = slices.DeleteFunc(r.formers, func(f former) bool { return slices.ContainsFunc(done, f.is) })
		if failed == nil {
			r.revocations, r.revokeFailure = 0, ""
			return
		}
		r.revokeFailure = failureText(failed)
		r.revokeAt = max(r.revokeAt, e.Now()+e.authority.pause.Milliseconds())
	})
}

func (f former) is(other former) bool { return bytes.Equal(f.key, other.key) }

// revoke returns nil once a key has no valid certificate. The key itself signs the request: that proves that it is
// known to others, and needs no account.
func (e *acmeRequest) revoke(ctx context.Context, f former) error {
	key, err := keyIn(f.key)
	if err != nil {
		return err
	}
	leaf, err := e.leafOf(ctx, f)
	if err != nil || leaf == nil {
		return err
	}
	if !key.PublicKey.Equal(leaf.PublicKey) { // the authority has handed the same order out again
		return nil
	}

	err = e.authority.RevokeCertificate(ctx, acme.Account{}, leaf, key, acme.ReasonKeyCompromise)
	if err != nil && !isProblem(err, acme.ProblemTypeAlreadyRevoked) {
		return fmt.Errorf("revoking %s: %w", serial(leaf), err)
	}
	e.Log.Info("a certificate is revoked", "domain", e.domain, "serial", serial(leaf))
	return nil
}

// leafOf returns the certificate of a former key, or nil if none was issued. It fetches one that no node has fetched,
// and stores it, because an authority forgets its orders.
func (e *acmeRequest) leafOf(ctx context.Context, f former) (*x509.Certificate, error) {
	if len(f.leaf) > 0 {
		return x509.ParseCertificate(f.leaf)
	}
	chain, err := e.fetch(ctx, f.order)
	if err != nil || chain == nil {
		return nil, err
	}
	leaf, err := leafIn(chain)
	if err != nil {
		return nil, err
	}

	return leaf, e.edit(ctx, func(r *record) {
		if i := slices.IndexFunc(r.formers, f.is); i >= 0 {
			r.formers[i].leaf, r.formers[i].until = leaf.Raw, leaf.NotAfter.UnixMilli()
		}
	})
}

// fetch returns what a dropped order has issued, or nil. No node finalizes such an order, because its request is over.
func (e *acmeRequest) fetch(ctx context.Context, order string) ([]byte, error) {
	account, err := e.account(ctx)
	if err != nil {
		return nil, err
	}

	state, err := e.authority.GetOrder(ctx, account, acme.Order{Location: order})
	switch {
	case isRefusal(err):
		e.Log.Warn("the authority has forgotten an order with a leaked key: if it has issued a certificate, that "+
			"is not revoked", "domain", e.domain, "order", order, "error", failureText(err))
		return nil, nil
	case err != nil:
		return nil, err
	case state.Status == acme.StatusProcessing:
		return nil, errors.New("the authority is still working on an order with an old key")
	case state.Status != acme.StatusValid:
		return nil, nil
	}
	return e.authority.chain(ctx, account, state)
}

// serial writes a serial number in hexadecimal, in whole bytes.
func serial(c *x509.Certificate) string { return fmt.Sprintf("%x", c.SerialNumber.Bytes()) }
