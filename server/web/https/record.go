package https

import (
	"slices"
	"strings"

	"pogod/internal/tagged"
	"pogod/vault"
)

// Keys in the vault.
const (
	turnKey      = "turn"
	domainPrefix = "domain/"
)

// domainKey names the authority too. Otherwise nodes that differ in it would replace each other's certificates.
func domainKey(domain, directory string) string { return domainPrefix + domain + " " + directory }

// splitDomainKey is the reverse of domainKey. ok is false for any other key.
func splitDomainKey(key string) (domain, directory string, ok bool) {
	rest, ok := strings.CutPrefix(key, domainPrefix)
	domain, directory, _ = strings.Cut(rest, " ")
	return domain, directory, ok
}

// rolloverKey holds the key that the account with an authority is to get, after a leak.
func rolloverKey(directory string) string { return "rollover " + directory }

// record is what the cluster knows of a domain. Times are unix milliseconds.
type record struct {
	pem         []byte // the chain and its key
	from, until int64  // when that is valid

	orders  uint64 // begun since the last one that worked
	next    int64  // no order begins before this
	failure string // of the last order

	// A record from before the rule OrdersKept lacks the rest.

	began     int64 // when a node last turned to an order
	heldUntil int64 // the authority wants no order before this
	order     order // the one that the authority is working on

	advised  int64 // when to renew, within the authority's window; 0: it has named none
	adviceAt int64 // when to ask for that window again

	replacements uint64 // how many were requested
	request      string // the id of the last of them
	wanted       bool   // it is not done yet
	leaked       bool   // the certificate in pem is to be revoked once it is replaced

	formers       []former // the oldest first
	revocations   uint64   // begun since the last one that worked
	revokeAt      int64    // no revocation begins before this
	revokeFailure string   // of the last revocation
}

// order is what any node needs to go on with an order. It is zero if there is none.
type order struct {
	url          string
	token, proof string // of its challenge
	key          []byte // in PEM; stored before the authority sees it, and empty until then
	dropAt       int64  // when to stop waiting for it
}

// former is a key that is not in use, but may have a valid certificate. It is kept so that it can be revoked.
type former struct {
	key    []byte // in PEM
	leaf   []byte // in DER; empty if it was not fetched
	order  string // where to fetch it
	until  int64  // when to forget it
	leaked bool   // it is to be revoked
}

// fields has the stored tags. Append-only, and a new one needs a feature level.
func (r *record) fields(formers *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &r.pem, 2: &r.from, 3: &r.until, 4: &r.orders, 5: &r.next, 6: &r.failure,
		7: &r.began, 8: &r.heldUntil,
		9: &r.order.url, 10: &r.order.token, 11: &r.order.proof, 12: &r.order.key, 13: &r.order.dropAt,
		14: &r.advised, 15: &r.adviceAt,
		16: &r.replacements, 17: &r.request, 18: &r.wanted, 19: &r.leaked,
		20: formers, 21: &r.revocations, 22: &r.revokeAt, 23: &r.revokeFailure,
	}
}

// fields has the stored tags, as those of record.
func (f *former) fields() tagged.Fields {
	return tagged.Fields{1: &f.key, 2: &f.leaf, 3: &f.order, 4: &f.until, 5: &f.leaked}
}

func (r *record) encode() []byte {
	var formers []byte
	for _, f := range r.formers {
		formers = tagged.Item(formers, f.fields().Append(nil))
	}
	return r.fields(&formers).Append(nil)
}

func (r *record) decode(b []byte) error {
	var formers []byte
	if err := r.fields(&formers).Decode(b); err != nil {
		return err
	}
	return tagged.Each(formers, func(item []byte) error {
		r.formers = append(r.formers, former{})
		return r.formers[len(r.formers)-1].fields().Decode(item)
	})
}

func recordOf(s vault.Secrets, key string) (r record) {
	_ = r.decode(s[key]) // the next order replaces what cannot be read
	if r.began == 0 && r.next != 0 {
		r.began = r.next - doubled(r.orders, urgentPause)
	}
	return r
}

// maxFormers keeps a record within the vault's limit.
const maxFormers = 10

// retire adds a former key. Beyond maxFormers, it forgets the oldest that is not to be revoked.
func (r *record) retire(f former, now int64) {
	r.formers = slices.DeleteFunc(append(r.formers, f), func(f former) bool { return f.until < now })

	spare := slices.IndexFunc(r.formers, func(f former) bool { return !f.leaked })
	if len(r.formers) > maxFormers && spare >= 0 {
		r.formers = slices.Delete(r.formers, spare, spare+1)
	}
}

// dropOrder gives up the order. If the authority may have seen its key, it may still issue a certificate for it.
func (r *record) dropOrder(now int64) {
	if len(r.order.key) > 0 {
		r.retire(r.order.asFormer(now), now)
	}
	r.order = order{}
}

func (o *order) asFormer(now int64) former {
	return former{key: o.key, order: o.url, until: now + forgetAfter.Milliseconds()}
}

// unrevoked returns the former keys that are to be revoked.
func (r *record) unrevoked(now int64) []former {
	return slices.DeleteFunc(slices.Clone(r.formers), func(f former) bool { return !f.leaked || f.until < now })
}

// turn is the right to speak to an authority.
type turn struct {
	order string // the id of the request that has it
	until int64
}

// fields has the stored tags, as those of record.
func (t *turn) fields() tagged.Fields { return tagged.Fields{1: &t.order, 2: &t.until} }

func turnOf(s vault.Secrets) (t turn) {
	_ = t.fields().Decode(s[turnKey]) // as in recordOf
	return t
}
