package https

import (
	"crypto/x509"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"pogod/server/config"
	"pogod/vault"
)

// placings lets time pass while the authority refuses each order, and returns when they came.
func (w *world) placings(d, step time.Duration, answer func(http.ResponseWriter) bool) (at []time.Duration) {
	start := w.now
	w.before["place"] = func(res http.ResponseWriter) bool {
		at = append(at, w.now.Sub(start))
		return answer(res)
	}
	w.work()
	w.pass(d, step)
	delete(w.before, "place")
	return at
}

func TestShortCertificateGetsShortPauses(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.life = 6 * day
	w.work()
	w.now = w.now.Add(4 * day)

	const expiry = 2 * day
	at := w.placings(14*day, 2*time.Minute, refusing(http.StatusForbidden, "caa", ""))
	for i := 1; i < len(at); i++ {
		pause, fromExpiry := at[i]-at[i-1], (expiry - at[i-1]).Abs()
		if pause > min(max(fromExpiry/8, 30*time.Minute), day)+2*time.Minute || i > 4 && pause < 30*time.Minute {
			t.Errorf("a pause of %s, %s from the expiry", pause, fromExpiry)
		}
	}
	if last := len(at) - 1; at[last]-at[last-1] != day {
		t.Errorf("long after the expiry, orders come at %v", at[last-1:])
	}
}

func TestRetryAfterIsFollowed(t *testing.T) {
	t.Parallel()
	for name, answer := range map[string]func(http.ResponseWriter) bool{
		"seconds":  refusing(http.StatusTooManyRequests, "rateLimited", "10800"),
		"a server": refusing(http.StatusServiceUnavailable, "serverInternal", "10800"),
		"a date": func(res http.ResponseWriter) bool {
			res.Header().Set("Date", "Mon, 01 Jan 2001 00:00:00 GMT")
			return refusing(http.StatusTooManyRequests, "rateLimited", "Mon, 01 Jan 2001 03:00:00 GMT")(res)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			at := w.placings(4*time.Hour, time.Minute, answer)
			if !slices.Equal(at, []time.Duration{0, 3 * time.Hour}) {
				t.Errorf("orders at %v", at)
			}

			// Neither a reload nor a replacement ends such a pause.
			k := New(w.cfg)
			k.Reloaded()
			w.replace(Replacement{})
			expect(t, k.newRequest(w.cfg.Settings(), shop).run(t.Context()), errNotDue)
			w.pass(2*time.Hour, time.Hour)
			w.has(1)
		})
	}
}

func TestRetryAfterOfAnyForm(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]time.Duration{
		"": 0, "soon": 0, "-5": 0, "1.5": 0, "007": 7 * time.Second, "99999999999999999999999": longestHold,
		"Mon, 01 Jan 2001 00:00:00 GMT": 0, "Fri, 31 Dec 9999 23:59:59 GMT": longestHold,
	} {
		if got := retryAfter(http.Header{"Retry-After": {text}}); got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

func TestHoldDoesNotOutlastACertificate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.life = 6 * day
	w.work()
	w.once("place", refusing(http.StatusTooManyRequests, "rateLimited", "600000"))
	w.pass(5*day, time.Hour)
	w.has(2)
}

func TestSlowOrderIsKept(t *testing.T) {
	t.Parallel()
	for _, state := range []string{acme.StatusPending, acme.StatusProcessing} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.slow = state
			w.work()
			w.pass(9*time.Minute, time.Minute) // it has asked for ten
			if r := w.record(); w.asked["account"] != 1 || r.failure != "" || r.pem != nil {
				t.Errorf("%d errands, %q", w.asked["account"], r.failure)
			}

			w.slow = ""
			w.pass(time.Minute, time.Minute)
			if w.has(1); len(w.orders) != 1 {
				t.Errorf("%d orders", len(w.orders))
			}
		})
	}
}

func TestStuckOrderIsDroppedAfterADay(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.slow = acme.StatusProcessing
	w.work()
	if w.pass(23*time.Hour, time.Hour); len(w.orders) != 1 {
		t.Fatalf("%d orders", len(w.orders))
	}
	if w.pass(time.Hour, time.Hour); len(w.orders) != 2 || len(w.record().formers) != 1 {
		t.Errorf("%d orders, %d former keys", len(w.orders), len(w.record().formers))
	}
}

func TestSlowOrdersThatFailBackOff(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.slow = acme.StatusPending
	for range 6 * 60 {
		w.work()
		w.orders[len(w.orders)-1].Status = acme.StatusInvalid
		w.now = w.now.Add(time.Minute)
	}
	if len(w.orders) < 2 || len(w.orders) > 9 {
		t.Errorf("%d orders in six hours", len(w.orders))
	}
}

func TestIssuedCertificateIsFetchedLater(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.once("certificate", refusing(http.StatusServiceUnavailable, "serverInternal", "30"))
	w.work()
	w.pass(2*time.Minute, time.Minute)
	w.has(1)
}

func TestAdviceIsFollowed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	early := 65 * day
	w.window = func(c *x509.Certificate) (time.Time, time.Time) {
		return c.NotBefore.Add(early), c.NotBefore.Add(early + day)
	}
	w.work()
	first, asked := w.record().advised, w.asked["advice"]
	if w.pass(12*time.Hour, time.Hour); w.asked["advice"]-asked != 4 || w.record().advised != first {
		t.Errorf("it has asked %d times in 12 hours, and must keep its choice", w.asked["advice"]-asked)
	}
	w.pass(64*day, 8*day) // beyond two thirds of its life
	w.has(1)

	// The authority moves the window into the past, and goes on doing so.
	early = -2 * day
	w.pass(3*time.Hour, time.Minute)
	w.has(2)
	if id, _ := acme.ARIUniqueIdentifier(w.issued[0]); w.orders[1].Replaces != id {
		t.Errorf("the order replaces %q", w.orders[1].Replaces)
	}
	if w.pass(4*time.Hour, time.Minute); len(w.issued) > 4 {
		t.Errorf("%d certificates", len(w.issued))
	}
}

func TestLateAdviceLetsNothingExpire(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.life = 6 * day
	w.window = func(c *x509.Certificate) (time.Time, time.Time) { return c.NotAfter, c.NotAfter.Add(day) }
	w.work()
	w.pass(5*day, 12*time.Hour)
	w.has(2)
}

func TestLostAccount(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(accounts map[string]int, key string){
		"forgotten":   func(accounts map[string]int, key string) { delete(accounts, key) },
		"deactivated": func(accounts map[string]int, key string) { accounts[key] = -1 },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.slow = acme.StatusPending // so that an order is lost with it
			w.work()
			for key := range w.accounts {
				lose(w.accounts, key)
			}

			w.slow = ""
			w.pass(10*time.Minute, 10*time.Minute)
			w.has(1)
			if now := w.orders[1].account; now == w.orders[0].account {
				t.Errorf("the account is still %s", now)
			}
		})
	}
}

func TestAccountsKeepTheirNames(t *testing.T) {
	t.Parallel()
	const folder = "acme/127.0.0.1-14000-a-dir/users/"
	stored := vault.Secrets{folder + "bo@shop.test/bo.key": {1}, "acme/127.0.0.1-1/users/a/a.key": {1}}
	for _, c := range []struct {
		secrets     vault.Secrets
		email, want string
	}{
		{nil, "", "default/default"},
		{stored, "", "bo@shop.test/bo"},
		{stored, "Ada+O'Neil@Shop.test", "ada_plus_oneil@shop.test/ada_plus_oneil"},
	} {
		got := accountName(c.secrets, &config.HTTPS{Directory: "https://127.0.0.1:14000/a/dir/", Email: c.email})
		if got != folder+c.want {
			t.Errorf("%q: %s", c.email, got)
		}
	}
}

func TestOrderThatCannotBeReadIsDropped(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.slow = acme.StatusPending
	w.work()

	w.slow = ""
	w.before["order"] = func(res http.ResponseWriter) bool {
		if len(w.orders) == 1 {
			http.NotFound(res, nil) // as a proxy would, so it is no refusal of the authority
		}
		return len(w.orders) == 1
	}
	w.pass(3*day, 12*time.Hour)
	w.has(1)
}

func TestCertificateThatExpiredUnfetchedIsNotUsed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.life, w.slow = 6*day, acme.StatusProcessing
	w.work()

	w.slow = ""
	w.pass(7*day, 7*day) // no node runs meanwhile
	w.has(2)
}

func TestStuckOrderOfAWrongClockIsDropped(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	right := w.now
	w.now, w.slow = right.Add(365*day), acme.StatusProcessing
	w.work()

	w.now = right
	if w.pass(2*day, day); len(w.orders) < 2 {
		t.Error("it still waits for the first order")
	}
}
