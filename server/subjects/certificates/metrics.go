package certificates

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	tlsExpires = metrics.Gauge("tls_certificate_expiry_timestamp_seconds",
		"When a certificate from the configuration expires, or that of a domain. pogod renews only the latter.", "of")
	tlsLifetime = metrics.Gauge("tls_certificate_lifetime_seconds",
		"For how long such a certificate is valid in all, so that an alert can suit short-lived ones.", "of")
	uncertified = metrics.Gauge("domains_without_certificate", "How many of [web] domains this node cannot serve yet.")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	s.Put(uncertified, float64(len(st.Node.Uncertified)))
	for _, c := range st.Node.Certificates {
		s.Put(tlsExpires, float64(c.ExpiresAt.Unix()), c.Of)
		s.Put(tlsLifetime, c.ExpiresAt.Sub(c.ValidFrom).Seconds(), c.Of)
	}
}
