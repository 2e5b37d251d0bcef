package faults_test

import (
	"errors"
	"net"
	"testing"

	"pogod/cluster_test/harness"
)

// TestCutIsOneWayAndSilent shows what the partitions of these tests are made of.
func TestCutIsOneWayAndSilent(t *testing.T) {
	l := harness.NewLAN(t, 2)
	var udp [2]net.PacketConn
	for i, h := range l.Hosts {
		harness.Check(t, h.Do(func() (err error) {
			udp[i], err = net.ListenPacket("udp", l.Addrs[i]+":9")
			return err
		}))
		defer udp[i].Close()
	}
	send := func(from int, text string) {
		t.Helper()
		if _, err := udp[from].WriteTo([]byte(text), udp[1-from].LocalAddr()); err != nil {
			t.Errorf("the sender of %q is told: %v", text, err)
		}
	}
	want := func(at int, text string) {
		t.Helper()
		b := make([]byte, 100)
		n, _, err := udp[at].ReadFrom(b)
		if err != nil || string(b[:n]) != text {
			t.Errorf("host %d got %q (%v), want %q", at, b[:n], err, text)
		}
	}
	l.Cut(harness.Way{From: 0, To: 1})
	send(0, "lost")
	send(1, "the other way")
	want(0, "the other way")
	l.Heal(harness.Way{From: 0, To: 1})
	send(0, "healed") // packets do not overtake each other here
	want(1, "healed")

	var dialed net.Conn
	var ln net.Listener
	harness.Check(t, l.Hosts[0].Do(func() (err error) { ln, err = net.Listen("tcp", l.Addrs[0]+":9"); return err }))
	defer ln.Close()
	harness.Check(t, l.Hosts[1].Do(func() (err error) {
		dialed, err = net.Dial("tcp", ln.Addr().String())
		return err
	}))
	defer dialed.Close()
	accepted, err := ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close()
	echo := func(from, to net.Conn, text string) {
		t.Helper()
		b := make([]byte, 100)
		_, err := from.Write([]byte(text))
		n, err2 := to.Read(b)
		if err := errors.Join(err, err2); err != nil || string(b[:n]) != text {
			t.Errorf("got %q (%v), want %q", b[:n], err, text)
		}
	}
	echo(dialed, accepted, "before")
	l.Cut(harness.Way{From: 0, To: 1})
	echo(dialed, accepted, "one way")
	if _, err := accepted.Write([]byte("kept")); err != nil {
		t.Errorf("the sender is told: %v", err)
	}
	l.Heal(harness.Way{From: 0, To: 1})
	b := make([]byte, 100)
	if n, err := dialed.Read(b); err != nil || string(b[:n]) != "kept" {
		t.Errorf("after healing it got %q (%v)", b[:n], err)
	}
}
