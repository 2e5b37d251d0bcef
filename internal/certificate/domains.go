package certificate

import (
	"crypto/tls"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
)

// Source chooses the certificate of a connection.
type Source interface {
	Get(hello *tls.ClientHelloInfo) (*tls.Certificate, error)
}

// Domains has a certificate for each of some domains. Their files may appear later.
type Domains struct {
	byName map[string]*Certificate
	first  *Certificate
}

// DomainFile returns the path of the file with a domain's certificate and key. It has no extension, because a domain
// may be almost as long as the name of a file.
func DomainFile(dir, domain string) string { return filepath.Join(dir, domain) }

// ForDomains serves one or more domains from their files in dir.
func ForDomains(dir string, names []string, log *slog.Logger) *Domains {
	byName := map[string]*Certificate{}
	for _, name := range names {
		file := DomainFile(dir, name)
		byName[name] = &Certificate{what: name, cert: file, key: file, log: log, every: lookEvery}
	}
	return &Domains{byName: byName, first: byName[names[0]]}
}

// Get is a tls.Config's GetCertificate. A client that names none of the domains gets the certificate of the first,
// because health checks connect by address.
func (d *Domains) Get(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	c, ok := d.byName[strings.ToLower(hello.ServerName)]
	if !ok {
		c = d.first
	}
	if pair, err := c.Get(hello); pair != nil || err != nil {
		return pair, err
	}
	return nil, fmt.Errorf("%s has no certificate yet", c.what)
}
