//go:build php

package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/dunglas/frankenphp"
)

var allServers = []string{"fpm", "bare", "classic", "worker", "classic+rules", "worker+rules"}

// start starts a server, and returns its address when it answers pages.
func (b *bench) start(name string) (addr string, err error) {
	home, err := os.MkdirTemp("", "webbench")
	if err != nil {
		return "", err
	}
	b.homes = append(b.homes, home)
	if addr, err = freeAddress(); err != nil {
		return "", err
	}

	var commands []*exec.Cmd
	name, pogod, _ := strings.Cut(name, "=")
	if !slices.Contains(allServers, name) {
		return "", fmt.Errorf("there is no such server, only %s", strings.Join(allServers, ", "))
	}
	switch name {
	case "fpm":
		commands, err = b.fpm(home, addr)
	case "bare":
		commands = []*exec.Cmd{exec.Command(os.Args[0], "-as", "bare", "-app", b.app, "-addr", addr)}
	default:
		commands, err = b.own(cmp.Or(pogod, b.pogod), home, addr, name)
	}
	if err != nil {
		return "", err
	}

	for _, cmd := range commands {
		cmd.Stderr = os.Stderr
		cmd.Env = append(cmd.Env, "PATH="+os.Getenv("PATH"), "TMPDIR="+home) // each $_SERVER has a copy
		// The leader of a group cannot begin a session, as php-fpm would: Linux may share the
		// processors between sessions.
		cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM, Setpgid: true}
		if err := cmd.Start(); err != nil {
			return "", err
		}
		b.running = append(b.running, cmd)
	}
	return addr, awaitPage(addr)
}

// stop ends all servers, and removes their files.
func (b *bench) stop() {
	for _, cmd := range b.running {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	}
	for _, home := range b.homes {
		_ = os.RemoveAll(home) // a left-over in the temporary directory harms nobody
	}
}

// freeAddress has a loopback host of its own, so no other server takes the port before it is used.
func freeAddress() (string, error) {
	ln, err := net.Listen("tcp", fmt.Sprintf("127.%d.%d.1:0", 1+rand.N(254), rand.N(256)))
	if err != nil {
		return "", err
	}
	return ln.Addr().String(), ln.Close()
}

// awaitPage waits until pages are answered.
func awaitPage(addr string) error {
	client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true}}
	for begin := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		res, err := client.Get("http://" + addr + "/index.php")
		if err == nil {
			_ = res.Body.Close()
			if res.StatusCode == http.StatusOK {
				return nil
			}
			err = fmt.Errorf("it answers %s", res.Status)
		}
		if time.Since(begin) > 30*time.Second {
			return err
		}
	}
}

//go:embed rules.toml
var twentyRules string

// own returns the command that runs pogod.
func (b *bench) own(pogod, home, addr, name string) ([]*exec.Cmd, error) {
	mode := ""
	if strings.HasPrefix(name, "worker") {
		mode = "worker = \"public/index.php\"\n"
	}
	if strings.HasSuffix(name, "+rules") {
		mode += twentyRules
	}
	config := filepath.Join(home, "pogod.toml")
	text := fmt.Sprintf("[node]\ndata_dir = \"data\"\n[php]\napp = %q\n[admin]\nlisten = \"127.0.0.1:0\"\n", b.app) +
		fmt.Sprintf("[web]\nlisten = %q\nprocesses = %d\n%s", addr, b.processes, mode)
	return []*exec.Cmd{exec.Command(pogod, "serve", "--config", config)}, os.WriteFile(config, []byte(text), 0o600)
}

// fpm is nginx in front of php-fpm, over a unix socket, as their packages set it up.
func (b *bench) fpm(home, addr string) ([]*exec.Cmd, error) {
	found, err := filepath.Glob(filepath.Join(b.fpmRoot, "usr/sbin/php-fpm*"))
	if err != nil || len(found) == 0 {
		return nil, fmt.Errorf("there is no php-fpm: give -fpm what scripts/fpm.sh prints, or leave it out")
	}

	socket, fpm, nginx := home+"/fpm.sock", home+"/fpm.conf", home+"/nginx.conf"
	fpmText := fmt.Appendf(nil, `[global]
error_log = /dev/stderr
daemonize = no
[www]
listen = %s
clear_env = no
pm = static
pm.max_children = %d
user = root
group = root
`, socket, b.processes)

	nginxText := fmt.Appendf(nil, `daemon off;
user root;
pid %[1]s/nginx.pid;
error_log stderr error;
worker_processes auto;
events {}
http {
	access_log off;
	gzip on;
	client_body_temp_path %[1]s/body;
	fastcgi_temp_path %[1]s/fastcgi;
	proxy_temp_path %[1]s/proxy;
	scgi_temp_path %[1]s/scgi;
	uwsgi_temp_path %[1]s/uwsgi;
	keepalive_requests 1000000000;
	upstream php { server unix:%[2]s; }
	server {
		listen %[3]s;
		root %[4]s/public;
		location / {
			include %[5]s;
			fastcgi_param SCRIPT_FILENAME $document_root/index.php;
			fastcgi_pass php;
		}
	}
}
`, home, socket, addr, b.app, filepath.Join(b.fpmRoot, "etc/nginx/fastcgi_params"))

	if err := cmp.Or(os.WriteFile(fpm, fpmText, 0o600), os.WriteFile(nginx, nginxText, 0o600)); err != nil {
		return nil, err
	}

	// It gets the php.ini and the extensions that pogod's hosts have.
	program := found[len(found)-1]
	ini := filepath.Join("/etc/php", strings.TrimPrefix(filepath.Base(program), "php-fpm"), "embed")
	php := exec.Command(program, "-R", "-F", "-y", fpm, "-c", ini)
	php.Env = []string{"PHP_INI_SCAN_DIR=" + filepath.Join(ini, "conf.d")}
	return []*exec.Cmd{php, exec.Command(filepath.Join(b.fpmRoot, "usr/sbin/nginx"), "-e", "stderr", "-c", nginx)}, nil
}

// serve is the bare library: the page through FrankenPHP and net/http, as its documentation
// shows it, on one thread, as a PHP that is not thread-safe allows. It ends with its parent.
func serve(app, addr string) error {
	root := filepath.Join(app, "public")
	if err := frankenphp.Init(frankenphp.WithNumThreads(1)); err != nil {
		return err
	}
	return http.ListenAndServe(addr, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fr, err := frankenphp.NewRequestWithContext(r, frankenphp.WithRequestDocumentRoot(root, false))
		if err == nil {
			err = frankenphp.ServeHTTP(w, fr)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	}))
}
