package faults_test

import (
	"crypto/x509"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

func TestPageLoadNoticesAnOrderByEachNode(t *testing.T) {
	t.Parallel()
	l := &pageLoad{c: &harness.Cluster{T: t}, seen: map[string][]seenCertificate{}}
	for node := range 4 { // without a fault, each orders after the certificate of the one before is served
		issued := time.Now().Add(time.Duration(node) * 3 * time.Second)
		l.see("a.test", &x509.Certificate{Raw: []byte{byte(node)}, NotBefore: issued})
	}
	if len(l.found) == 0 {
		t.Error("four certificates for one renewal are no violation")
	}
}
