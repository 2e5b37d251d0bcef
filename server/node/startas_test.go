package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
	"pogod/server/config"
)

func TestHowANodeStarts(t *testing.T) {
	t.Parallel()
	join := []string{"node1:8083"}
	configs := [4]config.Cluster{{}, {Join: join}, {Join: join, Secret: "s"}, {Join: join, Credential: "c"}}
	ways := map[startAs]string{asSingle: "SINGLE", asMember: "MEMBER", asCandidate: "CANDIDATE", asReplacement: "ANEW"}
	const anew, credential = "give it an empty data directory", "its [cluster] credential"

	// The columns: nothing, only join, a secret, a credential. What is no way to start is a part of the refusal.
	for f, want := range map[found][4]string{
		{content: identity.Nothing}:      {"SINGLE", "does not start alone", "CANDIDATE", "CANDIDATE"},
		{content: identity.OfSingle}:     {"SINGLE", "does not start alone", "pogod cluster init", "another data directory"},
		{content: identity.OfVoter}:      {"MEMBER", "MEMBER", "MEMBER", "MEMBER, WARNED"},
		{content: identity.OfWorker}:     {"MEMBER", "MEMBER", "MEMBER", "MEMBER"},
		{content: identity.OfDisposable}: {"MEMBER", "MEMBER", "MEMBER, WARNED", "MEMBER"},
		{content: identity.OfUnknown}:    {"MEMBER", "MEMBER", "MEMBER", "MEMBER"},

		{content: identity.OfVoter, left: true}:  {"MEMBER", "MEMBER", anew, anew},
		{content: identity.OfWorker, left: true}: {"MEMBER", "MEMBER", anew, anew},

		{content: identity.OfDisposable, unusable: true}:             {"MEMBER", "MEMBER", "credential instead", "ANEW"},
		{content: identity.OfDisposable, unusable: true, left: true}: {credential, credential, "credential instead", "ANEW"},
	} {
		for i, c := range configs {
			as, err := f.decide(&c)
			got := ways[as]
			if err != nil {
				got = err.Error()
			} else if f.misfit(&c) != "" {
				got += ", WARNED"
			}
			if got != want[i] && (err == nil || !strings.Contains(got, want[i])) {
				t.Errorf("%+v with %+v: %s", f, c, got)
			}
		}
	}
}

func TestWhatAStartFinds(t *testing.T) {
	t.Parallel()
	const member = "cluster/cluster.json"
	for _, c := range []struct {
		file, text string
		want       found
	}{
		{"founding.json", "{}", found{content: identity.Nothing}},
		{"state.db", "", found{content: identity.OfSingle}},
		{"migrating.ready/state.db", "", found{content: identity.OfSingle}},
		{member, `{"id":"0123456789abcdef"}`, found{content: identity.OfVoter}},
		{member, `{"id":"0123456789abcdef","worker":true}`, found{content: identity.OfWorker}},
		{member, `{"id":"0123456789abcdef","keyless":true}`, found{content: identity.OfDisposable, unusable: true}},
		{"cluster/left.json", "", found{content: identity.OfUnknown, left: true}},
	} {
		dir, err := datadir.Open(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = dir.Close() })
		if err := os.MkdirAll(filepath.Dir(dir.File(c.file)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(dir.File(c.file), []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}

		c.want.path = dir.Path
		if got := inspect(dir); got != c.want {
			t.Errorf("%s %s: %+v", c.file, c.text, got)
		}
	}
}
