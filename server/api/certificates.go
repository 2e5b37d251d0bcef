package api

import "time"

// The operations on the certificates of [web] domains.
var (
	ListCertificates = get[DomainList](v1+"/certificates", Readers, Route{
		ID: "listCertificates", Tag: "certificates", Summary: "List the certificates of the domains",
		Description: "It has the domains of this node, and others for which the cluster has ordered. It shows no key.",
	})
	ReplaceCertificate = post[Replacement, Domain](v1+"/certificates/replace", Admins, Route{
		ID: "replaceCertificate", Tag: "certificates", Summary: "Order a certificate with a new key",
		Description: "It stores the request, which the nodes with the domain then carry out. That is done when the " +
			"list shows neither replacing nor revoking. It answers 409 below feature level 3, and with revoke while " +
			"ten keys of the domain wait for their revocation.",
		Example:  `{"domain":"shop.example","revoke":true,"id":"leak-of-may"}`,
		Problems: []int{400, 404, 409, 504}, Success: "The request is stored.",
	})
)

// DomainList is the answer of ListCertificates.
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

// Replacement is the body of ReplaceCertificate.
type Replacement struct {
	Domain string `json:"domain"`
	Revoke bool   `json:"revoke,omitempty"`
	ID     string `json:"id,omitempty"` // lets a request be repeated
}
