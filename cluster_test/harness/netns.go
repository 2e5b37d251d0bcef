package harness

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// Netspace is a network namespace without a name: it is gone when nothing holds it open
// and no process runs in it, so whatever ends this process leaves none behind.
type Netspace struct{ file *os.File }

// newNetspace makes one whose loopback device is up.
func newNetspace() (*Netspace, error) {
	s := &Netspace{}
	err := onThread(func() (err error) {
		if err = unix.Unshare(unix.CLONE_NEWNET); err == nil {
			s.file, err = os.Open("/proc/thread-self/ns/net")
		}
		return err
	})
	if err == nil {
		err = s.ip("link set lo up")
	}
	return s, err
}

// Do calls f on a thread that is in the namespace: sockets that f opens and processes
// that it starts are in it too.
func (s *Netspace) Do(f func() error) error {
	return onThread(func() error {
		if err := unix.Setns(int(s.file.Fd()), unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("enter a network namespace: %w", err)
		}
		return f()
	})
}

// onThread calls f on a thread of its own, and brings the thread back to this process's
// network. A thread that ended instead would end the processes that f has started, whose
// parent it is.
func onThread(f func() error) error {
	errs := make(chan error, 1) // the one result
	go func() {                 // ended by f
		runtime.LockOSThread()
		home, err := os.Open("/proc/thread-self/ns/net")
		if err != nil {
			errs <- err
			return
		}
		defer home.Close()
		err = f()
		back := unix.Setns(int(home.Fd()), unix.CLONE_NEWNET)
		if back == nil {
			runtime.UnlockOSThread()
		}
		errs <- errors.Join(err, back)
	}()
	return <-errs
}

// ip runs ip(8) in the namespace.
func (s *Netspace) ip(args string) error { return s.run("ip", args) }

func (s *Netspace) run(program, args string) error {
	return s.Do(func() error {
		if out, err := exec.Command(program, strings.Fields(args)...).CombinedOutput(); err != nil {
			return fmt.Errorf("%s %s: %w: %s", program, args, err, out)
		}
		return nil
	})
}

// LAN is a namespace for each host, and one for the bridge that joins them. Each host
// knows the others' hardware addresses for good, so cutting is a matter of these entries:
// what is sent to an address that nobody has is gone without a word.
type LAN struct {
	t     *testing.T
	hub   *Netspace
	Hosts []*Netspace
	Addrs []string // IP addresses of the hosts
}

// nowhere is a hardware address that no host has.
const nowhere = "02:00:00:00:00:fe"

func hardware(host int) string { return fmt.Sprintf("02:00:00:00:00:%02x", host+1) }

// NewLAN makes a network of so many hosts, whose addresses nobody outside sees. The test
// is skipped when that needs more rights or tools than there are.
func NewLAN(t *testing.T, hosts int) *LAN {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root, to make network namespaces")
	}
	if _, err := exec.LookPath("ip"); err != nil {
		t.Skipf("needs ip (Debian: iproute2): %v", err)
	}
	l := &LAN{t: t}
	space := func() *Netspace {
		s, err := newNetspace()
		if errors.Is(err, unix.EPERM) || errors.Is(err, unix.ENOSYS) {
			t.Skipf("needs the right to make network namespaces: %v", err)
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = s.file.Close() }) // nothing was written to it
		return s
	}
	l.hub = space()
	if err := l.hub.ip("link add br0 type bridge"); err != nil {
		t.Skipf("needs bridges: %v", err)
	}
	Check(l.t, l.hub.ip("link set br0 up"))
	for i := range hosts {
		h := space()
		l.Hosts, l.Addrs = append(l.Hosts, h), append(l.Addrs, "")
		Check(l.t, h.ip(fmt.Sprintf("link add eth0 address %s type veth peer name v%d netns /proc/%d/fd/%d",
			hardware(i), i, os.Getpid(), l.hub.file.Fd())))
		Check(l.t, l.hub.ip(fmt.Sprintf("link set v%d master br0 up", i)))
		Check(l.t, h.ip("link set eth0 up"))
		l.Move(i, fmt.Sprintf("10.83.0.%d", i+1))
	}
	return l
}

// Move gives a host another address.
func (l *LAN) Move(host int, addr string) {
	l.t.Helper()
	Check(l.t, l.Hosts[host].ip("addr flush dev eth0"))
	Check(l.t, l.Hosts[host].ip("addr add "+addr+"/24 dev eth0"))
	l.Addrs[host] = addr
	for i := range l.Hosts {
		if i != host {
			l.Heal(Way{host, i})
			l.Heal(Way{i, host})
		}
	}
}

// Way is the way from one host to another; the way back is another one.
type Way struct{ From, To int }

// Cut lets all that is sent this way be lost.
func (l *LAN) Cut(w Way) { l.t.Helper(); l.send(w, nowhere) }

// Heal is the reverse of Cut.
func (l *LAN) Heal(w Way) { l.t.Helper(); l.send(w, hardware(w.To)) }

func (l *LAN) send(w Way, to string) {
	l.t.Helper()
	if addr := l.Addrs[w.To]; addr != "" && l.Addrs[w.From] != "" {
		Check(l.t, l.Hosts[w.From].ip(fmt.Sprintf("neigh replace %s lladdr %s nud permanent dev eth0", addr, to)))
	}
}
