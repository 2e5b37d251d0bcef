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
			"list shows neither replacing nor revoking. It answers 409 with revoke while " +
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
	Domain     string `json:"domain"`     // in ASCII and lower case
	Authority  string `json:"authority"`  // the URL of its ACME directory
	Configured bool   `json:"configured"` // whether this node has the domain

	Serial      string    `json:"serial"`              // of the certificate, in hexadecimal; "": there is none
	ValidFrom   time.Time `json:"valid_from,omitzero"` // absent without a certificate
	ExpiresAt   time.Time `json:"expires_at,omitzero"` // absent without a certificate
	NextOrderAt time.Time `json:"next_order_at"`       // when a node orders, or goes on with an order
	Held        bool      `json:"held"`                // the authority has asked for a pause, which lasts

	Replacing bool   `json:"replacing"` // a new key was requested, and its certificate is not there yet
	Revoking  int    `json:"revoking"`  // keys whose certificates are yet to be revoked
	Failure   string `json:"failure"`   // of the last order, or else of the last revocation; "": none
}

// Replacement is the body of ReplaceCertificate.
type Replacement struct {
	Domain string `json:"domain"`

	// The keys have leaked. Their certificates are revoked once the new one is in use, and the account gets a new key.
	Revoke bool `json:"revoke,omitempty"`

	// Any text of at most 64 bytes. A request with the id of the domain's last one changes nothing, so it can be
	// repeated after a lost answer.
	ID string `json:"id,omitempty"`
}
