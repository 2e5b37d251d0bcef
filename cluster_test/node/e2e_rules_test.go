//go:build php

package node_test

import (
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

func TestE2EAMisspeltRuleReplacesNoGuard(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[[web.rule]]\nregex = '^/closed'\ndeny = 410\n")

	out, err := s.reconfigure(t, "'^/closed'", "'#^/closed#'")
	if err == nil || !strings.Contains(out, "[[web.rule]] regex has") {
		t.Errorf("the reload is not refused: %v\n%s", err, out)
	}
	if status, _ := s.page(t, "/closed"); status != 410 {
		t.Errorf("the path answers %d", status)
	}
}
