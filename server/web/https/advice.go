package https

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/mholt/acmez/v3/acme"
)

const (
	adviceEvery  = 6 * time.Hour // unless the authority says otherwise
	adviceWithin = 20 * time.Second
)

// askAdvice asks the authority when to renew the certificate (RFC 9773). After a failure, the last advice stands.
func (e *acmeRequest) askAdvice(life, ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, adviceWithin)
	defer cancel()
	advice, err := e.authority.advice(ctx, e.found.pem)
	if life.Err() != nil {
		return nil
	}

	again := e.advicePause(err)
	switch {
	case err != nil && !errors.Is(err, acme.ErrUnsupported):
		e.Log.Info("the authority does not say when to renew", "domain", e.domain, "error", failureText(err),
			"again_in", again)
	case advice.ExplanationURL != "":
		e.Log.Info("the authority explains when to renew", "domain", e.domain, "url", advice.ExplanationURL)
	}

	return e.edit(life, func(r *record) {
		if r.from != e.found.from { // a late order has brought another certificate
			return
		}
		r.adviceAt = e.Now() + again.Milliseconds()
		if advice.HasWindow() {
			r.follow(advice)
		}
	})
}

// advicePause returns when to ask again after a request that ended with err (RFC 9773, section 4.3). The Retry-After of
// a failure can only make the pause longer.
func (e *acmeRequest) advicePause(err error) time.Duration {
	asked := min(e.authority.retryAfter, longestPause)
	if err != nil && e.authority.isTemporary(err) {
		return max(e.backoff.next(e.key, e.Now()), asked)
	}

	e.backoff.reset(e.key)
	if err != nil {
		return max(adviceEvery, asked)
	}
	return max(cmp.Or(asked, adviceEvery), leastPause)
}

// advice fetches the window for a certificate in PEM, and selects a time in it. It sends one request, where acmez's
// GetRenewalInfo would repeat a failed one up to eight times within seconds.
func (a *authority) advice(ctx context.Context, pem []byte) (acme.RenewalInfo, error) {
	var info acme.RenewalInfo
	req, err := a.adviceRequest(ctx, pem)
	if err != nil {
		return info, err
	}
	res, err := a.HTTPClient.Do(req)
	if err != nil {
		return info, err
	}
	defer func() { _ = res.Body.Close() }() // it was only read

	if res.StatusCode != http.StatusOK {
		return info, fmt.Errorf("it answers %s", res.Status)
	}
	if err := json.NewDecoder(res.Body).Decode(&info); err != nil {
		return acme.RenewalInfo{}, fmt.Errorf("reading its answer: %w", err)
	}
	window := info.SuggestedWindow
	if !info.HasWindow() || !window.End.After(window.Start) {
		return acme.RenewalInfo{}, errors.New("its answer has no valid window")
	}

	info.SelectedTime = window.Start.Add(rand.N(window.End.Sub(window.Start)))
	return info, nil
}

// adviceRequest fails with acme.ErrUnsupported if the authority gives no advice.
func (a *authority) adviceRequest(ctx context.Context, pem []byte) (*http.Request, error) {
	directory, err := a.GetDirectory(ctx)
	if err != nil {
		return nil, err
	}
	if directory.RenewalInfo == "" {
		return nil, acme.ErrUnsupported
	}

	leaf, err := leafIn(pem)
	if err != nil {
		return nil, err
	}
	id, err := acme.ARIUniqueIdentifier(leaf)
	if err != nil {
		return nil, err
	}

	req, err := http.NewRequestWithContext(ctx, http.MethodGet, directory.RenewalInfo+"/"+id, nil)
	if err == nil {
		req.Header.Set("User-Agent", a.UserAgent)
	}
	return req, err
}

// follow takes a random time within the window, and keeps it while the window has it. It leaves a new certificate
// alone for a while, so that an authority that always says "now" does not get an order each second.
func (r *record) follow(advice acme.RenewalInfo) {
	window := advice.SuggestedWindow
	if r.advised >= window.Start.UnixMilli() && r.advised <= window.End.UnixMilli() {
		return
	}
	earliest := r.began + min(urgentPause.Milliseconds(), (r.until-r.from)/3)
	r.advised = max(advice.SelectedTime.UnixMilli(), earliest)
}
