package https

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io/fs"
	"net"
	"path"
	"slices"
	"strings"

	"github.com/caddyserver/certmagic"
	"go.uber.org/zap"

	"pogod/internal/certificate"
	"pogod/server/config"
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

// issue asks the authority once, with a new key.
func (o *order) issue(ctx context.Context) (record, error) {
	issuer, err := o.issuer(ctx)
	if err != nil {
		return record{}, err
	}
	request, key, err := newRequest(o.domain)
	if err != nil {
		return record{}, err
	}
	issued, err := issuer.Issue(ctx, request)
	if err != nil {
		return record{}, err
	}

	pem := slices.Concat(key, issued.Certificate)
	pair, err := tls.X509KeyPair(pem, pem)
	if err != nil {
		return record{}, fmt.Errorf("the authority's certificate cannot be used: %w", err)
	}
	return record{pem: pem, from: pair.Leaf.NotBefore.UnixMilli(), until: pair.Leaf.NotAfter.UnixMilli()}, nil
}

func (o *order) issuer(ctx context.Context) (*certmagic.ACMEIssuer, error) {
	roots, err := Roots(o.settings)
	if err != nil {
		return nil, err
	}

	// certmagic finds the plain port in use, and so leaves the challenge to it.
	plain, quiet := o.Plain.Addr().(*net.TCPAddr), zap.NewNop()
	issuer := certmagic.NewACMEIssuer(&certmagic.Config{Storage: store{o}, Logger: quiet}, certmagic.ACMEIssuer{
		CA: o.settings.Directory, TrustedRoots: roots, Email: o.settings.Email, Agreed: true, Logger: quiet,
		DisableTLSALPNChallenge: true, ListenHost: plain.IP.String(), AltHTTPPort: plain.Port,
	})
	return issuer, issuer.PreCheck(ctx, []string{o.domain}, false)
}

func newRequest(domain string) (request *x509.CertificateRequest, keyPEM []byte, err error) {
	key, err := certmagic.DefaultKeyGenerator.GenerateKey()
	if err != nil {
		return nil, nil, err
	}
	if keyPEM, err = certmagic.PEMEncodePrivateKey(key); err != nil {
		return nil, nil, err
	}
	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: []string{domain}}, key)
	if err != nil {
		return nil, nil, err
	}
	request, err = x509.ParseCertificateRequest(der)
	return request, keyPEM, err
}

// store is the certmagic.Storage of one order. The order has the turn, so it needs no further lock, and its node has
// all that was stored before.
type store struct{ o *order }

// vaultKey gives all challenges one key, so that dead orders leave at most one behind.
func vaultKey(key string) string {
	if path.Base(path.Dir(key)) == "challenge_tokens" {
		return challengeKey
	}
	return key
}

func (store) Lock(context.Context, string) error   { return nil }
func (store) Unlock(context.Context, string) error { return nil }

func (s store) Store(ctx context.Context, key string, value []byte) error {
	return s.o.set(ctx, vaultKey(key), value)
}

func (s store) Delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, endWithin) // certmagic also cleans up in a shutdown
	defer cancel()
	return s.Store(ctx, key, nil)
}

func (s store) Load(_ context.Context, key string) ([]byte, error) {
	all, err := s.o.Vault.Read()
	if value, ok := all[vaultKey(key)]; ok || err != nil {
		return value, err
	}
	return nil, fs.ErrNotExist
}

func (s store) Exists(ctx context.Context, key string) bool {
	_, err := s.Load(ctx, key)
	return err == nil
}

func (s store) Stat(ctx context.Context, key string) (certmagic.KeyInfo, error) {
	if below, _ := s.List(ctx, key, false); len(below) > 0 { // Load has the same errors
		return certmagic.KeyInfo{Key: key}, nil
	}
	value, err := s.Load(ctx, key)
	return certmagic.KeyInfo{Key: key, Size: int64(len(value)), IsTerminal: true}, err
}

func (s store) List(_ context.Context, dir string, recursive bool) (keys []string, err error) {
	all, err := s.o.Vault.Read()
	for key := range all {
		if rest, ok := strings.CutPrefix(key, dir+"/"); ok {
			if !recursive {
				rest, _, _ = strings.Cut(rest, "/")
			}
			keys = append(keys, dir+"/"+rest)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys), err
}
