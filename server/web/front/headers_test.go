package front

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"pogod/internal/link"
)

func TestOnlyPlainHeaderNames(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	for _, two := range []bool{false, true} {
		req, _ := http.NewRequest(http.MethodPost, r.url+"/echo", io.LimitReader(zeros{}, 10))
		req.Header.Set("X-User-2", "ada")
		for _, c := range "!#$%&'*+.^_`|~" {
			req.Header.Set("X"+string(c)+"User-2", "other")
		}
		req.Trailer = http.Header{"X-User-2": {"other"}, "X-Late": {"other"}}
		res, err := newClient(t, two).Do(req)
		noError(t, err)

		var got echoed
		noError(t, json.NewDecoder(res.Body).Decode(&got))
		_ = res.Body.Close()
		if all, _ := json.Marshal(got.Header); got.Header.Get("X-User-2") != "ada" || strings.Contains(string(all), "other") {
			t.Error(got.Header)
		}
	}
}

// The file takes the place of the script's answer, and is compressed like any other.
func TestAccelRedirect(t *testing.T) {
	t.Parallel()
	dir, text := t.TempDir(), strings.Repeat("a line of the file\n", 20_000)
	noError(t, os.WriteFile(dir+"/file.txt", []byte(text), 0o600))
	r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) {
		w.AccelRedirect, w.Compress = map[string]string{"/inside/": dir}, true
	})

	for _, two := range []bool{false, true} {
		res, err := newClient(t, two).Get(r.url + "/hints?status=404")
		noError(t, err)
		body, err := io.ReadAll(res.Body)
		_ = res.Body.Close()
		if h := res.Header; err != nil || res.StatusCode != 200 || string(body) != text || !res.Uncompressed ||
			len(h["Set-Cookie"]) != 2 || h["X-Accel-Redirect"] != nil {
			t.Error(err, res.Status, len(body), h)
		}
	}
}

func TestAFileThatNobodySendsIsAnError(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	res, err := newClient(t, false).Get(r.url + "/hints?status=200")
	noError(t, err)
	_ = res.Body.Close()
	if h := res.Header; res.StatusCode != 500 || len(h["Set-Cookie"]) != 2 || h.Get("X-Accel-Redirect")+h.Get("X-Sendfile") != "" {
		t.Error(res.Status, h)
	}
}
