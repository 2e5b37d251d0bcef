package https

import (
	"crypto/x509"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mholt/acmez/v3/acme"
)

func (w *world) entry() Entry {
	w.t.Helper()
	all, err := w.catalog().List()
	if err != nil || len(all) != 1 {
		w.t.Fatal(all, err)
	}
	return all[0]
}

func TestReplacement(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.work()
	accounts := maps.Clone(w.accounts)

	w.replace(Replacement{ID: "a"})
	w.work()
	w.replace(Replacement{ID: "a"}) // its answer was lost
	w.pass(time.Hour, time.Minute)
	if w.has(2); !maps.Equal(accounts, w.accounts) || slices.Equal(
		w.issued[0].RawSubjectPublicKeyInfo, w.issued[1].RawSubjectPublicKeyInfo) {
		t.Error("the certificate must have a new key, and the account must not")
	}

	// A leak concerns all keys that are still valid. They are revoked only when the nodes have the new one.
	w.replace(Replacement{ID: "b", Revoke: true})
	if e := w.entry(); !e.Replacing || e.Revoking != 2 {
		t.Errorf("%+v", e)
	}
	w.work()
	w.has(3)
	w.replace(Replacement{ID: "b", Revoke: true})
	w.pass(time.Minute, time.Minute)
	w.has(3, 1, 2)

	s, _ := w.cfg.Vault.Read()
	e := w.entry()
	if e.Replacing || e.Revoking != 0 || e.Serial != "03" || len(w.record().formers) != 0 || len(s) != 2 {
		t.Errorf("%+v, %d keys in the vault", e, len(s))
	}
	if len(w.accounts) != 1 || maps.Equal(accounts, w.accounts) || w.orders[0].account != w.orders[2].account {
		t.Errorf("the same account must have a new key: %v", w.accounts)
	}
}

// The request comes while a renewal sends each of its requests.
func TestReplacementOvertakesAnOrder(t *testing.T) {
	t.Parallel()
	for kind, issued := range map[string]int{
		"account": 2, "place": 2, "authz": 2, "challenge": 2, "order": 2, "finalize": 3, "certificate": 3,
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.window = func(c *x509.Certificate) (time.Time, time.Time) { return c.NotAfter.Add(-20 * day), c.NotAfter }
			w.work()
			w.now = w.now.Add(80 * day)

			w.once(kind, func(http.ResponseWriter) bool {
				w.replace(Replacement{Revoke: true})
				return false
			})
			expect(t, w.acmeRequest().run(t.Context()), nil)
			if e := w.entry(); e.Serial != "01" || !e.Replacing {
				t.Fatalf("the order has undone the request: %+v", e)
			}

			w.pass(2*time.Minute, time.Minute)
			w.has(issued, []int{1, 2}[:issued-1]...)
		})
	}
}

func TestUnfinishedOrderIsRevokedWhenItEnds(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.slow = acme.StatusProcessing
	w.work()

	w.slow = ""
	w.replace(Replacement{Revoke: true})
	w.work()
	w.slow = acme.StatusProcessing
	w.pass(time.Minute, time.Minute)
	if w.has(2); w.entry().Revoking != 1 {
		t.Errorf("%+v", w.entry())
	}

	w.slow = ""
	w.pass(2*time.Minute, time.Minute)
	w.has(2, 1)
}

func TestKeyThatWasNeverSentIsForgotten(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.once("finalize", refusing(http.StatusServiceUnavailable, "serverInternal", "1"))
	w.work()
	w.replace(Replacement{Revoke: true})
	w.pass(2*time.Minute, time.Minute)
	if w.has(1); len(w.orders) != 2 || w.entry().Revoking != 0 {
		t.Errorf("%d orders, %+v", len(w.orders), w.entry())
	}
}

func TestFailuresOfAReplacement(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.work()
	urgent := func(want string) {
		t.Helper()
		all, _ := w.catalog().List()
		note := New(w.cfg).Statuses()[0].Note
		if len(all) != 1 || !all[0].Urgent || !strings.Contains(all[0].Failure, want) || !strings.Contains(note, want) {
			t.Errorf("%+v, %q", all, note)
		}
	}

	// The old certificate stays valid while there is no other.
	w.before["rollover"] = refusing(http.StatusNotFound, "malformed", "")
	w.replace(Replacement{Revoke: true})
	at := w.placings(day, 2*time.Minute, refusing(http.StatusForbidden, "caa", ""))
	if w.has(1); at[len(at)-1]-at[len(at)-2] != urgentPause {
		t.Errorf("orders at %v", at)
	}
	urgent("caa")

	w.before["revoke"] = refusing(http.StatusTooManyRequests, "rateLimited", "36000")
	w.pass(9*time.Hour, time.Minute)
	if w.has(2); w.asked["revoke"] != 1 {
		t.Errorf("%d revocations", w.asked["revoke"])
	}
	urgent("revoking 01")

	delete(w.before, "revoke")
	w.revoked["01"] = acme.ReasonKeyCompromise // as after a lost answer
	w.pass(4*time.Hour, time.Hour)
	if e := w.entry(); e.Revoking != 0 || e.Failure != "" || e.Urgent {
		t.Errorf("%+v", e)
	}
}

func TestOnlyALastingFailureIsUrgent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.life = 6 * day
	w.work()
	for i, want := range []bool{false, false, false, false, true} { // after 1.1, 2.2, ... days
		w.placings(26*time.Hour, time.Hour, refusing(http.StatusForbidden, "caa", ""))
		if w.entry().Urgent != want {
			t.Errorf("step %d: %+v", i, w.entry())
		}
	}
	if w.now = w.now.Add(day); w.entry().Urgent {
		t.Error("it is urgent although no node has the domain any more")
	}
}

func TestRefusedReplacements(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.work()
	refused := func(r Replacement, want error) {
		t.Helper()
		before, _ := w.cfg.Vault.Read()
		_, err := w.catalog().Replace(t.Context(), r)
		expect(t, err, want)
		if after, _ := w.cfg.Vault.Read(); !maps.EqualFunc(before, after, slices.Equal) {
			t.Errorf("%v, but something was changed", err)
		}
	}
	refused(Replacement{Domain: "other.test", Revoke: true}, ErrUnknown)

	for range maxFormers { // the clock stands still, so nothing is revoked
		w.replace(Replacement{Revoke: true})
		w.work()
	}
	refused(Replacement{Domain: shop, Revoke: true}, ErrUnrevoked)
	w.replace(Replacement{})
	if w.work(); len(w.record().formers) != maxFormers || w.entry().Revoking != maxFormers {
		t.Errorf("%d former keys, %+v", len(w.record().formers), w.entry())
	}
}

func TestPassingFailureLeavesNoLeakedAccountKey(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.work()
	leaked := maps.Clone(w.accounts)

	w.once("rollover", refusing(http.StatusTooManyRequests, "rateLimited", ""))
	w.replace(Replacement{Revoke: true})
	w.pass(5*time.Minute, time.Minute)
	if w.has(2, 1); maps.Equal(leaked, w.accounts) {
		t.Error("the account has its leaked key until the next renewal")
	}
}

func TestAccountThatGetsNoNewKeyStillGetsCertificates(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.work()

	w.before["rollover"] = refusing(http.StatusTooManyRequests, "rateLimited", "")
	w.replace(Replacement{Revoke: true})
	w.pass(10*time.Minute, time.Minute)
	w.has(2, 1)
}
