//go:build php && dashboard

package node_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// serveDemo starts the shop of make demo without its visitors.
func serveDemo(t *testing.T) (s *site, app string) {
	t.Helper()
	app, err := filepath.Abs("../../examples/demo")
	if err != nil {
		t.Fatal(err)
	}
	s = newSite(t, app, "")
	harness.WriteFile(t, s.config(), harness.ReadFile(t, filepath.Join(app, "pogod.toml")))
	s.Env = []string{
		"POGOD_PHP_APP=" + app, "POGOD_ADMIN_SOCKET=" + s.Own(),
		"POGOD_WEB_LISTEN=127.0.0.1:0", "POGOD_ADMIN_LISTEN=127.0.0.1:0", "POGOD_WEBSOCKET_LISTEN=127.0.0.1:0",
	}
	s.serve(t)
	return s, app
}

// An export's bar moves by the hub's events. Its download is offered also after a reload, and to a late socket.
func TestBrowserExportsInTheDemo(t *testing.T) {
	t.Parallel()
	s, _ := serveDemo(t)
	s.Insist("queue", "pause", "downloads")
	inBrowser(t, "demo", s.web+"/", "--origin", s.dashboardURL(), "--screenshots", *screenshots)
}

// The shop of make demo works: its visitors order and listen, jobs push jobs, its schedules run, and it holds locks.
func TestDemoShop(t *testing.T) {
	t.Parallel()
	s, app := serveDemo(t)

	visitors := exec.CommandContext(t.Context(), s.Bin, "php", filepath.Join(app, "visitors.php"),
		strings.TrimPrefix(s.web, "http://"))
	visitors.Dir, visitors.Stdout, visitors.Stderr = s.Home, os.Stderr, os.Stderr
	visitors.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := visitors.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = visitors.Wait() }) // the test's context has ended it

	for _, schedule := range []string{"import-catalogue", "exchange-rates", "reconcile", "lookbook"} {
		s.Run("cron", "run", schedule)
	}
	s.awaitJobs(t, "lookbooks", "delayed", 1)
	for _, queue := range []string{"payments", "mail", "default", "images"} {
		s.awaitJobs(t, queue, "completed", 1)
	}
	shipInDemo(t, s)
	s.awaitJobs(t, "schedule/exchange-rates", "failed", 1)
	s.awaitJobs(t, "bank", "reserved", 1)
	harness.Eventually(t, "a job waits for the bank", func() bool {
		stack, _ := s.cli(t, "queue", "stack", "bank", s.firstIDs(t, "bank", "reserved")[0])
		return strings.Contains(stack, "Services::statement")
	})
	s.raw(t, "POST /coupons/SPRING HTTP/1.0\r\nContent-Length: 0\r\n\r\n")
	harness.Eventually(t, "the coupon's page has failed", func() bool {
		return strings.Contains(s.Run("pages"), "discount(): Return value must be of type int")
	})
	if _, body := s.Ask(http.MethodGet, "/api/v1/apps/shop/channels", ""); !strings.Contains(body, "presence-support") {
		t.Errorf("the channels are %s", body)
	}
	if _, body := s.Ask(http.MethodGet, "/api/v1/locks?prefix=catalogue", ""); !strings.Contains(body, ":import") {
		t.Errorf("the locks are %s", body)
	}
}
