package config

import (
	"errors"
	"fmt"
	"net/mail"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/idna"
)

const (
	maxDomains  = 100
	maxACMEText = 254 // bytes of an address
	letsEncrypt = "https://acme-v02.api.letsencrypt.org/directory"
)

// HTTPS has the keys of [web] for automatic certificates.
type HTTPS struct {
	Domains       []string // in ASCII and lower case, each once
	Listen, Plain string   // with TLS, and without
	Email         string
	Directory     string // the URL of the authority
	Roots         string // a PEM file; "": those of the system
}

// On reports whether there are domains. Otherwise the other keys have no effect.
func (h *HTTPS) On() bool { return len(h.Domains) > 0 }

// Listener is an address, and the key that sets it.
type Listener struct{ Key, Address string }

// Listeners returns the address of the pages and then, with domains, that of the plain port.
func (w *Web) Listeners() []Listener {
	if !w.Enabled {
		return nil
	}
	if w.HTTPS.On() {
		return []Listener{{"[web] https_listen", w.HTTPS.Listen}, {"[web] plain_listen", w.HTTPS.Plain}}
	}
	return []Listener{{"[web] listen", w.Listen}}
}

func (h *HTTPS) keys() []key {
	return []key{
		row("domains", domains(&h.Domains), NewPHP,
			"Serve these names over HTTPS, with certificates that pogod orders and renews."),
		row("https_listen", address(&h.Listen, ":443", aListener), Restart,
			"With domains, the address of the web server, in place of listen."),
		row("plain_listen", address(&h.Plain, ":80", aListener), Restart,
			"With domains, the address that answers the authority's challenges and redirects to HTTPS."),
		row("acme_email", text(&h.Email, "", must("an e-mail address", checkEmail)), Live,
			"Where the certificate authority can reach you."),
		row("acme_directory", text(&h.Directory, letsEncrypt, must("an https URL", checkAuthority)), Live,
			"The ACME directory of the certificate authority."),
		row("acme_root", path(&h.Roots, "", aPath).optional("the system's"), Live,
			"A PEM file with the root certificates by which acme_directory is trusted."),
	}
}

// domains decodes names as people type them. Spellings of the same name count once.
func domains(to *[]string) field {
	bounds := fmt.Sprintf("at most %d names, no wildcards", maxDomains)
	return newField(to, nil, "list of strings", bounds, func(d *decoder, key string, v *value) error {
		for _, item := range v.items {
			if item.kind != kindString {
				return d.wrong("an entry of "+key, item, "a string in quotes")
			}
			name, err := DomainName(item.text)
			if item.unset != nil {
				name = item.text
			} else if err != nil {
				return d.refuse(key, item, err)
			}

			if !slices.Contains(*to, name) {
				*to = append(*to, name)
			}
			if len(*to) > maxDomains {
				return d.refuse(key, item, fmt.Errorf("must have at most %d names", maxDomains))
			}
		}
		return nil
	}).only(kindArray, `a list, such as ["shop.example"]`)
}

var domainRules = idna.New(idna.MapForLookup(), idna.BidiRule(), idna.VerifyDNSLength(true))

// DomainName returns a domain as [web] domains has it: in ASCII and lower case.
func DomainName(given string) (string, error) {
	bare := strings.TrimSuffix(strings.TrimSpace(given), ".")
	_, notAddress := netip.ParseAddr(strings.Trim(bare, "[]"))
	name, err := domainRules.ToASCII(bare)

	switch {
	case notAddress == nil:
		return "", fmt.Errorf("must have names, not the address %q: for an address, use tls", given)
	case strings.Contains(bare, "*"):
		return "", fmt.Errorf("cannot have the wildcard %q: list each name, or use tls", given)
	case strings.ContainsAny(bare, ":/"):
		return "", fmt.Errorf(`must have names without scheme, port or path, such as "shop.example", not %q`, given)
	case err != nil || !strings.Contains(name, ".") || strings.HasSuffix(name, "."):
		return "", fmt.Errorf(`must have full domain names, such as "shop.example", not %q`, given)
	}
	return name, nil
}

func checkEmail(text string) error {
	if a, err := mail.ParseAddress(text); text != "" && (err != nil || a.Address != text || len(text) > maxACMEText) {
		return errors.New(`must be one address, such as "ada@shop.example"`)
	}
	return nil
}

func checkAuthority(text string) error {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || len(text) > maxACMEText {
		return fmt.Errorf(`must be a URL such as "https://ca.example/directory", of at most %d bytes`, maxACMEText)
	}
	return nil
}

func (d *decoder) checkDomains() error {
	w := &d.cfg.Web
	if w.HTTPS.On() && w.TLS != (TLS{}) {
		return d.blame(errors.New("must not be set beside [web] tls: remove tls for automatic certificates, "+
			"or domains for your own"), "[web] domains")
	}

	// Not for the variable, which the container image always sets.
	if from := d.sources[place{"[web]", 0, "listen"}]; w.HTTPS.On() && from.val != nil {
		d.cfg.Inert = append(d.cfg.Inert, printable(fmt.Sprintf(
			"%s: [web] listen has no effect beside domains: pages are served at https_listen, %q", from.where, w.HTTPS.Listen)))
	}
	return nil
}

// keepPorts undoes a change that turns domains on or off, and returns its name. It needs other ports, and so a restart.
func (w *Web) keepPorts(running *Web) (restart []string) {
	if w.HTTPS.On() == running.HTTPS.On() {
		return nil
	}
	w.HTTPS, w.TLS = running.HTTPS, running.TLS
	return []string{"[web] domains"}
}
