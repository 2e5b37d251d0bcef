package webhook

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestOnlySuccessCountsAndNoErrorHasThePath(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/hush/moved":
			http.Redirect(w, r, "/hush/fine", http.StatusFound)
		case "/hush/garbled":
			w.Header().Set("Location", "/hush/%zz")
			w.WriteHeader(http.StatusTemporaryRedirect)
		case "/hush/header":
			w.Header().Set("Long", strings.Repeat("x", 2*answerBytes))
		case "/hush/endless":
			for err := error(nil); err == nil; {
				_, err = w.Write(make([]byte, 4096))
			}
		}
	}))
	defer receiver.Close()

	for path, want := range map[string]string{
		"fine": "", "endless": "", "moved": "answers 302 Found", "garbled": "answers 307", "header": "does not answer",
		"%zz": "URL is invalid",
	} {
		got := ""
		if err := Post(t.Context(), receiver.URL+"/hush/"+path, []byte("{}"), nil); err != nil {
			got = err.Error()
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) || strings.Contains(got, "hush") {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
}
