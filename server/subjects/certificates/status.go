package certificates

import (
	"context"
	"slices"
	"time"

	"pogod/internal/certificate"
	"pogod/server/api"
	"pogod/server/config"
)

func (s *subject) status(_ context.Context, st *api.Status) error {
	st.Node.Certificates = slices.Clone(s.fromFiles())
	for _, d := range s.Domains() {
		if d.Expires.IsZero() {
			st.Node.Uncertified = append(st.Node.Uncertified, d.Domain)
		} else {
			doc := api.Certificate{Of: d.Domain, ValidFrom: d.From, ExpiresAt: d.Expires}
			st.Node.Certificates = append(st.Node.Certificates, doc)
		}
	}
	return nil
}

// readEvery is how often the files are read while nobody asks for the status.
const readEvery = time.Minute

func (s *subject) probe() {
	if time.Since(s.probed) >= readEvery {
		s.probed = time.Now()
		s.fromFiles()
	}
}

// fromFiles returns the configured certificates, with their expiry times. It skips one that
// cannot be read: the server that uses it reports that.
func (s *subject) fromFiles() (all []api.Certificate) {
	cfg := s.Current()
	for _, c := range []struct {
		of string
		config.TLS
	}{{"[web] tls", cfg.Web.TLS}, {"[admin] tls", cfg.Admin.TLS}, {"[websocket] tls", cfg.Websocket.TLS}} {
		first, err := certificate.First(c.Cert)
		if err != nil {
			continue
		}

		// Servers do not replace a valid certificate with an expired one.
		doc := api.Certificate{Of: c.of, ValidFrom: first.NotBefore.UTC(), ExpiresAt: first.NotAfter.UTC()}
		if time.Now().Before(doc.ExpiresAt) {
			s.validUntil.Store(c.Cert, doc.ExpiresAt)
		} else if former, ok := s.validUntil.Load(c.Cert); ok && time.Now().Before(former.(time.Time)) {
			doc.FormerUntil = former.(time.Time)
		}
		all = append(all, doc)
	}

	s.files.Set(all)
	return all
}
