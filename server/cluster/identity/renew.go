package identity

import (
	"crypto"
	"crypto/x509"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"pogod/internal/datadir"
)

// leastLeft is how much of a certificate's life is left when it is renewed, or a third of its life
// if that is less.
const leastLeft = 365 * 24 * time.Hour

// due returns when a certificate must be renewed.
func due(leaf *x509.Certificate) time.Time {
	return leaf.NotAfter.Add(-min(leastLeft, leaf.NotAfter.Sub(leaf.NotBefore)/3))
}

// Expires returns when the node's certificate expires.
func (i *Identity) Expires() time.Time { return i.certificate().Leaf.NotAfter }

// Refresh loads the node's certificate and key if their files have changed, and renews the certificate when that is
// due. New connections use the result. It returns what it did, "" for nothing. After an error the old pair stays in
// use.
func (i *Identity) Refresh(dir *datadir.Dir) (did string, err error) {
	path := dir.File(folder)
	leaf, key, err := readNodePair(path)
	if err != nil {
		return "", err
	}

	i.mu.Lock()
	same := leaf.Equal(i.leaf) && isOf(key, i.key.Public())
	i.mu.Unlock()
	if !same {
		o, err := assemble(i.ca, leaf, key)
		if err == nil && o.Node != i.Node {
			err = fmt.Errorf("the certificate belongs to node %s, but this is node %s", o.Node, i.Node)
		}
		if err != nil {
			return "", fmt.Errorf("%s: %w", filepath.Join(path, nodeFile), err)
		}
		did = "loaded from its files"
	}

	if i.ca.key != nil && i.isDue(leaf) {
		if leaf, err = i.ca.renew(path, leaf, key); err != nil {
			return "", err
		}
		did = "renewed"
	}

	i.mu.Lock()
	defer i.mu.Unlock()
	i.leaf, i.key = leaf, key
	return did, nil
}

// renew replaces a certificate that this CA signed, even an expired one, and writes the new one to
// the node's file in the folder. The key stays the same. So only one file changes, atomically; and
// anyone who could read the node's key could read the CA's key too.
// Renewal needs no other node, so no request can fail just when the certificate has expired.
func (a *authority) renew(path string, leaf *x509.Certificate, key crypto.Signer) (*x509.Certificate, error) {
	node, cluster, ok := parseName(leaf)
	if !ok || cluster != a.cluster || leaf.CheckSignatureFrom(a.cert) != nil || !isOf(key, leaf.PublicKey) {
		return nil, errors.New("the node's certificate has expired and does not match this cluster or the node's " +
			"key, so it is not renewed")
	}
	renewed, err := a.sign(node, key.Public())
	if err == nil {
		err = datadir.WriteFile(filepath.Join(path, nodeFile), encodePEM(pemCertificate, renewed.Raw))
	}
	if err != nil {
		return nil, fmt.Errorf("renew the node's certificate, which expires at %s: %w",
			leaf.NotAfter.UTC().Format(time.RFC3339), err)
	}
	return renewed, nil
}
