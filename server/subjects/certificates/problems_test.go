package certificates

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/certificate/certtest"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/configtest"
)

func TestCertificatesThatEnd(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for left, want := range map[time.Duration]string{
		certificate.LongestWarning + time.Hour: "",
		certificate.LongestWarning - time.Hour: "the certificate of [web] tls expires at ",
		-time.Hour:                             "the certificate of [web] tls expired at",
	} {
		got := noteEnds(api.Certificate{Of: "[web] tls", ExpiresAt: now.Add(left)}, now)
		if !strings.HasPrefix(got, want) || (want == "" && got != "") {
			t.Errorf("%s left: %s", left, got)
		}
	}
}

func TestShortCertificateThatEnds(t *testing.T) {
	t.Parallel()
	from := time.Now()
	c := api.Certificate{Of: "[web] tls", ValidFrom: from, ExpiresAt: from.Add(144 * time.Hour)}
	if noteEnds(c, from.Add(119*time.Hour)) != "" || noteEnds(c, from.Add(121*time.Hour)) == "" {
		t.Error("a certificate of six days must be noted on its last day")
	}
}

func TestEachServersCertificateIsWatched(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	certtest.IssueUntil(t, time.Now().Add(time.Hour), 1, filepath.Join(dir, "c"), filepath.Join(dir, "k"))

	for _, section := range []string{"[web]", "[admin]", "[websocket]"} {
		cs := certificatesOf(configtest.Load(t, dir, section+"\ntls = { cert = 'c', key = 'k' }\n"))
		if all := cs.fromFiles(); len(all) != 1 || all[0].Of != section+" tls" {
			t.Errorf("%s: %+v", section, all)
		}
	}
}

func TestAnEndedCertificateOverAValidOne(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	cs := certificatesOf(configtest.Load(t, dir, "[web]\ntls = { cert = 'c', key = 'k' }\n"))
	noteWith := func(left time.Duration) string {
		certtest.IssueUntil(t, time.Now().Add(left), 1, filepath.Join(dir, "c"), filepath.Join(dir, "k"))
		return noteEnds(cs.fromFiles()[0], time.Now())
	}

	if got := noteWith(-time.Minute); !strings.Contains(got, "clients refuse it") {
		t.Error("ended from the start:", got)
	}
	if got := noteWith(2 * certificate.LongestWarning); got != "" {
		t.Error("valid:", got)
	}
	if got := noteWith(-time.Minute); !strings.Contains(got, "keeps the previous one") {
		t.Error("ended, over a valid one:", got)
	}
}

func noteEnds(c api.Certificate, now time.Time) string {
	text, _ := endOf(c, now)
	return text
}

func certificatesOf(cfg *config.Config) *subject {
	return &subject{Config: Config{Current: func() *config.Config { return cfg }}}
}
