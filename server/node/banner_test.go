package node

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"pogod/server/config"
)

// Who reads the log by machine gets the banner so, too.
func TestBanner(t *testing.T) {
	t.Parallel()
	all := []place{
		{"pages", "http://127.0.0.1:8080"},
		{"dashboard", "http://127.0.0.1:8082/"},
		{"status", "http://127.0.0.1:8082/status"},
		{"data", "/srv/data"},
	}
	var b bytes.Buffer
	banner(&b, Build{Version: "1"}, config.Node{Mode: "production", LogFormat: "text"}, all, ctrlC)
	if want := "pogod 1, production mode\n  pages     http://127.0.0.1:8080\n" +
		"  dashboard http://127.0.0.1:8082/ (sign in with pogod dashboard)\n" +
		"  status    http://127.0.0.1:8082/status, or pogod status\n" +
		"  data      /srv/data\n  stop it with Ctrl-C\n"; b.String() != want {
		t.Errorf("%s, not %s", b.String(), want)
	}
	b.Reset()
	banner(&b, Build{Version: "1"}, config.Node{Mode: "production", LogFormat: "json"}, all, ctrlC)
	var line map[string]any
	if err := json.Unmarshal(b.Bytes(), &line); err != nil || line["msg"] != "serving" ||
		line["status"] != "http://127.0.0.1:8082/status" || line["data"] != "/srv/data" || line["version"] != "1" {
		t.Error(err, b.String())
	}
}

func TestNoCtrlCWithoutATerminal(t *testing.T) {
	t.Parallel()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	defer w.Close()

	if hint := stopHint(w); hint != "" {
		t.Errorf("a pipe gets %q", hint)
	}
}
