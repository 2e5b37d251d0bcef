package faults_test

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// releasedNode is a node that runs a released pogod, and is spoken to as that release expects.
type releasedNode struct {
	*harness.Node
	first bool // the first release: it has no admin socket, and another version of the link
	level int  // the highest feature level that it knows
}

func newReleasedNode(t *testing.T, commit, bin string) *releasedNode {
	t.Helper()
	n := &releasedNode{harness.NewNode(t, bin, ""), commit == harness.FirstRelease, levelOfRelease(t, commit)}
	if !n.first {
		n.Settings = `name = "released"` // and not this machine's
		return n
	}

	n.Admin = harness.FreeAddress(t)
	askOverTCP(n.Node)
	return n
}

func levelOfRelease(t *testing.T, commit string) int {
	t.Helper()
	if commit == harness.FirstRelease {
		return firstLevel
	}
	i := slices.IndexFunc(oldReleases, func(r oldRelease) bool { return r.commit == commit })
	if i < 0 {
		t.Fatalf("add the release %s to oldReleases", commit)
	}
	return oldReleases[i].level
}

// askOverTCP is for the first release, which has no admin socket. Later ones are asked over theirs.
func askOverTCP(n *harness.Node) {
	n.HTTP = &http.Client{Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(
		ctx context.Context, network, address string,
	) (c net.Conn, err error) {
		if c, err = new(net.Dialer).DialContext(ctx, "unix", n.Own()); err == nil {
			return c, nil
		}
		err = n.Within(func() (err error) {
			c, err = new(net.Dialer).DialContext(ctx, network, address)
			return err
		})
		return c, err
	}}}
}

// releasedLink is a connection to the link of a released node. link.Client speaks only today's version.
type releasedLink struct {
	t *testing.T
	net.Conn
}

// connect dials a socket, as soon as something listens there, and says hello.
func (n *releasedNode) connect(socket string, role link.Role) *releasedLink {
	n.T.Helper()
	l := &releasedLink{t: n.T}
	harness.Eventually(n.T, "something listens at "+socket, func() bool {
		l.Conn, _ = new(net.Dialer).DialContext(n.T.Context(), "unix", socket)
		return l.Conn != nil
	})
	n.T.Cleanup(l.hangUp)

	version := int64(2)
	if n.first {
		version = 1
	}
	l.must(1, link.Request(nil, link.Hello).Int(version).Int(int64(role)).String("test"))
	return l
}

func (n *releasedNode) tool() *releasedLink { return n.connect(n.Socket(), link.RoleTool) }

func (l *releasedLink) hangUp() { _ = l.Close() } // it may be closed already

// exchange sends frames and reads one message, without its length.
func (l *releasedLink) exchange(frames ...link.Builder) ([]byte, error) {
	if err := l.SetDeadline(time.Now().Add(harness.DrainWithin)); err != nil {
		return nil, err
	}
	for _, f := range frames {
		frame, err := f.Frame()
		if err == nil {
			_, err = l.Write(frame)
		}
		if err != nil {
			return nil, err
		}
	}

	var length uint32
	if err := binary.Read(l, binary.LittleEndian, &length); err != nil {
		return nil, err
	}
	message := make([]byte, length)
	_, err := io.ReadFull(l, message)
	return message, err
}

func (l *releasedLink) call(f link.Builder) (code int, body []byte, err error) {
	answer, err := l.exchange(f)
	if err != nil {
		return 0, nil, err
	}
	return int(binary.LittleEndian.Uint32(answer)), answer[4:], nil
}

// must makes a call that must be answered with that code.
func (l *releasedLink) must(want int, f link.Builder) []byte {
	l.t.Helper()
	code, body, err := l.call(f)
	if err != nil || code != want {
		l.t.Fatalf("a call was answered %d, not %d: %s: %v", code, want, body, err)
	}
	return body
}

// take reserves the next job of a queue. It stays reserved until it is settled or the link is closed.
func (l *releasedLink) take(queue string) *harness.Delivery {
	l.t.Helper()
	return parseTaken(l.t, l.must(1, reserveFrame(queue)))
}

func parseTaken(t *testing.T, message []byte) *harness.Delivery {
	t.Helper()
	d := &harness.Delivery{}
	err := json.Unmarshal(message, d)
	if err == nil {
		_, lease, _ := strings.Cut(d.ID, ":")
		_, err = fmt.Sscan(lease, &d.Lease)
	}
	if err != nil {
		t.Fatalf("%q is no delivery: %v", message, err)
	}
	return d
}

func pushFrame(queue, payload string, delay time.Duration) link.Builder {
	return link.Request(nil, link.Push).String(queue).String(payload).Int(int64(delay.Seconds()))
}

func reserveFrame(queue string) link.Builder {
	return link.Request(nil, link.Reserve).String(queue).Int(harness.ReadyWithin.Milliseconds())
}

func ackFrame(d *harness.Delivery) link.Builder {
	return link.Request(nil, link.Ack).String(d.Queue).String(d.ID)
}

func releaseFrame(d *harness.Delivery, delay time.Duration) link.Builder {
	return link.Request(nil, link.Release).String(d.Queue).String(d.ID).Int(int64(delay.Seconds()))
}

func failFrame(d *harness.Delivery, reason string) link.Builder {
	return link.Request(nil, link.Fail).String(d.Queue).String(d.ID).String(reason)
}

// print tells the node what an attempt has printed, as a PHP host does, and waits until the node has it.
func (n *releasedNode) print(d *harness.Delivery, text string) {
	n.T.Helper()
	output := link.Request(nil, link.Output).String("test")
	if n.first {
		output = output.Int(0) // the slot
	}

	host := n.connect(n.Socket(), link.RoleHost)
	defer host.hangUp()
	_, err := host.exchange(output.Int(int64(d.Lease)).String(text), link.Request(nil, link.Sync).Int(1))
	if err != nil {
		n.T.Fatal(err)
	}
}
