//go:build php

package node_test

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// startSiteWithTimeout is startSite for pages that may run for two seconds.
func startSiteWithTimeout(t *testing.T, settings string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), settings)
	s.rewrite(t, "[web]\n", "[web]\ntimeout = '2s'\n")
	s.serve(t)
	return s
}

// newCodeSite makes a site whose pages run the PHP in their body, in the one process that it has for them.
func newCodeSite(t *testing.T, worker bool, phpKeys, webKeys string) *site {
	t.Helper()
	const script = `<?php
$page = static fn () => eval(file_get_contents('php://input'));
if (empty($_SERVER['FRANKENPHP_WORKER'])) $page(); else while (frankenphp_handle_request($page));
`
	s := newSite(t, ".", "", `mode = "production"`)
	if err := os.Mkdir(filepath.Join(s.Home, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, filepath.Join(s.Home, "public", "index.php"), []byte(script))

	if worker {
		webKeys += "\nworker = 'public/index.php'"
	}
	s.rewrite(t, "[web]\n", phpKeys+"\n[web]\nprocesses = 1\n"+webKeys+"\n")
	return s
}

// runs checks the status and the body of a page of newCodeSite. "cut" in place of a body is an answer that breaks off.
func (s *site) runs(t *testing.T, path, code, want string) {
	t.Helper()
	res, err := s.client.Post(s.web+path, "text/plain", strings.NewReader(code))
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()

	body, err := io.ReadAll(res.Body)
	if err != nil {
		body = []byte("cut")
	}
	if got := fmt.Sprintf("%d %s", res.StatusCode, body); got != want {
		t.Errorf("%s: %q, want %q", code, got, want)
	}
}

// inAllWays runs a test in classic and worker mode, with and without fork.
func inAllWays(t *testing.T, test func(t *testing.T, worker bool, fork string)) {
	t.Helper()
	for _, worker := range []bool{false, true} {
		for _, fork := range []string{"fork=true", "fork=false"} {
			t.Run(fmt.Sprintf("worker=%t/%s", worker, fork), func(t *testing.T) {
				t.Parallel()
				test(t, worker, fork)
			})
		}
	}
}

func TestE2EOutputOfPagesIsBuffered(t *testing.T) {
	t.Parallel()
	inAllWays(t, func(t *testing.T, worker bool, fork string) {
		s := newCodeSite(t, worker, fork, "")
		s.usePHPIni(t, "output_buffering = 100")
		s.serve(t)

		s.runs(t, "/", `echo "\n"; http_response_code(201);`, "201 \n")
		s.runs(t, "/", `echo 'a'; throw new Exception();`, "500 a")
		s.runs(t, "/", `echo ob_get_status()['chunk_size'];`, "200 100")
	})
}

// usePHPIni gives the site a php.ini of its own.
func (s *site) usePHPIni(t *testing.T, text string) {
	t.Helper()
	path := filepath.Join(s.Home, "php.ini")
	harness.WriteFile(t, path, []byte(text+"\n"))
	s.Env = append(s.Env, "PHPRC="+path)
}

func TestE2EPageTimeout(t *testing.T) {
	t.Parallel()
	inAllWays(t, func(t *testing.T, worker bool, fork string) {
		s := newCodeSite(t, worker, fork, "timeout = '700ms'")
		s.usePHPIni(t, "max_execution_time = 0")
		s.serve(t)

		s.runs(t, "/", `set_time_limit(0); usleep(900000); echo 'lifted';`, "200 lifted")
		s.runs(t, "/", `set_time_limit(60); usleep(900000); echo 'raised';`, "200 raised")
		s.runs(t, "/waits?secret", `register_shutdown_function(fn () => print 'last'); sleep(600);`, "504 last")
		s.Logged(t, "longer than [web] timeout", "method=POST", "path=/waits")
		s.runs(t, "/", `echo ini_get('max_execution_time');`, "200 0")
		if strings.Contains(string(harness.ReadFile(t, s.LogPath())), "secret") {
			t.Error("the log has the query")
		}
	})
}

func TestE2EStuckPage(t *testing.T) {
	t.Parallel()
	const timedOut = "504 504 Gateway Timeout\n"
	const stuck = `$pair = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0); ` +
		`stream_set_timeout($pair[0], 600); fread($pair[0], 1);`
	for name, c := range map[string]struct {
		worker     bool
		code, want string
	}{
		"in a call":              {false, "echo 'held'; " + stuck, timedOut},
		"after a flush":          {true, "echo 'sent'; @ob_flush(); flush(); " + stuck, "200 cut"},
		"in a shutdown function": {true, "register_shutdown_function(sleep(...), 600); sleep(600);", timedOut},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newCodeSite(t, c.worker, "", "timeout = '700ms'")
			s.serve(t)

			s.runs(t, "/stuck", c.code, c.want)
			s.Logged(t, "stuck beyond [web] timeout", "path=/stuck", "stack=")
			s.runs(t, "/", `echo 'next';`, "200 next")
		})
	}
}
