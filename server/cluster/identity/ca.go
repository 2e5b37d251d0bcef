package identity

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"strings"
	"time"
)

// ErrForeign is returned when a peer is not a member of this cluster.
var ErrForeign = errors.New("the peer does not belong to this cluster")

// ErrOtherCluster is the ErrForeign for a member of another cluster.
var ErrOtherCluster = fmt.Errorf("%w", ErrForeign)

const (
	caYears   = 20
	nodeYears = 3
	early     = 366 * 24 * time.Hour // how far a node's clock may be behind; leastLeft is how far it may be ahead
)

// authority is the CA of one cluster.
type authority struct {
	cluster string
	cert    *x509.Certificate
	key     crypto.Signer // nil on a disposable node
}

func newKey() (*ecdsa.PrivateKey, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) }

func newAuthority(cluster string) (*authority, error) {
	key, err := newKey()
	if err != nil {
		return nil, err
	}

	now := time.Now()
	template := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "pogod cluster " + cluster},
		NotBefore:             now.Add(-early),
		NotAfter:              now.AddDate(caYears, 0, 0),
		KeyUsage:              x509.KeyUsageCertSign,
		BasicConstraintsValid: true,
		IsCA:                  true,
		MaxPathLenZero:        true, // it signs nodes, no further CAs
	}

	cert, err := certify(template, template, &key.PublicKey, key)
	if err != nil {
		return nil, err
	}
	return &authority{cluster: cluster, cert: cert, key: key}, nil
}

// sign makes the certificate of a node.
func (a *authority) sign(node string, pub crypto.PublicKey) (*x509.Certificate, error) {
	return a.signAs(node, "", pub)
}

// signAs makes that of a disposable node, unless credential is "".
func (a *authority) signAs(node, credential string, pub crypto.PublicKey) (*x509.Certificate, error) {
	if a.key == nil {
		return nil, ErrKeyless
	}
	subject := pkix.Name{CommonName: "pogod node " + node}
	if credential != "" {
		subject.OrganizationalUnit = []string{rolePrefix + credential}
	}

	now := time.Now()
	end := now.AddDate(nodeYears, 0, 0)
	if end.After(a.cert.NotAfter) {
		end = a.cert.NotAfter
	}
	return certify(&x509.Certificate{
		Subject:               subject,
		DNSNames:              []string{certName(node, a.cluster)},
		NotBefore:             a.cert.NotBefore, // so that a clock that is ahead signs nothing that is not valid yet
		NotAfter:              end,
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		BasicConstraintsValid: true,
	}, a.cert, pub, a.key)
}

func certify(template, parent *x509.Certificate, pub crypto.PublicKey, key crypto.Signer) (*x509.Certificate, error) {
	der, err := x509.CreateCertificate(rand.Reader, template, parent, pub, key)
	if err != nil {
		return nil, fmt.Errorf("make a certificate: %w", err)
	}
	return x509.ParseCertificate(der)
}

// verify returns the node that a certificate belongs to. It fails with ErrForeign if that node is not a member.
func (a *authority) verify(leaf *x509.Certificate) (node string, err error) {
	node, cluster, ok := parseName(leaf)
	if !ok {
		return "", fmt.Errorf("%w: its certificate is not that of a pogod node", ErrForeign)
	}
	if cluster != a.cluster {
		return "", fmt.Errorf("%w: node %s is in cluster %s, this node is in cluster %s",
			ErrOtherCluster, node, cluster, a.cluster)
	}

	err = verifyLeaf(a.cert, leaf)
	if invalid, ok := errors.AsType[x509.CertificateInvalidError](err); ok && invalid.Reason == x509.Expired {
		return "", fmt.Errorf("the certificate of node %s is not valid by this machine's clock: %w", node, err)
	}
	if err != nil {
		return "", fmt.Errorf("%w: node %s claims to, but this cluster's CA did not sign its certificate (%w)",
			ErrForeign, node, err)
	}
	return node, nil
}

// pin identifies a CA: the hash of its public key.
func pin(ca *x509.Certificate) [sha256.Size]byte { return sha256.Sum256(ca.RawSubjectPublicKeyInfo) }

// verifyLeaf checks that ca signed the certificate directly, and that it is valid now. Every node's
// certificate is valid for both ends of a connection, so only one usage is checked.
func verifyLeaf(ca, leaf *x509.Certificate) error {
	roots := x509.NewCertPool()
	roots.AddCert(ca)
	_, err := leaf.Verify(x509.VerifyOptions{Roots: roots, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}})
	return err
}

const domain = "pogod"

func certName(node, cluster string) string { return node + "." + cluster + "." + domain }

// parseName splits the single name in a node's certificate. Until the certificate is verified, the
// result may be printed but not trusted.
func parseName(leaf *x509.Certificate) (node, cluster string, ok bool) {
	if len(leaf.DNSNames) != 1 {
		return "", "", false
	}
	parts := strings.Split(leaf.DNSNames[0], ".")
	if len(parts) != 3 || !validID(parts[0]) || !validID(parts[1]) || parts[2] != domain {
		return "", "", false
	}
	return parts[0], parts[1], true
}

// parseKey reads a private key in any of the forms that tools write: PKCS #8, SEC 1 for
// ECDSA, PKCS #1 for RSA.
func parseKey(der []byte) (crypto.Signer, error) {
	k, err := x509.ParsePKCS8PrivateKey(der)
	if err != nil {
		if k, ecErr := x509.ParseECPrivateKey(der); ecErr == nil {
			return k, nil
		}
		if k, rsaErr := x509.ParsePKCS1PrivateKey(der); rsaErr == nil {
			return k, nil
		}
		return nil, err
	}
	key, ok := k.(crypto.Signer)
	if !ok {
		return nil, fmt.Errorf("it is a key of type %T, which cannot sign", k)
	}
	return key, nil
}

// isOf reports whether a private key matches a public key.
func isOf(key crypto.Signer, public crypto.PublicKey) bool {
	own, ok := key.Public().(interface{ Equal(crypto.PublicKey) bool })
	return ok && own.Equal(public)
}

// publicKey returns the key of a certificate request, after checking that the sender has the
// private key. Nothing else in the request matters.
func publicKey(csr []byte) (*ecdsa.PublicKey, error) {
	r, err := x509.ParseCertificateRequest(csr)
	if err == nil {
		err = r.CheckSignature()
	}
	if err != nil {
		return nil, fmt.Errorf("the certificate request is damaged: %w", err)
	}
	key, ok := r.PublicKey.(*ecdsa.PublicKey)
	if !ok || key.Curve != elliptic.P256() {
		return nil, errors.New("the certificate request is not for an ECDSA P-256 key")
	}
	return key, nil
}
