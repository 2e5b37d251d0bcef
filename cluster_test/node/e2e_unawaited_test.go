//go:build php

package node_test

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// The page prints before it works, and does not call ignore_user_abort.
func TestE2EPagesOutliveTheirClients(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	const page = `<?php
set_time_limit(0);
if (isset($_GET['outlive'])) {
    touch(getenv('E2E_RECORD') . '/began');
    while (is_dir("/proc/$_GET[outlive]")) {
        usleep(1000);
        clearstatcache();
    }
}
for ($step = 0; $step < 5 || isset($_GET['endless']); $step++) {
    usleep(20000);
    echo "step $step\n";
    ob_flush();
    if (isset($_GET['flush'])) flush();
}
touch(getenv('E2E_RECORD') . '/' . $_GET['mark']);
`
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(page))
	s := newSite(t, app, "")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.serve(t)
	ends := func(mark string) {
		t.Helper()
		harness.Eventually(t, "the page ends: "+mark, func() bool { return s.marked(mark) })
	}
	head := func(query string) {
		t.Helper()
		res, err := s.client.Head(s.web + "/?flush&" + query)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
	}
	sendAndLeave := func(query string) {
		t.Helper()
		conn, err := net.Dial("tcp", strings.TrimPrefix(s.web, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		_, _ = fmt.Fprintf(conn, "GET /?%s HTTP/1.1\r\nHost: localhost\r\n\r\n", query)
		_ = conn.Close()
	}

	for _, query := range []string{"mark=first", "mark=waits", "endless&flush"} {
		sendAndLeave(query)
	}
	ends("first")
	ends("waits")

	head("mark=head")
	ends("head")

	head("endless")
	s.client.CloseIdleConnections()
	if status, _ := s.page(t, "/?mark=last"); status != http.StatusOK {
		t.Error(status)
	}

	s.client.CloseIdleConnections()
	sendAndLeave(fmt.Sprint("mark=stop&outlive=", s.document(t).host(t, "web").pids()[0]))
	harness.Eventually(t, "the page runs", func() bool { return s.marked("began") })
	s.Stop()
	if !s.marked("stop") {
		t.Error("the end of the HTTP process has ended the page")
	}
}
