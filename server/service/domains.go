package service

import (
	"context"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/server/config"
	"pogod/server/watch/notices"
	"pogod/server/web/https"
	"pogod/vault"
)

// Domains is what the admin endpoint and the notices know of the certificates, also on a node without domains.
type Domains struct {
	Current func() *config.Config // the configuration in effect
	Vault   func() *vault.Client
	Now     func() int64                // cluster time
	CatchUp func(context.Context) error // waits until the node has the leader's state
}

func (d Domains) catalog() https.Catalog {
	return https.Catalog{Settings: &d.Current().Web.HTTPS, Vault: d.Vault(), Now: d.Now}
}

// DomainCertificates implements admin.Certificates.
func (d Domains) DomainCertificates() ([]https.Entry, error) { return d.catalog().List() }

// ReplaceCertificate implements admin.Certificates. A node that lags might not know the domain, or the feature level.
func (d Domains) ReplaceCertificate(ctx context.Context, r https.Replacement) (https.Entry, error) {
	if err := d.CatchUp(ctx); err != nil {
		return https.Entry{}, fmt.Errorf("%w: %w", command.ErrNotAccepted, err)
	}
	return d.catalog().Replace(ctx, r)
}

// Urgent returns the certificates that need a notice.
func (d Domains) Urgent() []notices.Certificate {
	return lists.Map(d.catalog().Urgent(), func(e https.Entry) notices.Certificate {
		return notices.Certificate{Domain: e.Domain, Expires: e.Expires, Failure: e.Failure}
	})
}
