//go:build php && pages

package node_test

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// pageServer is one of the servers that are compared.
type pageServer struct {
	name    string
	address string
}

// pageSettings are PHP's settings on all sides. The limits are low, so that small requests reach them.
var pageSettings = [][2]string{
	{"memory_limit", "64M"},
	{"post_max_size", "256K"},
	{"upload_max_filesize", "1K"},
	{"max_file_uploads", "3"},
	{"max_input_vars", "20"},
	{"max_input_nesting_level", "4"},
}

// pageEnv is added to the environment of php-fpm and of the nodes.
const pageEnv = "SHOP_NAME=größer"

// longText is worth compressing.
var longText = strings.Repeat("a line of a long text\n", 3000)

// newPageApp writes the application that all servers share, and returns its directory.
func newPageApp(t *testing.T) string {
	t.Helper()
	app, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	script := fmt.Sprintf("<?php require '%s/page.php'; page();", app)
	changed := time.Date(2020, time.January, 2, 3, 4, 5, 0, time.UTC)
	for name, content := range map[string]string{
		"page.php":                   string(harness.ReadFile(t, "../testdata/fpm/page.php")),
		"worker.php":                 string(harness.ReadFile(t, "../testdata/fpm/worker.php")),
		"private/report.txt":         "a private report",
		"private/two words.txt":      "two private words",
		"public/index.php":           script,
		"public/tool.php":            script,
		"public/admin/index.php":     script,
		"public/both/index.php":      script,
		"public/both/index.html":     "<p>both",
		"public/manual/index.html":   "<p>the manual",
		"public/bare/file.txt":       "in a directory",
		"public/tuned/index.php":     script,
		"public/tuned/.user.ini":     "precision = 5",
		"public/file.txt":            "0123456789",
		"public/empty.txt":           "",
		"public/long.txt":            longText,
		"public/größer als.txt":      "an odd name",
		"public/a+b.txt":             "a plus",
		"public/style.css":           "p {}",
		"public/data.json":           "{}",
		"public/image.png":           "\x89PNG\r\n\x1a\n" + longText,
		"public/index.php.bak":       "a copy",
		"public/.env":                "hidden",
		"public/.well-known/own.txt": "well known",
	} {
		path := filepath.Join(app, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		harness.WriteFile(t, path, []byte(content))
		if err := os.Chtimes(path, changed, changed); err != nil {
			t.Fatal(err)
		}
	}
	return app
}

// startPogodPages serves app by a node with one process for pages.
func startPogodPages(t *testing.T, app, mode, more string) pageServer {
	t.Helper()
	var ini []string
	for _, setting := range pageSettings[1:] { // a site has the first
		ini = append(ini, fmt.Sprintf("%s = %q", setting[0], setting[1]))
	}
	keys := fmt.Sprintf("processes = 1\naccel_redirect = { \"/protected/\" = %q }\n", filepath.Join(app, "private"))
	keys += "scripts = [\"/\"]\n" // as in nginx's file
	if mode == workerMode {
		keys += "worker = \"worker.php\"\n"
	}

	s := newSite(t, app, "", `mode = "production"`)
	s.rewrite(t, "[web]\n", "ini = { "+strings.Join(ini, ", ")+" }\n[web]\n"+keys)
	s.rewrite(t, "[admin]\n", more+"[admin]\n")
	s.Env = append(s.Env, pageEnv)
	s.serve(t)
	return pageServer{name: mode, address: strings.TrimPrefix(s.web, "http://")}
}

// startNginx serves app by nginx and php-fpm, whose packages are unpacked in root.
func startNginx(t *testing.T, root, app, file string) pageServer {
	t.Helper()
	home, err := os.MkdirTemp("", "fpm") // t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(home) })

	// nginx inherits its socket, so nobody can take the port meanwhile.
	ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	socket, err := ln.File()
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()

	fill := strings.NewReplacer("{address}", ln.Addr().String(), "{app}", app, "{home}", home)
	for _, name := range []string{file, "php-fpm.conf"} {
		harness.WriteFile(t, filepath.Join(home, name),
			[]byte(fill.Replace(string(harness.ReadFile(t, "../testdata/fpm/"+name)))))
	}
	for _, name := range []string{"snippets", "fastcgi.conf", "mime.types"} {
		if err := os.Symlink(filepath.Join(root, "etc/nginx", name), filepath.Join(home, name)); err != nil {
			t.Fatal(err)
		}
	}

	startFPM(t, root, home)
	nginx := exec.Command(filepath.Join(root, "usr/sbin/nginx"), "-e", "stderr", "-p", home, "-c", file)
	nginx.Env = []string{"NGINX=3;"}
	nginx.ExtraFiles = []*os.File{socket}
	startPeer(t, nginx, filepath.Join(home, "nginx.log"))
	return pageServer{name: "nginx", address: ln.Addr().String()}
}

// startFPM starts php-fpm with the php.ini and the extensions that the hosts have.
func startFPM(t *testing.T, root, home string) {
	t.Helper()
	programs, _ := filepath.Glob(filepath.Join(root, "usr/sbin/php-fpm*"))
	if len(programs) != 1 {
		t.Fatalf("%s must have one php-fpm, and has %q", root, programs)
	}
	ini := filepath.Join("/etc/php", strings.TrimPrefix(filepath.Base(programs[0]), "php-fpm"), "embed")

	args := []string{"--allow-to-run-as-root", "-y", filepath.Join(home, "php-fpm.conf"), "-c", ini}
	for _, setting := range pageSettings {
		args = append(args, "-d", setting[0]+"="+setting[1])
	}
	fpm := exec.Command(programs[0], args...)
	fpm.Env = append(os.Environ(), pageEnv, "PHP_INI_SCAN_DIR="+filepath.Join(ini, "conf.d"))
	startPeer(t, fpm, filepath.Join(home, "fpm.log"))

	harness.Eventually(t, "php-fpm listens", func() bool {
		c, err := net.Dial("unix", filepath.Join(home, "fpm.sock"))
		return err == nil && c.Close() == nil
	})
}

// startPeer starts a server that ends with the test, and its children with it.
func startPeer(t *testing.T, cmd *exec.Cmd, logPath string) {
	t.Helper()
	log, err := os.OpenFile(logPath, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()

	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s:\n%.2000s", filepath.Base(logPath), harness.ReadFile(t, logPath))
		}
	})
}
