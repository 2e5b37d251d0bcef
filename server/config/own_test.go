package config

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestOwnFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	load := func(data string) *Config {
		t.Helper()
		for name, text := range map[string]string{
			"secret": "hush-hush-hush-hush", "app.toml": "[[worker]]\nscript = 'work'\nini = { error_log = 'jobs.log' }",
			"node.toml": `node = { include = "app.toml", data_dir = "` + data + `" }
				php.ini.error_log = "php.log"
				admin.tls = { cert = "admin.crt", key = "admin.key" }
				websocket.app = [{ id = "a", key = "k", secret_file = "secret" }]
				[web]
				access_log = "access.jsonl"
				tls = { cert = "web.crt", key = "web.key" }
				rule = [{ auth = "users" }]`,
		} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		c, err := Load(Options{File: "node.toml", Dir: dir, Env: func(string) (string, bool) { return "", false }})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}

	// The node keeps its data directory until a restart.
	next, _ := load("new").Over(load("old"))
	var want []string
	for name := range strings.FieldsSeq(`access.jsonl admin.crt admin.key app.toml jobs.log new node.toml old php.log
		secret users web.crt web.key work`) {
		want = append(want, filepath.Join(dir, name))
	}
	if got := next.Web.Spec().OwnFiles; !slices.Equal(got, want) {
		t.Error(got)
	}
}
