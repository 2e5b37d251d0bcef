//go:build php

package node_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// pageOfBothModes is an index script that is a worker's script too.
const pageOfBothModes = `<?php
$page = function (): void {
	if (isset($_GET['finish'])) {
		fastcgi_finish_request();
		echo str_repeat('dropped', 10000);
		flush();
		file_put_contents(__DIR__ . '/finished', file_get_contents('php://input'));
		return;
	}
	if (isset($_GET['abandoned'])) {
		for (ignore_user_abort(true); !connection_aborted(); usleep(1000)) {
			echo str_repeat(' ', 5000);
			flush();
		}
		fastcgi_finish_request();
		ignore_user_abort(false);
		flush();
		file_put_contents(__DIR__ . '/finished', 'without a client');
		return;
	}
	$names = ['REQUEST_URI', 'SCRIPT_NAME', 'PHP_SELF', 'PATH_INFO', 'SERVER_NAME', 'HTTP_X_FORWARDED_PREFIX'];
	echo json_encode(array_filter(array_intersect_key($_SERVER, array_flip($names))));
};
if (!isset($_SERVER['FRANKENPHP_WORKER'])) {
	return $page();
}
while (frankenphp_handle_request($page)) {}
`

// siteOfOnePage serves pageOfBothModes from public, behind a trusted proxy, with more keys of [web] and tables.
func siteOfOnePage(t *testing.T, keys, tables string) (s *site, public string) {
	t.Helper()
	public = filepath.Join(t.TempDir(), "public")
	if err := os.Mkdir(public, 0o700); err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, filepath.Join(public, "index.php"), []byte(pageOfBothModes))
	s = newSite(t, filepath.Dir(public), tables)
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\ntrusted_proxies = [\"127.0.0.1\"]\n"+keys)
	s.serve(t)
	return s, public
}

// TestE2ERequestsInTurn has one process answer requests of several kinds.
func TestE2ERequestsInTurn(t *testing.T) {
	t.Parallel()
	for mode, keys := range map[string]string{"classic": "", "worker": "worker = \"public/index.php\"\n"} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			s, public := siteOfOnePage(t, keys+"forwarded_prefix = true\n", "")

			t.Run("no variable stays for the next", func(t *testing.T) { testVariablesInTurn(t, s) })
			t.Run("a proxy names a prefix", func(t *testing.T) { testForwardedPrefix(t, s) })
			t.Run("a script goes on after its answer", func(t *testing.T) { testAfterTheAnswer(t, s, public) })
		})
	}
}

func testAfterTheAnswer(t *testing.T, s *site, public string) {
	ends := func(want string) {
		t.Helper()
		harness.Eventually(t, "the script has reached its end: "+want, func() bool {
			text, _ := os.ReadFile(filepath.Join(public, "finished")) // it is read again
			return string(text) == want
		})
	}

	got := s.raw(t, ask("PUT /?finish", "its body")) // PHP reads only the body of a POST in advance
	if !strings.HasPrefix(got, "HTTP/1.1 200") || strings.Contains(got, "dropped") {
		t.Fatal(got)
	}
	ends("its body")

	res, err := s.client.Get(s.web + "/?abandoned")
	if err != nil {
		t.Fatal(err)
	}
	_ = res.Body.Close() // the client goes
	ends("without a client")
}

func testVariablesInTurn(t *testing.T, s *site) {
	usual := map[string]string{
		"REQUEST_URI": "/cart", "SCRIPT_NAME": "/index.php", "PHP_SELF": "/index.php", "SERVER_NAME": "127.0.0.1",
	}
	s.expectVariables(t, "/cart", nil, usual)

	s.expectVariables(t, "/index.php/secret?a=b", http.Header{"Host": {"Shop.Example"}}, map[string]string{
		"REQUEST_URI": "/index.php/secret?a=b", "SCRIPT_NAME": "/index.php", "PHP_SELF": "/index.php/secret",
		"PATH_INFO": "/secret", "SERVER_NAME": "shop.example",
	})
	s.expectVariables(t, "/cart", nil, usual)
}

func testForwardedPrefix(t *testing.T, s *site) {
	from := func(prefix string) http.Header {
		return http.Header{"X-Forwarded-Prefix": {prefix}, "X-Forwarded-For": {"192.0.2.9"}}
	}
	s.expectVariables(t, "/cart?a=b", from("/shop/"), map[string]string{
		"REQUEST_URI": "/shop/cart?a=b", "SCRIPT_NAME": "/shop/index.php", "PHP_SELF": "/shop/index.php",
		"SERVER_NAME": "127.0.0.1",
	})
	s.expectVariables(t, "/index.php/a", from("/caf%C3%A9"), map[string]string{
		"REQUEST_URI": "/caf%C3%A9/index.php/a", "SCRIPT_NAME": "/café/index.php", "PHP_SELF": "/café/index.php/a",
		"PATH_INFO": "/a", "SERVER_NAME": "127.0.0.1",
	})
	s.expectVariables(t, "/cart", from("//other.example"), map[string]string{
		"REQUEST_URI": "/cart", "SCRIPT_NAME": "/index.php", "PHP_SELF": "/index.php", "SERVER_NAME": "127.0.0.1",
	})
}

func TestE2EForwardedPrefixIsOffUnlessSet(t *testing.T) {
	t.Parallel()
	for keys, hints := range map[string]int{"": 1, "forwarded_prefix = false\n": 0} {
		s, _ := siteOfOnePage(t, keys, "")
		for range 3 {
			s.expectVariables(t, "/cart", http.Header{"X-Forwarded-Prefix": {"/shop"}}, map[string]string{
				"REQUEST_URI": "/cart", "SCRIPT_NAME": "/index.php", "PHP_SELF": "/index.php", "SERVER_NAME": "127.0.0.1",
			})
		}
		harness.Eventually(t, "the log has the hint only if the key is not set", func() bool {
			return strings.Count(string(harness.ReadFile(t, s.LogPath())), "add forwarded_prefix = true") == hints
		})
	}
}

// expectVariables asks pageOfBothModes.
func (s *site) expectVariables(t *testing.T, path string, header http.Header, want map[string]string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.web+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	maps.Copy(r.Header, header)
	r.Host = header.Get("Host")
	res, err := s.client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()

	var got map[string]string
	if err := json.NewDecoder(res.Body).Decode(&got); err != nil || !maps.Equal(got, want) {
		t.Errorf("for %s with %v, PHP sees\n%v (%v)\nwant\n%v", path, header, got, err, want)
	}
}
