package https

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"pogod/server/config"
	"pogod/vault"
	"pogod/vault/vaulttest"
)

const (
	shop = "shop.test"
	day  = 24 * time.Hour
)

// world is a vault, a clock that the test moves, and an authority on loopback. That does what Debian's pebble cannot:
// it is slow, gives advice and asks for pauses. It checks no signature; the tests with pebble do.
type world struct {
	t       *testing.T
	cfg     Config
	now     time.Time
	base    string
	backoff backoff

	mu       sync.Mutex // guards the authority's part, which is the rest, while a request is answered
	life     time.Duration
	slow     string // the state in which orders stay
	window   func(leaf *x509.Certificate) (start, end time.Time)
	before   map[string]func(w http.ResponseWriter) (answered bool) // by the kind of request
	asked    map[string]int                                         // likewise
	accounts map[string]int                                         // by public key; below 0: deactivated
	orders   []*fakeOrder
	issued   []*x509.Certificate
	revoked  map[string]int // the reason, by serial
}

type fakeOrder struct {
	acme.Order
	account string
	told    bool
	leaf    *x509.Certificate
}

// signed is a request of ACME.
type signed struct {
	JWK     json.RawMessage
	KID     string
	payload []byte
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{
		t: t, now: time.Now().Truncate(time.Second), life: 90 * day,
		before: map[string]func(http.ResponseWriter) bool{}, asked: map[string]int{},
		accounts: map[string]int{}, revoked: map[string]int{},
	}
	server := httptest.NewTLSServer(w)
	t.Cleanup(server.Close)
	w.base = server.URL + "/" + rand.Text() // acmez remembers directories by their URL

	settings := &config.HTTPS{Domains: []string{shop}, Directory: w.url("dir", 0), Roots: t.TempDir() + "/ca"}
	root := pem.EncodeToMemory(&pem.Block{Type: certificateBlock, Bytes: server.Certificate().Raw})
	expect(t, os.WriteFile(settings.Roots, root, 0o600), nil)
	replica := vaulttest.Open(t)
	w.cfg = Config{
		Settings: func() *config.HTTPS { return settings }, Vault: vault.NewClient(replica, replica), Dir: t.TempDir(),
		Now: func() int64 { return w.now.UnixMilli() }, Fresh: func() bool { return true },
		CatchUp: func(context.Context) error { return nil }, Log: slog.New(slog.DiscardHandler),
	}
	return w
}

// acmeRequest is one of a node that remembers nothing but its failed requests for advice. Its short waits take no time.
func (w *world) acmeRequest() *acmeRequest {
	e := (&Keeper{cfg: w.cfg}).newRequest(w.cfg.Settings(), shop)
	e.backoff = &w.backoff
	e.after = func(time.Duration) <-chan time.Time { return time.After(0) }
	return e
}

// work runs requests until none is due.
func (w *world) work() {
	w.t.Helper()
	for range 10 {
		if err := w.acmeRequest().run(w.t.Context()); err != nil {
			expect(w.t, err, errNotDue)
			return
		}
	}
	w.t.Fatal("there is no end of requests")
}

// pass lets time pass in steps, and works after each.
func (w *world) pass(d, step time.Duration) {
	w.t.Helper()
	for end := w.now.Add(d); w.now.Before(end); w.work() {
		w.now = w.now.Add(step)
	}
}

func (w *world) record() record {
	s, _ := w.cfg.Vault.Read()
	return recordOf(s, domainKey(shop, w.cfg.Settings().Directory))
}

// catalog is that of a node without domains.
func (w *world) catalog() Catalog {
	return Catalog{Settings: &config.HTTPS{}, Vault: w.cfg.Vault, Now: w.cfg.Now}
}

func (w *world) replace(r Replacement) {
	r.Domain = shop
	if _, err := w.catalog().Replace(w.t.Context(), r); err != nil {
		w.t.Error(err)
	}
}

// has checks that the record has the certificate that was issued last, that so many were issued, and which of them
// are revoked, counted from 1.
func (w *world) has(issued int, revoked ...int) {
	w.t.Helper()
	r := w.record()
	if leaf, err := leafIn(r.pem); err != nil || len(w.issued) != issued || !leaf.Equal(w.issued[issued-1]) {
		w.t.Fatalf("%d were issued, want %d and the last in use: %v, %s", len(w.issued), issued, err, r.failure)
	}
	for _, n := range revoked {
		if w.revoked[serial(w.issued[n-1])] != acme.ReasonKeyCompromise {
			w.t.Errorf("certificate %d is not revoked: %s", n, r.revokeFailure)
		}
	}
	if len(w.revoked) != len(revoked) {
		w.t.Errorf("revoked: %v, want %v", w.revoked, revoked)
	}
}

// once runs f before the next request of a kind.
func (w *world) once(kind string, f func(res http.ResponseWriter) (answered bool)) {
	w.before[kind] = func(res http.ResponseWriter) bool {
		delete(w.before, kind)
		return f(res)
	}
}

func refuse(res http.ResponseWriter, status int, kind string) bool {
	res.Header().Set("Content-Type", "application/problem+json")
	res.WriteHeader(status)
	fmt.Fprintf(res, `{"type": %q, "detail": "as the test says"}`, acme.ProblemTypeNamespace+kind)
	return true
}

func refusing(status int, kind, retryAfter string) func(http.ResponseWriter) bool {
	return func(res http.ResponseWriter) bool {
		res.Header().Set("Retry-After", retryAfter)
		return refuse(res, status, kind)
	}
}

func readSigned(body []byte) (s signed) {
	var outer struct{ Protected, Payload string }
	_ = json.Unmarshal(body, &outer) // a GET has none
	header, _ := base64.RawURLEncoding.DecodeString(outer.Protected)
	_ = json.Unmarshal(header, &s)
	s.payload, _ = base64.RawURLEncoding.DecodeString(outer.Payload)
	return s
}

// bytesOf returns a member of the payload.
func (s signed) bytesOf(name string) []byte {
	var members map[string]any
	_ = json.Unmarshal(s.payload, &members)
	b, _ := base64.RawURLEncoding.DecodeString(fmt.Sprint(members[name]))
	return b
}

func (w *world) url(kind string, n int) string { return fmt.Sprintf("%s/%s/%d", w.base, kind, n) }

// ServeHTTP answers paths of the form /BASE/KIND/NUMBER.
func (w *world) ServeHTTP(res http.ResponseWriter, req *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	parts := strings.Split(req.URL.Path, "/")
	kind := parts[2]
	body, _ := io.ReadAll(req.Body)

	res.Header().Set("Replay-Nonce", rand.Text())
	res.Header().Set("Content-Type", "application/json")
	w.asked[kind]++
	if f := w.before[kind]; f != nil && f(res) {
		return
	}
	if doc := w.answer(res, kind, parts[len(parts)-1], readSigned(body)); doc != nil {
		_ = json.NewEncoder(res).Encode(doc)
	}
}

func (w *world) answer(res http.ResponseWriter, kind, id string, s signed) any {
	switch kind {
	case "dir":
		d := acme.Directory{
			NewNonce: w.url("nonce", 0), NewAccount: w.url("account", 0), NewOrder: w.url("place", 0),
			RevokeCert: w.url("revoke", 0), KeyChange: w.url("rollover", 0),
		}
		if w.window != nil {
			d.RenewalInfo = w.url("advice", 0)
		}
		return d
	case "nonce":
		return nil
	case "account":
		return w.register(res, s)
	case "rollover":
		inner := readSigned(s.payload)
		var change struct{ OldKey json.RawMessage }
		_ = json.Unmarshal(inner.payload, &change)
		w.accounts[string(inner.JWK)] = w.accounts[string(change.OldKey)]
		delete(w.accounts, string(change.OldKey))
		return nil
	case "place":
		return w.place(res, s)
	case "advice":
		return w.advise(res, id)
	case "revoke":
		leaf, _ := x509.ParseCertificate(s.bytesOf("certificate"))
		var request struct{ Reason int }
		if _ = json.Unmarshal(s.payload, &request); w.revoked[serial(leaf)] != 0 {
			refuse(res, http.StatusBadRequest, "alreadyRevoked")
		}
		w.revoked[serial(leaf)] = request.Reason
		return nil
	}

	n, _ := strconv.Atoi(id)
	if w.orders[n].account != s.KID {
		refuse(res, http.StatusNotFound, "malformed")
		return nil
	}
	return w.answerFor(res, kind, n, s)
}

func (w *world) register(res http.ResponseWriter, s signed) any {
	key := string(s.JWK)
	switch {
	case w.accounts[key] < 0:
		refuse(res, http.StatusForbidden, "unauthorized")
		return nil
	case w.accounts[key] > 0:
	case strings.Contains(string(s.payload), "onlyReturnExisting"):
		refuse(res, http.StatusBadRequest, "accountDoesNotExist")
		return nil
	default:
		w.accounts[key] = w.asked["account"]
	}
	res.Header().Set("Location", w.url("accounts", w.accounts[key]))
	return acme.Account{Status: acme.StatusValid}
}

func (w *world) place(res http.ResponseWriter, s signed) any {
	o, n := &fakeOrder{account: s.KID}, len(w.orders)
	_ = json.Unmarshal(s.payload, &o.Order)
	for _, other := range w.orders {
		if o.Replaces != "" && o.Replaces == other.Replaces {
			refuse(res, http.StatusConflict, "alreadyReplaced")
			return nil
		}
	}

	o.Status, o.Authorizations, o.Finalize = acme.StatusPending, []string{w.url("authz", n)}, w.url("finalize", n)
	w.orders = append(w.orders, o)
	res.Header().Set("Location", w.url("order", n))
	return o.Order
}

func (w *world) advise(res http.ResponseWriter, id string) any {
	var info acme.RenewalInfo
	for _, leaf := range w.issued {
		if own, _ := acme.ARIUniqueIdentifier(leaf); own == id {
			info.SuggestedWindow.Start, info.SuggestedWindow.End = w.window(leaf)
		}
	}
	res.Header().Set("Retry-After", "10800")
	return info
}

func (w *world) answerFor(res http.ResponseWriter, kind string, n int, s signed) any {
	o := w.orders[n]
	challenge := acme.Challenge{
		Type: acme.ChallengeTypeHTTP01, URL: w.url("challenge", n), Token: fmt.Sprint("t", n), Status: acme.StatusPending,
	}

	switch kind {
	case "authz":
		return acme.Authorization{
			Status: acme.StatusPending, Identifier: o.Identifiers[0], Challenges: []acme.Challenge{challenge},
		}
	case "challenge":
		o.told = true
		return challenge
	case "certificate":
		res.Header().Set("Content-Type", "application/pem-certificate-chain")
		_ = pem.Encode(res, &pem.Block{Type: certificateBlock, Bytes: o.leaf.Raw})
		return nil
	case "finalize":
		o.Status, o.leaf = acme.StatusProcessing, w.issue(s.bytesOf("csr"))
	}

	switch {
	case o.Status == w.slow:
		res.Header().Set("Retry-After", "600")
	case o.Status == acme.StatusProcessing:
		o.Status, o.Certificate = acme.StatusValid, w.url("certificate", n)
	case o.Status == acme.StatusPending && o.told:
		o.Status = acme.StatusInvalid
		if strings.HasPrefix((&Keeper{cfg: w.cfg}).proof(shop, challenge.Token), challenge.Token+".") {
			o.Status = acme.StatusReady
		}
	}
	return o.Order
}

func (w *world) issue(csr []byte) *x509.Certificate {
	request, _ := x509.ParseCertificateRequest(csr)
	keyPEM, _ := newKey()
	key, _ := keyIn(keyPEM)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(int64(len(w.issued) + 1)), DNSNames: request.DNSNames,
		NotBefore: w.now, NotAfter: w.now.Add(w.life), AuthorityKeyId: []byte("fake"),
	}
	der, _ := x509.CreateCertificate(rand.Reader, template, template, request.PublicKey, key)
	leaf, _ := x509.ParseCertificate(der)
	w.issued = append(w.issued, leaf)
	return leaf
}
