package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const hushURL = "http://127.0.0.1:7/services/hush"

func TestNotices(t *testing.T) {
	t.Parallel()
	if _, declared := parsed(t, "[notices]\n", nil).Queue.Lookup(NoticeQueue); declared {
		t.Error("the queue is declared without a webhook")
	}

	c := parsed(t, "[queue]\nmax_payload_bytes = 9\n[notices]\nwebhook_url = '"+hushURL+"'\n"+
		"queue_waits = { reports = '1 h', 'a.b' = 0 }\n", nil)
	if n := &c.Notices; n.WaitOf("reports") != time.Hour || n.WaitOf("a.b") != 0 || n.WaitOf("mail") != 5*time.Minute {
		t.Errorf("%+v", n)
	}
	if q, _ := c.Queue.Lookup(NoticeQueue); q.MaxPayloadBytes != webhookBytes {
		t.Errorf("the queue could lose what is open: %+v", q)
	}
}

func TestWrongNotices(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		`webhook_url = "127.0.0.1/hush"`:       "must be a URL",
		`webhook = "` + hushURL + `"`:          `unknown key "webhook"`,
		`url = "` + hushURL + `"`:              `unknown key "url"`,
		`webhook_url = "` + hushURL:            "",
		`queue_waits = { a = 5 }`:              "queue_waits.a must be a duration",
		`queue_waits = { "a b" = "5s" }`:       "the name of a queue in",
		`dashboard_url = "http://a.test/#/x"`:  "first page",
		`dashboard_url = "http://u:p@a.test/"`: "first page",
	} {
		doc := &document{name: "f", data: []byte("[notices]\n" + line)}
		_, err := build(Options{Dir: "/srv", Env: vars{}.lookup}, doc)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hush") {
			t.Errorf("%s: %v", line, err)
		}
	}
}

// The URL is never shown, and commands that do not post need not know it.
func TestWebhookOfNoticesIsASecret(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "url"), []byte(hushURL+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, line := range []string{`webhook_url_file = "url"`, `webhook_url = "${HOOK}"`} {
		doc := &document{name: "f", data: []byte("[notices]\nqueue_waits = { auth = '1h' }\n" + line)}
		d, err := decode(Options{File: "f", Dir: dir, Env: vars{"HOOK": hushURL}.lookup}, doc)
		if err != nil || d.cfg.Notices.WebhookURL != hushURL {
			t.Fatal(line, err)
		}
		if shown := fmt.Sprint(d.settings()); strings.Contains(shown, "hush") || !strings.Contains(shown, "auth:1h") {
			t.Error(shown)
		}

		for _, signs := range []bool{false, true} {
			o := Options{File: "f", Dir: "/srv", Env: vars{}.lookup, Unset: true, Secrets: signs}
			if _, err := decode(o, doc); err != nil {
				t.Error(line, err)
			}
		}
	}
}
