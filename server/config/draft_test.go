package config

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestDraftLeavesVariablesAndSecretsToTheNode(t *testing.T) {
	t.Parallel()
	const text = `node = { shutdown_timeout = "${A}", mode = "${B}", socket = "${C}", group = "${D}" }
php.app = "${APP}"
admin.listen = "${ADMIN}"
[web]
enabled = "${PAGES}"
listen = "0.0.0.0:${PORT}"
trusted_proxies = ["${PROXY}"]
[cluster]
listen = "0.0.0.0:8083"
join = ["${FIRST}"]
secret_file = "missing.key"
[[worker]]
processes = "${PROCESSES}"
max_processes = 2
[[schedule]]
name = "a"
every = "${EVERY}"
[[websocket.app]]
id = "${ID}"
key = "${KEY}"
secret = "hush${SECRET}"
webhook_url = "${HOOK}"
`
	o := Options{File: DefaultFile, Dir: "/shop"}
	_, settings, err := ExplainDraft(o, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	asWritten := func(s Setting) bool { return s.Value == "${PAGES}" && s.Where == "pogod.toml:5" }
	if !slices.ContainsFunc(settings, asWritten) || strings.Contains(fmt.Sprint(settings), "hush") {
		t.Error(settings)
	}

	for more, want := range map[string]string{
		"[[worker]]":                           "must be unique",
		"[node]":                               "not TOML",
		`hook = "${HOOK}"`:                     "unknown key",
		"[[schedule]]\nname = 'b'\ncron = 'x'": "cron",
	} {
		if _, _, err := ExplainDraft(o, []byte(text+more)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v", more, err)
		}
	}
}
