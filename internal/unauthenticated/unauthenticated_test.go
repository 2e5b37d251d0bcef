package unauthenticated

import (
	"net"
	"testing"
	"time"
)

// fakeConn is a connection from an address, which tells that it was closed.
type fakeConn struct {
	net.Conn
	from   string
	closed bool
}

func (c *fakeConn) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.from), Port: 1} }
func (c *fakeConn) Close() error         { c.closed = true; return nil }

func TestNetworks(t *testing.T) {
	t.Parallel()
	of := func(ip string) Network { return NetworkOf(&net.TCPAddr{IP: net.ParseIP(ip)}) }
	if of("192.0.2.1") == of("192.0.2.2") || of("2001:db8::1") != of("2001:db8::ffff:2") ||
		of("2001:db8::1") == of("2001:db8:0:1::1") {
		t.Error("which addresses are of one machine")
	}
	if (NetworkOf(&net.UnixAddr{Name: "/x"}) != Network{}) {
		t.Error("a unix socket's")
	}
}

// Who comes alone stays, whatever others open.
func TestCrowd(t *testing.T) {
	t.Parallel()
	c := NewCrowd(3)
	enter := func(from string) (*fakeConn, *Guest) {
		conn := &fakeConn{from: from}
		return conn, c.Enter(conn)
	}
	alone, first := enter("192.0.2.1")
	oldest, second := enter("192.0.2.2")
	_, third := enter("192.0.2.2")
	newest, fourth := enter("192.0.2.2")
	if alone.closed || !oldest.closed || newest.closed {
		t.Error("closed:", alone.closed, oldest.closed, newest.closed)
	}
	if !first.Leave() || second.Leave() || !third.Leave() || !fourth.Leave() || fourth.Leave() {
		t.Error("who was there")
	}
	if len(c.all) != 0 {
		t.Error(len(c.all), "are left")
	}
}

func TestFailures(t *testing.T) {
	t.Parallel()
	var f Failures
	at := time.Unix(1000, 0)
	one, other := Network{1}, Network{2}
	fail := func(n Network, times int, many bool) {
		t.Helper()
		for i := range times {
			if got := f.Add(n, at); got != many {
				t.Errorf("wrong token %d: too many is %v", i+1, got)
			}
		}
	}
	fail(one, MaxFailures-1, false)
	at = at.Add(20 * time.Second)
	fail(one, 1, false)
	fail(one, 3, true)
	fail(other, 1, false)
	at = at.Add(40 * time.Second) // those from before the 20 seconds are over
	fail(one, MaxFailures-4, false)
	fail(one, 1, true)
	// What is remembered is bounded, and who fails most lately stays.
	for i := range maxNetworks + 100 {
		at = at.Add(time.Millisecond)
		f.Add(Network{3, byte(i >> 8), byte(i)}, at)
	}
	if len(f.from) != maxNetworks {
		t.Error(len(f.from))
	}
}
