package https

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"pogod/internal/certificate"
	"pogod/internal/webhook"
	"pogod/server/config"
)

const (
	answerWithin = 30 * time.Second
	maxAnswer    = 1 << 20 // bytes
)

// Roots returns the certificates by which the authority's server is trusted. nil means those of the system.
func Roots(s *config.HTTPS) (roots *x509.CertPool, err error) {
	if s.Roots != "" && s.On() {
		if roots, err = certificate.Authorities(s.Roots); err != nil {
			return nil, fmt.Errorf("[web] acme_root: %w", err)
		}
	}
	return roots, nil
}

// authority is the client of one request. It sees each answer, because acmez passes on no Retry-After.
type authority struct {
	*acme.Client
	transport *http.Transport

	status     int           // of the last answer; 0 if the last request got none
	retryAfter time.Duration // likewise
	pause      time.Duration // what the authority has asked for with a refusal
	closed     error         // why no further request is sent
}

func newAuthority(s *config.HTTPS) *authority {
	roots, err := Roots(s)
	a := &authority{
		transport: &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{RootCAs: roots}},
		closed:    err,
	}
	a.Client = &acme.Client{
		Directory: s.Directory, UserAgent: "pogod", HTTPClient: &http.Client{Transport: a, Timeout: answerWithin},
		PollTimeout: -1, // acmez must not wait for an order: see ordering.wait
	}
	return a
}

func (a *authority) close() { a.transport.CloseIdleConnections() }

// RoundTrip sends nothing after a refusal with Retry-After, which acmez would repeat at once.
func (a *authority) RoundTrip(req *http.Request) (*http.Response, error) {
	if a.closed != nil {
		return nil, a.closed
	}
	a.status, a.retryAfter = 0, 0
	res, err := a.transport.RoundTrip(req)
	if err != nil {
		return nil, err
	}

	a.status, a.retryAfter = res.StatusCode, retryAfter(res.Header)
	busy := res.StatusCode == http.StatusTooManyRequests || res.StatusCode >= http.StatusInternalServerError
	if busy && a.retryAfter > 0 {
		a.pause = a.retryAfter
		a.closed = fmt.Errorf("the authority answers %d, and asks for a pause of %s", res.StatusCode, a.pause)
	}
	res.Body = http.MaxBytesReader(nil, res.Body, maxAnswer)
	return res, nil
}

// retryAfter reads that header, up to longestHold.
func retryAfter(h http.Header) time.Duration {
	return min(webhook.AskedPause(h, time.Now()), longestHold)
}

// chain fetches the certificates of a valid order, in PEM.
func (a *authority) chain(ctx context.Context, account acme.Account, o acme.Order) ([]byte, error) {
	chains, err := a.GetCertificateChain(ctx, account, o.Certificate)
	if err != nil {
		return nil, fmt.Errorf("fetching the certificate: %w", err)
	}
	return chains[0].ChainPEM, nil
}

// isTemporary reports whether the last request has failed by a time-out or a server error. RFC 9773 counts all else as
// lasting, even a failure of DNS.
func (a *authority) isTemporary(err error) bool {
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return false
	}
	failure, ok := errors.AsType[net.Error](err)
	return ok && failure.Timeout() || a.status >= http.StatusInternalServerError
}

// isRefusal reports whether the authority has answered that a request is wrong, so that a repeat cannot help.
func isRefusal(err error) bool {
	p, ok := errors.AsType[acme.Problem](err)
	return ok && p.Status < http.StatusInternalServerError && p.Status != http.StatusTooManyRequests &&
		p.Type != acme.ProblemTypeBadNonce && p.Type != acme.ProblemTypeRateLimited
}

func isProblem(err error, kind string) bool {
	p, ok := errors.AsType[acme.Problem](err)
	return ok && p.Type == kind
}
