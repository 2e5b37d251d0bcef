package https

import (
	"fmt"

	"pogod/internal/certificate"
	"pogod/server/config"
)

// CheckFiles returns nil if the files of [web] tls or acme_root can be loaded, or if none is configured.
func CheckFiles(w *config.Web) error {
	t := w.TLS
	if t == (config.TLS{}) {
		_, err := Roots(&w.HTTPS)
		return err
	}
	if _, err := certificate.Pair(t.Cert, t.Key); err != nil { // each web host loads it
		return fmt.Errorf("[web] tls: cannot load a certificate and its key from %s and %s: %w", t.Cert, t.Key, err)
	}
	return nil
}
