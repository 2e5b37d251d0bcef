package https

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
)

// The types of PEM blocks.
const (
	keyBlock         = "EC PRIVATE KEY"
	certificateBlock = "CERTIFICATE"
)

// newKey returns a private key in PEM.
func newKey() ([]byte, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalECPrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: keyBlock, Bytes: der}), err
}

// firstBlock returns the first PEM block of a type. It has no bytes if there is none.
func firstBlock(text []byte, kind string) *pem.Block {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == kind {
			return block
		}
	}
	return &pem.Block{Type: kind}
}

func keyIn(text []byte) (*ecdsa.PrivateKey, error) {
	key, err := x509.ParseECPrivateKey(firstBlock(text, keyBlock).Bytes)
	if err != nil {
		return nil, errors.New("a stored key cannot be read")
	}
	return key, nil
}

func leafIn(text []byte) (*x509.Certificate, error) {
	return x509.ParseCertificate(firstBlock(text, certificateBlock).Bytes)
}

// signingRequest returns, in DER, the request for a certificate with a key.
func signingRequest(domain string, keyPEM []byte) ([]byte, error) {
	key, err := keyIn(keyPEM)
	if err != nil {
		return nil, err
	}
	return x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: []string{domain}}, key)
}
