package remote

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/certificate"
	"pogod/internal/textfile"
	"pogod/server/cli/console"
	"pogod/server/config"
)

// maxToken is the largest token file, in bytes.
const maxToken = 4 << 10

// bearer returns the token from the flags or the environment, or "" if there is none.
func (e *Endpoint) bearer(cmd *cobra.Command) (string, error) {
	byFlag, fileByFlag := cmd.Flags().Changed("token"), cmd.Flags().Changed("token-file")
	switch {
	case byFlag && fileByFlag:
		return "", console.Usage("--token and --token-file both give a token: use one")
	case byFlag:
		return token(e.token, "--token")
	case fileByFlag:
		return tokenOf(e.tokenFile, "--token-file")
	case os.Getenv(tokenEnv) != "":
		return token(os.Getenv(tokenEnv), "the environment's "+tokenEnv)
	case os.Getenv(tokenFileEnv) != "":
		return tokenOf(os.Getenv(tokenFileEnv), "the environment's "+tokenFileEnv)
	}
	return "", nil
}

// tokenOf reads a token from a file. from is the flag or variable that has named it.
func tokenOf(file, from string) (string, error) {
	text, err := textfile.Read(file, maxToken)
	if err != nil {
		return "", console.Usage("%s: %v", from, err)
	}
	return token(string(text), from+" "+file)
}

// token checks that a text can be a token, and never shows it.
func token(text, from string) (string, error) {
	text = strings.TrimSpace(strings.TrimPrefix(text, textfile.Mark)) // "$(cat FILE)" keeps the mark
	if text == "" || strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return "", console.Usage(`%s has no token: a token is one word, as "pogod admin token" prints it`, from)
	}
	return text, nil
}

// authority trusts the authority that --admin-ca or the environment names. It returns nil if they name none.
func (e *Endpoint) authority(cmd *cobra.Command) (*tls.Config, error) {
	file, from := e.ca, "--admin-ca"
	if !cmd.Flags().Changed("admin-ca") {
		file, from = os.Getenv(caEnv), "the environment's "+caEnv
	}
	if file == "" {
		return nil, nil
	}

	pool, err := certificate.Authorities(file)
	if err != nil {
		return nil, console.Usage("%s: %v", from, err)
	}
	return &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: pool}, nil
}

// Local returns the TCP address of a configuration's node on this machine. With TLS the node must
// present exactly the certificate that the configuration names, whatever host that is for.
func (e *Endpoint) Local(cmd *cobra.Command, a config.Admin) (*Target, error) {
	host, port, err := net.SplitHostPort(a.Listen)
	if err != nil {
		return nil, err
	}
	if port == "0" {
		return nil, fmt.Errorf("[admin] listen = %q uses any free port: "+
			"pass the address that \"pogod serve\" printed to --admin", a.Listen)
	}

	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		host = "127.0.0.1"
		if ip.Is6() {
			host = "::1"
		}
	}

	t := &Target{URL: &url.URL{Scheme: "http", Host: net.JoinHostPort(host, port)}}
	t.tls, err = e.authority(cmd)
	if err == nil && a.TLS != (config.TLS{}) {
		t.Scheme = "https"
		if t.tls == nil {
			t.tls, err = pinned(a.TLS.Cert)
		}
	}
	if err != nil {
		return nil, err
	}
	return t, nil
}

// pinned trusts exactly the first certificate of a file, whatever its names and dates.
func pinned(file string) (*tls.Config, error) {
	cert, err := certificate.First(file)
	if _, unreadable := errors.AsType[*fs.PathError](err); unreadable {
		return nil, fmt.Errorf("[admin] tls: %w: the certificate is needed to recognize the node; "+
			"or give the address with --admin and the authority with --admin-ca", err)
	}
	if err != nil {
		return nil, fmt.Errorf("[admin] tls: %w", err)
	}

	return &tls.Config{
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: true, // VerifyConnection is stricter
		VerifyConnection: func(s tls.ConnectionState) error {
			if len(s.PeerCertificates) > 0 && s.PeerCertificates[0].Equal(cert) {
				return nil
			}
			return &tls.CertificateVerificationError{
				UnverifiedCertificates: s.PeerCertificates, Err: errors.New("it is not the one in " + file),
			}
		},
	}, nil
}
