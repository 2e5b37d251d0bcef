package status

import (
	"fmt"
	"sync"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/watch/notices"
	"pogod/server/web/https"
)

// Certificates shows when the node's certificates expire: those from files, and those of [web] domains.
type Certificates struct {
	Current func() *config.Config // the configuration in effect
	Domains func() []https.Status // nil without domains

	validUntil sync.Map // by file, the time.Time at which its last valid certificate expires
}

// fromFiles returns the configured certificates, with their expiry times. It skips one that
// cannot be read: the server that uses it reports that.
func (cs *Certificates) fromFiles() (all []api.Certificate) {
	cfg := cs.Current()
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
			cs.validUntil.Store(c.Cert, doc.ExpiresAt)
		} else if former, ok := cs.validUntil.Load(c.Cert); ok && time.Now().Before(former.(time.Time)) {
			doc.FormerUntil = former.(time.Time)
		}
		all = append(all, doc)
	}
	return all
}

// noteEnds says that a certificate expires soon or has expired. Otherwise it returns "".
func noteEnds(c api.Certificate, now time.Time) string {
	switch left := c.ExpiresAt.Sub(now); {
	case !c.FormerUntil.IsZero():
		return fmt.Sprintf("the certificate in the files of %s expired at %s: the node keeps the previous "+
			"one until %s or a restart. Put a valid one into the files; pogod reloads them",
			c.Of, c.ExpiresAt.Format(time.RFC3339), c.FormerUntil.Format(time.RFC3339))
	case left <= 0:
		return fmt.Sprintf("the certificate of %s expired at %s: clients refuse it. "+
			"Put a new one into its files; pogod reloads them", c.Of, c.ExpiresAt.Format(time.RFC3339))
	case certificate.EndsSoon(c.ValidFrom, c.ExpiresAt, now):
		return fmt.Sprintf("the certificate of %s expires at %s: put a new one into its files; pogod reloads them",
			c.Of, c.ExpiresAt.Format(time.RFC3339))
	}
	return ""
}

func (cs *Certificates) domains() []https.Status {
	if cs.Domains == nil {
		return nil
	}
	return cs.Domains()
}

func (cs *Certificates) domainNotes() []string {
	return lists.Map(cs.domains(), func(d https.Status) string { return d.Note })
}

// all returns those from files, and those of domains.
func (cs *Certificates) all() []api.Certificate {
	all := cs.fromFiles()
	for _, d := range cs.domains() {
		if !d.Expires.IsZero() {
			all = append(all, api.Certificate{Of: d.Domain, ValidFrom: d.From, ExpiresAt: d.Expires})
		}
	}
	return all
}

func (cs *Certificates) domainsWithoutCertificate() (names []string) {
	for _, d := range cs.domains() {
		if d.Expires.IsZero() {
			names = append(names, d.Domain)
		}
	}
	return names
}

// UrgentCertificates returns those that need a notice.
func UrgentCertificates(catalog https.Catalog) []notices.Certificate {
	return lists.Map(catalog.Urgent(), func(e https.Entry) notices.Certificate {
		return notices.Certificate{Domain: e.Domain, Expires: e.Expires, Failure: e.Failure}
	})
}
