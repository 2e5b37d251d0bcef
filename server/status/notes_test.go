package status

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/certificate/certtest"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/configtest"
)

func TestWhyNobodyLeads(t *testing.T) {
	t.Parallel()
	members := []api.Member{
		{ID: "a", Voter: true, Up: true},
		{ID: "b", Name: "node2", Voter: true, Address: "n2:8083"},
		{ID: "c", Voter: true, Address: "n3:8083"},
		{ID: "w", Worker: true, Up: true},
	}
	got := leaderless(members)
	for _, want := range []string{
		"1 of 3 voters can be reached, but 2 are needed", "Start node2 b at n2:8083 and c at n3:8083", "[cluster] join",
		"pogod cluster recover",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in %s", want, got)
		}
	}
	members[1].Up = true
	if got := leaderless(members); got != "no leader is known: an election is running" {
		t.Error(got)
	}
}

// A script that is started again is no worker that does nothing.
func TestWorkersThatDoNothing(t *testing.T) {
	t.Parallel()
	w := &Watch{}
	now := time.Unix(1000, 0)
	workers := []api.Worker{
		{Name: "mail", Script: "m.php"}, {Name: "busy", Script: "b.php", Running: 1}, {Name: "outside"},
	}
	logLasting := func(after time.Duration, want ...string) {
		t.Helper()
		now = now.Add(after)
		if got := w.stalledWorkers(workers, now); !slices.Equal(got, want) {
			t.Errorf("%q do nothing, not %q", got, want)
		}
	}
	logLasting(0)
	logLasting(stalledAfter - time.Second)
	workers[0].Waiting = 1
	logLasting(time.Second)
	workers[0].Waiting = 0
	logLasting(time.Second)
	logLasting(stalledAfter, "mail")
	workers[1].Running = 0
	logLasting(time.Second, "mail")
	logLasting(stalledAfter, "mail", "busy")
}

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

func certificatesOf(cfg *config.Config) *Certificates {
	return &Certificates{Current: func() *config.Config { return cfg }}
}
