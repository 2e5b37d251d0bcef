//go:build php

package node_test

import (
	"bufio"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// cachePage stores in APCu without an end, once it has said which process it is; or once.
const cachePage = `<?php
if (isset($_GET['once'])) {
	$began = hrtime(true);
	apcu_store('once', 1);
	if (hrtime(true) - $began > 1e9) exit('stopped for more than a second');
	exit(error_get_last()['message'] ?? 'stored');
}
set_time_limit(0);
echo getmypid(), "\n";
ob_flush();
flush();
for ($i = 0;; $i++) apcu_store('k' . $i % 50, str_repeat('x', 200000));
`

// TestE2EKilledInAPCu kills processes in the middle of stores into APCu, which share its locks:
// nobody else is stopped for longer than a second. The page itself measures that: the test kills all
// hosts faster than a new parent starts, so a request may wait for that start.
func TestE2EKilledInAPCu(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(cachePage))
	s := newSite(t, app, "")
	s.serve(t)
	if s.lacksAPCu(t) {
		t.Skip("needs APCu (Debian: php-apcu)")
	}

	for range 100 {
		res, err := s.client.Get(s.web + "/")
		if err != nil {
			t.Fatal(err)
		}
		line, err := bufio.NewReader(res.Body).ReadString('\n')
		pid, _ := strconv.Atoi(strings.TrimSpace(line))
		if err != nil || pid == 0 {
			t.Fatalf("%s %q %v", res.Status, line, err)
		}
		time.Sleep(10 * time.Millisecond) // it is at it
		if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		res.Body.Close()

		began := time.Now()
		if code, text := s.page(t, "/?once"); code != 200 || text != "stored" {
			t.Fatalf("%d %q after %s", code, text, time.Since(began))
		}
	}
	if !strings.Contains(s.log(t), "while it was writing to APCu") {
		t.Log("no process was killed while it had a lock")
	}
}

// lacksAPCu tells whether the PHP has no APCu.
func (s *site) lacksAPCu(t *testing.T) bool {
	code, _ := s.page(t, "/?once")
	return code == 500
}
