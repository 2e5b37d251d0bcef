package relay

import (
	"bytes"
	"crypto/rand"
	"io"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pair returns both ends of a connection. It is direct if n is nil.
func pair(t *testing.T, n *Network) (caller, node net.Conn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer ln.Close()

	address := ln.Addr().String()
	if n != nil {
		address, err = n.Add(address)
		must(t, err)
	}
	caller, err = net.Dial("tcp", address)
	must(t, err)
	node, err = ln.Accept()
	must(t, err)
	t.Cleanup(func() { caller.Close(); node.Close() })
	return caller, node
}

func TestBothDirectionsAreDelayed(t *testing.T) {
	took, err := (&Network{hold: time.Millisecond}).Probe()
	if err != nil || took < 2*time.Millisecond {
		t.Fatalf("a round trip took %s: %v", took, err)
	}
}

func TestAllArrivesBeforeTheEnd(t *testing.T) {
	caller, node := pair(t, &Network{hold: time.Millisecond})
	sent := bytes.Repeat([]byte(rand.Text()), 100_000)
	go func() { // ended with the connection
		_, _ = caller.Write(sent)
		caller.Close()
	}()

	if got, err := io.ReadAll(node); err != nil || !bytes.Equal(got, sent) {
		t.Fatalf("the %d bytes that arrived are not the %d that were sent: %v", len(got), len(sent), err)
	}
}

func TestCheck(t *testing.T) {
	if _, err := exec.LookPath("ss"); err != nil {
		t.Skipf("needs ss (Debian: iproute2): %v", err)
	}

	caller, node := pair(t, &Network{})
	must(t, Check([]string{handOver(t, caller), handOver(t, node)}))

	caller, node = pair(t, nil)
	err := Check([]string{handOver(t, caller), handOver(t, node)})
	if err == nil || !strings.Contains(err.Error(), "without the delay") {
		t.Errorf("a direct connection: %v", err)
	}
	if Check([]string{"0"}) == nil {
		t.Error("a process without connections has passed")
	}
}

// handOver gives a connection to a new process, and returns its id.
func handOver(t *testing.T, c net.Conn) string {
	t.Helper()
	f, err := c.(*net.TCPConn).File()
	must(t, err)
	defer f.Close()
	defer c.Close()

	cmd := exec.CommandContext(t.Context(), "sleep", "600")
	cmd.ExtraFiles = []*os.File{f}
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	return strconv.Itoa(cmd.Process.Pid)
}
