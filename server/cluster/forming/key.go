package forming

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Proto is the ALPN name of this package's connections.
const Proto = "pogod-form/1"

const (
	credentialPrefix = "pogodw1"
	proofSize        = 16

	// Anybody can fetch the public key, and try secrets against it. This makes each try dear.
	stretching = 100_000
)

// Key is what voters derive from the shared secret.
type Key struct {
	public ed25519.PublicKey
	shown  tls.Certificate
	signs  []byte // credentials
}

// NewKey derives the key of a secret.
func NewKey(secret string) (*Key, error) {
	root, err := pbkdf2.Key(sha256.New, strings.TrimSpace(secret), []byte(Proto), stretching, sha256.Size)
	if err != nil {
		return nil, err
	}

	private := ed25519.NewKeyFromSeed(mac(root, "voters"))
	k := &Key{public: private.Public().(ed25519.PublicKey), signs: mac(root, "credentials")}
	blank := &x509.Certificate{} // only its key counts
	der, err := x509.CreateCertificate(rand.Reader, blank, blank, k.public, private)
	k.shown = tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private}
	return k, err
}

func mac(key []byte, text string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

func (k *Key) proof(name string) []byte { return mac(k.signs, name)[:proofSize] }

// Credential lets any number of worker nodes join.
type Credential struct {
	Name   string
	voters ed25519.PublicKey
	proof  []byte
}

var credentialName = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,47}$`)

// CheckName fails for what cannot name a credential.
func CheckName(name string) error {
	if !credentialName.MatchString(name) {
		return errors.New(`must be the name of a credential: up to 48 of a-z, 0-9, "-" and "_", such as "workers-1"`)
	}
	return nil
}

// Credential returns the credential of that name as one line. It is the same each time.
func (k *Key) Credential(name string) string {
	keys := base64.RawURLEncoding.EncodeToString(slices.Concat([]byte(k.public), k.proof(name)))
	return credentialPrefix + "." + name + "." + keys
}

// ParseCredential reads what Key.Credential has returned. Its error does not repeat the line.
func ParseCredential(line string) (*Credential, error) {
	if parts := strings.Split(strings.TrimSpace(line), "."); len(parts) == 3 && parts[0] == credentialPrefix {
		b, err := base64.RawURLEncoding.DecodeString(parts[2])
		if err == nil && len(b) == ed25519.PublicKeySize+proofSize && CheckName(parts[1]) == nil {
			return &Credential{parts[1], b[:ed25519.PublicKeySize], b[ed25519.PublicKeySize:]}, nil
		}
	}
	return nil, fmt.Errorf(`must be the whole line that "pogod cluster credential" prints, which begins with %q`,
		credentialPrefix)
}

// ServerTLS is for the connections that a voter accepts. Serve decides who gets an answer.
func (k *Key) ServerTLS() *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{Proto}, SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{k.shown}, ClientAuth: tls.RequestClientCert,
	}
}

var errOtherSecret = errors.New("the node there has another [cluster] secret")

// clientTLS connects only to a voter, so a stranger learns nothing of the question.
func clientTLS(voters ed25519.PublicKey, shown ...tls.Certificate) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{Proto}, Certificates: shown,
		InsecureSkipVerify: true, // VerifyConnection compares the key instead
		VerifyConnection: func(s tls.ConnectionState) error {
			if !shows(s, voters) {
				return errOtherSecret
			}
			return nil
		},
	}
}

// shows reports whether the other side has that key. A handshake succeeds only if it has the private one too.
func shows(s tls.ConnectionState, key ed25519.PublicKey) bool {
	return len(s.PeerCertificates) > 0 && key.Equal(s.PeerCertificates[0].PublicKey)
}
