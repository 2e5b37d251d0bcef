package https

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"pogod/internal/certificate"
	"pogod/server/config"
	"pogod/vault"
)

var (
	// ErrUnknown is returned for a domain that the node does not have, and for which the cluster has no certificate.
	ErrUnknown = errors.New("it is not among [web] domains, and the cluster has no certificate for it")
	// ErrUnrevoked is returned while so many keys of a domain wait for their revocation that no more can be stored.
	ErrUnrevoked = errors.New("too many of its former certificates wait for their revocation")
)

// Catalog lists the cluster's certificates, and takes requests to replace them. It works on any node, also on one
// without domains. Any goroutine may use it.
type Catalog struct {
	Settings *config.HTTPS
	Vault    *vault.Client
	Now      func() int64 // as in Config
}

// Entry is what the cluster has for a domain.
type Entry struct {
	Domain, Authority string
	Configured        bool // this node has the domain

	Serial        string    // "": there is no certificate
	From, Expires time.Time // zero: likewise
	NextOrder     time.Time
	Held          bool // the authority has asked for a pause, which lasts

	Replacing bool   // a replacement was requested, and its certificate is not there yet
	Revoking  int    // keys whose certificates are yet to be revoked
	Failure   string // of the last order, or else of the last revocation
	Urgent    bool   // that failure needs a person, and some node still tries
}

// Replacement is the request for a certificate with a new key.
type Replacement struct {
	Domain string
	Revoke bool   // the keys have leaked: revoke their certificates, and give the account a new key too
	ID     string // a repeat of the domain's last request changes nothing; "": it is no repeat
}

// List returns the entries by the name of their domain. It needs no quorum, and may lag.
func (c Catalog) List() ([]Entry, error) {
	secrets, err := c.Vault.Read()
	if err != nil {
		return nil, err
	}

	var all []Entry
	authorities := c.authorities(secrets)
	for _, domain := range slices.Sorted(maps.Keys(authorities)) {
		all = append(all, c.entry(secrets, domain, authorities[domain]))
	}
	return all, nil
}

// authorities returns, by domain, whose record counts: that of the node's own authority, or for a domain of other nodes
// the one that was last worked on.
func (c Catalog) authorities(secrets vault.Secrets) map[string]string {
	found, latest := map[string]string{}, map[string]int64{}
	for _, key := range slices.Sorted(maps.Keys(secrets)) {
		domain, directory, ok := splitDomainKey(key)
		if !ok {
			continue
		}
		r := recordOf(secrets, key)
		if at := max(r.from, r.began); at > latest[domain] {
			found[domain], latest[domain] = directory, at
		}
	}

	for _, domain := range c.Settings.Domains {
		found[domain] = c.Settings.Directory
	}
	return found
}

func (c Catalog) entry(secrets vault.Secrets, domain, directory string) Entry {
	r, now := recordOf(secrets, domainKey(domain, directory)), c.Now()
	e := Entry{
		Domain: domain, Authority: directory, Configured: slices.Contains(c.Settings.Domains, domain),
		NextOrder: time.UnixMilli(max(r.orderAt(now), now)).UTC(), Held: r.held(now),
		Replacing: r.wanted, Revoking: len(r.unrevoked(now)),
	}
	if r.leaked && r.until > now {
		e.Revoking++
	}
	if leaf, err := leafIn(r.pem); err == nil {
		e.Serial, e.From, e.Expires = serial(leaf), leaf.NotBefore, leaf.NotAfter
	}

	// No node has the domain any more if a try is long overdue.
	overdue := now - urgentPause.Milliseconds()
	switch {
	case r.failure != "":
		needed := r.wanted || certificate.EndsSoon(e.From, e.Expires, time.UnixMilli(now))
		e.Failure, e.Urgent = r.failure, needed && r.orderAt(now) > overdue
	case r.revokeFailure != "" && e.Revoking > 0 && !r.wanted:
		e.Failure, e.Urgent = r.revokeFailure, r.revokeAt > overdue
	}
	return e
}

var errRepeat = errors.New("the request was stored before")

// Replace stores a request, which the nodes that have the domain then carry out.
func (c Catalog) Replace(ctx context.Context, request Replacement) (Entry, error) {
	secrets, err := c.Vault.Read()
	if err != nil {
		return Entry{}, err
	}
	directory, ok := c.authorities(secrets)[request.Domain]
	if !ok {
		return Entry{}, ErrUnknown
	}

	if err := c.store(ctx, request, directory); err != nil && !errors.Is(err, errRepeat) {
		return Entry{}, err
	}
	secrets, err = c.Vault.Read()
	return c.entry(secrets, request.Domain, directory), err
}

// store stores the account's next key before the request, so that the order finds it.
func (c Catalog) store(ctx context.Context, request Replacement, directory string) error {
	key := domainKey(request.Domain, directory)
	requested := func(s vault.Secrets) ([]byte, error) {
		r := recordOf(s, key)
		err := r.want(request, c.Now())
		return r.encode(), err
	}

	if request.Revoke {
		err := c.Vault.Change(ctx, rolloverKey(directory), func(s vault.Secrets) ([]byte, error) {
			if _, err := requested(s); err != nil {
				return nil, err
			}
			return newKey()
		})
		if err != nil {
			return err
		}
	}
	return c.Vault.Change(ctx, key, requested)
}

// want notes a request. It ends the pause of failed orders, but not one that the authority has asked for.
func (r *record) want(request Replacement, now int64) error {
	if request.ID != "" && request.ID == r.request {
		return errRepeat
	}
	if request.Revoke && len(r.unrevoked(now)) >= maxFormers {
		return ErrUnrevoked
	}

	if request.Revoke {
		r.leaked = true
		for i := range r.formers {
			r.formers[i].leaked = true
		}
	}
	if len(r.order.key) > 0 { // an order without a key can go on
		unfetched := r.order.asFormer(now)
		unfetched.leaked = request.Revoke
		r.retire(unfetched, now)
		r.order = order{}
	}

	r.replacements++
	r.request = request.ID
	r.wanted = true
	r.orders, r.failure = 0, ""
	r.began, r.next = now, now
	return nil
}
