package harness

import (
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// Manager is the socket of a service manager.
type Manager struct {
	t    *testing.T
	Said chan string // datagrams; many more than a test reads
}

// NewManager makes one, and has n speak to it.
func NewManager(t *testing.T, n *Node, more ...string) *Manager {
	t.Helper()
	name := filepath.Join(n.Home, "notify")
	c, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: name, Net: "unixgram"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	m := &Manager{t, make(chan string, 1<<16)}
	go func() { // ended by closing c
		for b := make([]byte, 8192); ; {
			n, err := c.Read(b)
			if err != nil {
				return
			}
			m.Said <- string(b[:n])
		}
	}()
	n.Env = append(append(n.Env, "NOTIFY_SOCKET="+name), more...)
	return m
}

// Await waits for a message with all lines, which are regular expressions, and returns those
// before it.
func (m *Manager) Await(lines ...string) (before []string) {
	m.t.Helper()
	whole := regexp.MustCompile("^" + strings.Join(lines, "\n") + "$")
	late := time.After(ReadyWithin)
	for {
		select {
		case said := <-m.Said:
			if whole.MatchString(said) {
				return before
			}
			before = append(before, said)
		case <-late:
			m.t.Fatalf("%q was not said, but %q", lines, before)
		}
	}
}

// Of <linux/fs.h>.
const (
	fiFreeze = 0xc0045877
	fiThaw   = 0xc0045878
)

// Freeze has every write to the disk wait until thaw.
func (d *Disk) Freeze() (thaw func()) {
	d.t.Helper()
	dir, err := os.Open(d.mount)
	if err != nil {
		d.t.Fatal(err)
	}
	if err := unix.IoctlSetInt(int(dir.Fd()), fiFreeze, 0); err != nil {
		d.t.Fatal("freeze:", err)
	}
	thawed := false
	thaw = func() {
		if thawed {
			return
		}
		thawed = true
		if err := unix.IoctlSetInt(int(dir.Fd()), fiThaw, 0); err != nil {
			d.t.Error("thaw:", err)
		}
		_ = dir.Close() // it was only open for this
	}
	d.t.Cleanup(thaw)
	return thaw
}
