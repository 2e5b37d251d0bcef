//go:build php && pages

package node_test

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// debugger is a programmer's editor. It holds a script at each breakpoint for that long, and says so on held.
func debugger(t *testing.T, hold time.Duration) (port int, held <-chan struct{}) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ln.Close() })

	breaks := make(chan struct{}, 16) // more than a test has
	go func() {                       // ended with the listener
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			in := bufio.NewReader(conn)
			for {
				_, _ = in.ReadString(0) // the length
				message, err := in.ReadString(0)
				if err != nil {
					break
				}
				if strings.Contains(message, `status="break"`) {
					time.Sleep(hold)
					breaks <- struct{}{}
				}
				_, _ = conn.Write([]byte("run -i 1\x00"))
			}
			_ = conn.Close()
		}
	}()
	return ln.Addr().(*net.TCPAddr).Port, breaks
}

// Xdebug turns the time limit off while it is connected, as under php-fpm. Other pages keep theirs.
func TestXdebugOutlastsTheTimeLimit(t *testing.T) {
	needFPM(t)
	t.Parallel()
	extension, _ := filepath.Glob(filepath.Join(*fpmRoot, "usr/lib/php/*/xdebug.so"))
	if len(extension) != 1 {
		t.Fatalf("Xdebug is at %q", extension)
	}

	const page = `<?php
function page() {
    if (isset($_GET['plain'])) sleep(60);
    xdebug_connect_to_client();
    xdebug_break();
    echo 'whole';
    set_time_limit(1);
    fastcgi_finish_request();
    xdebug_break();
    file_put_contents(getenv('E2E_RECORD') . '/' . $_GET['mark'], '');
}
if (empty($_SERVER['FRANKENPHP_WORKER'])) page(); else while (frankenphp_handle_request(page(...)));
`
	for mode, webKeys := range map[string]string{"classic": "", "worker": "worker = 'public/index.php'\n"} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			app := t.TempDir()
			if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
				t.Fatal(err)
			}
			harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(page))

			port, held := debugger(t, 1500*time.Millisecond)
			s := newSite(t, app, "")
			s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\ntimeout = '1s'\nfinish_timeout = '1s'\n"+webKeys)
			s.rewrite(t, "[php]\n", fmt.Sprintf("[php]\nini = { zend_extension = %q, max_execution_time = 1, "+
				"'xdebug.mode' = 'debug', 'xdebug.client_host' = '127.0.0.1', 'xdebug.client_port' = %d }\n",
				extension[0], port))
			s.serve(t)

			if code, _ := s.page(t, "/?plain"); code != http.StatusGatewayTimeout {
				t.Errorf("without the debugger: %d", code)
			}
			for _, mark := range []string{"first", "second"} { // a worker script stays connected
				if code, text := s.page(t, "/?mark="+mark); code != http.StatusOK || text != "whole" {
					t.Fatalf("%s: %d %q", mark, code, text)
				}
				harness.Eventually(t, "the script comes to its end", func() bool { return s.marked(mark) })
			}
			if len(held) != 4 {
				t.Errorf("it was held at %d of 4 breakpoints", len(held))
			}
		})
	}
}
