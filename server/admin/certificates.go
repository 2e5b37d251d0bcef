package admin

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/server/config"
	"pogod/server/web/https"
)

// The paths of the certificates of [web] domains.
const (
	CertificatesPath = "/api/v1/certificates"
	ReplacePath      = CertificatesPath + "/replace"
)

const maxRequestID = 64 // bytes

// Certificates is the part of Service that has the certificates of [web] domains. Its methods are those of
// https.Catalog.
type Certificates interface {
	DomainCertificates() ([]https.Entry, error)
	ReplaceCertificate(ctx context.Context, r https.Replacement) (https.Entry, error)
}

// DomainList is the answer at CertificatesPath.
type DomainList struct {
	Domains []Domain `json:"domains"` // by name
}

// Domain is what the cluster has for a domain. It never has a key.
type Domain struct {
	Domain     string `json:"domain"`
	Authority  string `json:"authority"`
	Configured bool   `json:"configured"` // this node has the domain

	Serial      string    `json:"serial"` // "": there is no certificate
	ValidFrom   time.Time `json:"valid_from,omitzero"`
	ExpiresAt   time.Time `json:"expires_at,omitzero"`
	NextOrderAt time.Time `json:"next_order_at"`
	Held        bool      `json:"held"` // the authority has asked for a pause

	Replacing bool   `json:"replacing"`
	Revoking  int    `json:"revoking"` // keys whose certificates are yet to be revoked
	Failure   string `json:"failure"`  // of the last order, or else of the last revocation
}

// Replacement is the body at ReplacePath.
type Replacement struct {
	Domain string `json:"domain"`
	Revoke bool   `json:"revoke,omitempty"`
	ID     string `json:"id,omitempty"` // lets a request be repeated
}

func domainOf(e https.Entry) Domain {
	return Domain{
		Domain: e.Domain, Authority: e.Authority, Configured: e.Configured,
		Serial: e.Serial, ValidFrom: e.From, ExpiresAt: e.Expires, NextOrderAt: e.NextOrder, Held: e.Held,
		Replacing: e.Replacing, Revoking: e.Revoking, Failure: e.Failure,
	}
}

func (s *Server) certificateRoutes() []route {
	return []route{
		{"GET", CertificatesPath, readers, statusTimeout, s.domains},
		{"POST", ReplacePath, admins | withBody, changeTimeout, s.replaceCertificate},
	}
}

func (s *Server) domains(*call) (any, error) {
	entries, err := s.service.DomainCertificates()
	doc := DomainList{Domains: []Domain{}}
	for _, e := range entries {
		doc.Domains = append(doc.Domains, domainOf(e))
	}
	return doc, err
}

func (s *Server) replaceCertificate(c *call) (any, error) {
	var r https.Replacement
	err := c.readMembers(required(textMember("domain", &r.Domain)),
		notNull("revoke", "true or false", &r.Revoke), textMember("id", &r.ID))
	if err != nil {
		return nil, err
	}
	if r.Domain, err = config.DomainName(r.Domain); err != nil {
		return nil, badRequest(`domain must be a name of [web] domains, such as "shop.example"`)
	}
	if len(r.ID) > maxRequestID {
		return nil, badRequest("id must have at most %d bytes", maxRequestID)
	}
	c.record("domain", r.Domain, "revoke", r.Revoke)

	entry, err := s.service.ReplaceCertificate(c.ctx, r)
	subject := fmt.Sprint("domain ", r.Domain)
	switch {
	case errors.Is(err, https.ErrUnknown):
		return nil, fail(fasthttp.StatusNotFound, "%s: %v", subject, err)
	case errors.Is(err, https.ErrUnrevoked), errors.Is(err, command.ErrHeldBack):
		return nil, fail(fasthttp.StatusConflict, "%s: %v", subject, err)
	case err != nil && !errors.Is(err, command.ErrNotAccepted):
		return nil, fail(fasthttp.StatusGatewayTimeout,
			"%s: %v. The request may have been stored: repeat it with the same id", subject, err)
	}
	return domainOf(entry), refused(subject, err)
}
