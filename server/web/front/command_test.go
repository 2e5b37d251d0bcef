package front_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/phpext/relay"
	"pogod/server/web/front"
)

// script stands for PHP.
type script struct{}

func (script) ServePage(w http.ResponseWriter, r *http.Request, name, _ string) <-chan struct{} {
	_, _ = fmt.Fprintf(w, "%s %s", name, r.URL.Path)
	return nil
}

// fakeNode is what a web host needs of its node.
type fakeNode struct{ ready chan *link.Conn }

func (n fakeNode) Serve(c *link.Conn, op link.Op, _ *link.Fields) error {
	if op == link.Ready {
		n.ready <- c
	}
	return nil
}

func (fakeNode) Closed(*link.Conn) {}

// The command finds its listener and its specification where the node leaves them. The test is long because it plays
// all four parts: the node, a PHP host, the command and a client.
func TestWebHost(t *testing.T) {
	if os.Getenv(link.HostSpecEnv) != "" {
		if err := front.Command(context.Background()); err != nil {
			t.Error(err)
		}
		if os.Getenv(link.HostSpecEnv) != "" {
			t.Error("the specification is still in the environment")
		}
		return
	}
	t.Parallel()
	if err := front.Command(t.Context()); err == nil || !strings.Contains(err.Error(), "not by hand") {
		t.Error(err)
	}

	dir, err := os.MkdirTemp("", "pogod") // that of t is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	n := fakeNode{make(chan *link.Conn, 1)}
	srv, err := link.Listen(filepath.Join(dir, "node"), n, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer srv.Close()

	pages, err := net.ListenUnix("unix", &net.UnixAddr{Name: filepath.Join(dir, "pages"), Net: "unix"})
	if err != nil {
		t.Fatal(err)
	}
	leave, left := make(chan struct{}), make(chan error, 1)
	go func() { // ended by leave
		left <- front.ServeScripts(pages, script{}, relay.Config{Log: slog.New(slog.DiscardHandler)}, leave)
	}()

	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = ln.Close() }()
	file, err := ln.(*net.TCPListener).File()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	spec, err := json.Marshal(link.HostSpec{
		Name: "web", Socket: filepath.Join(dir, "node"),
		Web: &link.WebSpec{Root: dir, Index: "index.php", Worker: "/w.php", Pages: filepath.Join(dir, "pages")},
	})
	if err != nil {
		t.Fatal(err)
	}

	host := exec.Command(os.Args[0], "-test.run=^TestWebHost$")
	host.Env = append(os.Environ(), link.HostSpecEnv+"="+string(spec))
	host.ExtraFiles = []*os.File{file}
	var output strings.Builder
	host.Stdout, host.Stderr = &output, &output
	if err := host.Start(); err != nil {
		t.Fatal(err)
	}
	control := <-n.ready
	if err := control.Send(link.Request(nil, link.Begin)); err != nil {
		t.Fatal(err)
	}

	client := &http.Client{Transport: &http.Transport{}, Timeout: time.Minute}
	res, err := client.Get("http://" + ln.Addr().String() + "/a/b")
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(res.Body)
	_ = res.Body.Close()
	if string(body) != "/index.php /a/b" || err != nil {
		t.Errorf("%q, %v", body, err)
	}

	client.CloseIdleConnections()
	_ = control.Send(link.Request(nil, link.Drain)) // what is wrong with it is seen below
	if err := host.Wait(); err != nil {
		t.Errorf("%v: %s", err, output.String())
	}
	close(leave)
	if err := <-left; err != nil {
		t.Error(err)
	}
}
