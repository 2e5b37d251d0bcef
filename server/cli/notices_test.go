package cli

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestNoticesTest(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); r.URL.Path != "/hush/good" || !bytes.Contains(body, []byte(`"kind":"test"`)) {
			w.WriteHeader(http.StatusNotFound)
		}
	}))
	defer receiver.Close()

	file := filepath.Join(t.TempDir(), "pogod.toml")
	for url, want := range map[string]string{
		receiver.URL + "/hush/good": "has accepted", receiver.URL + "/hush/bad": "answers 404",
		"": "has no webhook_url",
	} {
		if err := os.WriteFile(file, []byte("[notices]\nwebhook_url = '"+url+"'\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		var said bytes.Buffer
		code := Execute(Deps{Stdout: &said, Stderr: &said}, []string{"notices", "test", file})
		if got := said.String(); !strings.Contains(got, want) || strings.Contains(got, "hush") ||
			(code == ExitDone) != (want == "has accepted") {
			t.Errorf("%s: %d, %s", url, code, got)
		}
	}
}
