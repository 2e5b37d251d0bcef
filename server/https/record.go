package https

import (
	"time"

	"pogod/internal/tagged"
	"pogod/vault"
)

// Keys in the vault.
const (
	turnKey      = "turn"
	challengeKey = "challenge"
	domainPrefix = "domain/"
)

// The pause after a failed order doubles. Let's Encrypt allows five failures an hour.
const (
	firstPause   = 2 * time.Minute
	longestPause = 2 * time.Hour
	leastPause   = time.Minute // after a reload, which may come on many nodes in turn
)

// domainKey names the authority too. Otherwise nodes that differ in it would replace each other's certificates.
func domainKey(domain, directory string) string { return domainPrefix + domain + " " + directory }

// record is what the cluster knows of a domain. Times are unix milliseconds.
type record struct {
	pem         []byte // the chain and its key
	from, until int64  // when that is valid

	orders  uint64 // begun since the last one that worked
	next    int64  // no order begins before this
	failure string // of the last order
}

// fields has the stored tags. Append-only, and a new one needs a feature level.
func (r *record) fields() tagged.Fields {
	return tagged.Fields{1: &r.pem, 2: &r.from, 3: &r.until, 4: &r.orders, 5: &r.next, 6: &r.failure}
}

func recordOf(s vault.Secrets, key string) (r record) {
	_ = r.fields().Decode(s[key]) // the next order replaces what cannot be read
	return r
}

// due reports whether to order: in the last third of a certificate's life, unless there is a pause.
func (r *record) due(now int64) bool {
	return now >= r.until-(r.until-r.from)/3 && !pending(r.next, now, longestPause)
}

// begin counts an order as failed, until it is known to have worked.
func (r *record) begin(now int64) {
	r.orders++
	r.next = now + r.pause()
}

// pause is that from the beginning of the last order, which has failed.
func (r *record) pause() int64 {
	return min(firstPause<<min(r.orders-1, 16), longestPause).Milliseconds()
}

// hurry shortens the pause of an order that began before a reload: its cause may be mended. A reload in the
// future was timed by a wrong clock.
func (r *record) hurry(reloaded, now int64) {
	if began := r.next - r.pause(); r.orders > 0 && began < reloaded && reloaded <= now {
		r.next = min(r.next, began+leastPause.Milliseconds())
	}
}

// pending reports whether a wait has yet to end. One that ends much later than any can was set by a wrong clock.
func pending(end, now int64, longest time.Duration) bool {
	return now < end && end-now <= 2*longest.Milliseconds()
}

// turn is the right to order.
type turn struct {
	order string // its id
	until int64
}

// fields has the stored tags, as those of record.
func (t *turn) fields() tagged.Fields { return tagged.Fields{1: &t.order, 2: &t.until} }

func turnOf(s vault.Secrets) (t turn) {
	_ = t.fields().Decode(s[turnKey]) // as in recordOf
	return t
}
