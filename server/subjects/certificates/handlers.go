package certificates

import (
	"context"
	"errors"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/web/https"
)

const maxRequestID = 64 // bytes

// Catalog is what the subject needs of https.Catalog.
type Catalog interface {
	List() ([]https.Entry, error)
	Replace(ctx context.Context, r https.Replacement) (https.Entry, error)
}

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListCertificates, s.domains),
		call.WithBody(api.ReplaceCertificate, s.replaceCertificate),
	}
}

func (s *subject) domains(*call.Call) (api.DomainList, error) {
	entries, err := s.Catalog().List()
	return api.DomainList{Domains: lists.Map(entries, domainOf)}, err
}

func (s *subject) replaceCertificate(c *call.Call, asked api.Replacement) (api.Domain, error) {
	domain, err := config.DomainName(asked.Domain)
	if err != nil {
		return api.Domain{}, call.BadRequest(`domain must be a name of [web] domains, such as "shop.example"`)
	}
	if len(asked.ID) > maxRequestID {
		return api.Domain{}, call.BadRequest("id must have at most %d bytes", maxRequestID)
	}
	c.Record("domain", domain, "revoke", asked.Revoke)

	// A node that lags might not know the domain.
	subject := "domain " + domain
	if err := s.CatchUp(c.Ctx); err != nil {
		return api.Domain{}, call.RefusedForLag(subject, err)
	}

	entry, err := s.Catalog().Replace(c.Ctx, https.Replacement{Domain: domain, Revoke: asked.Revoke, ID: asked.ID})
	switch {
	case errors.Is(err, https.ErrUnknown):
		return api.Domain{}, call.Fail(fasthttp.StatusNotFound, "%s: %v", subject, err)
	case errors.Is(err, https.ErrUnrevoked):
		return api.Domain{}, call.Fail(fasthttp.StatusConflict, "%s: %v", subject, err)
	case err != nil && !errors.Is(err, command.ErrNotAccepted):
		return api.Domain{}, call.Fail(fasthttp.StatusGatewayTimeout,
			"%s: %v. The request may have been stored: repeat it with the same id", subject, err)
	}
	return domainOf(entry), call.Refused(subject, err)
}

func domainOf(e https.Entry) api.Domain {
	return api.Domain{
		Domain: e.Domain, Authority: e.Authority, Configured: e.Configured,
		Serial: e.Serial, ValidFrom: e.From, ExpiresAt: e.Expires, NextOrderAt: e.NextOrder, Held: e.Held,
		Replacing: e.Replacing, Revoking: e.Revoking, Failure: e.Failure,
	}
}
