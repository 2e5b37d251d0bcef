//go:build php

package node_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2ERulesChangeByAReload(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), "[[web.rule]]\npath = '/closed'\ndeny = 410\n")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.serve(t)
	status := func() int {
		s.client.CloseIdleConnections() // they stay with the front that leaves
		code, _ := s.page(t, "/index.php/closed")
		return code
	}
	if code := status(); code != http.StatusGone {
		t.Fatalf("status %d", code)
	}

	out, err := s.reconfigure(t, "deny = 410", "auth = 'missing'")
	if code := status(); err == nil || code != http.StatusGone {
		t.Fatalf("status %d after a reload without the file of auth: %v\n%s", code, err, out)
	}

	out, err = s.reconfigure(t, "auth = 'missing'", "deny = true")
	if err != nil || !strings.Contains(out, `[[web.rule]] "1" deny`) {
		t.Fatalf("%v\n%s", err, out)
	}
	harness.Eventually(t, "the new rule answers", func() bool { return status() == http.StatusForbidden })
}

func TestE2EAMisspeltRuleStopsNoStartAndNoReload(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), "[[web.rule]]\nregex = '#^/closed#'\ndeny = 410\n")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	before, _, _ := strings.Cut(string(harness.ReadFile(t, s.config())), "regex = ")
	place := fmt.Sprintf(".toml:%d:9: [[web.rule]] regex has", 1+strings.Count(before, "\n"))
	warnings := func() int { return strings.Count(string(harness.ReadFile(t, s.LogPath())), place) }

	s.serve(t)
	harness.Eventually(t, "the start warns", func() bool { return warnings() == 1 })

	if out, err := s.reconfigure(t, "deny = 410", "deny = 404"); err != nil || !strings.Contains(out, `"1" deny`) {
		t.Fatalf("%v\n%s", err, out)
	}
	harness.Eventually(t, "the reload warns", func() bool { return warnings() == 2 })

	if out, err := s.reconfigure(t, "'#^/closed#'", "'^/closed'"); err != nil || warnings() != 2 {
		t.Fatalf("%d warnings after the correction: %v\n%s", warnings(), err, out)
	}
}
