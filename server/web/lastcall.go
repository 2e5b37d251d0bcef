package web

import (
	"net"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/internal/link"
)

// Bounds of a last call.
const (
	lastCallQuiet = 50 * time.Millisecond // how long the queue must stay empty, so that running handshakes can finish
	lastCallLook  = 5 * time.Millisecond
	lastCallMost  = time.Second
)

// lastCall waits until the clients in the listener's queue have been accepted. Closing the listener
// would reset them, and no server follows this one. It lets no new client into the queue. A new
// client's system tries again a second later, and is refused or finds the next process. It returns
// early when hurry is closed.
func lastCall(ln net.Listener, hurry <-chan struct{}) {
	tcp, ok := ln.(*net.TCPListener)
	if !ok || link.WithDescriptor(tcp, refuseNew) != nil {
		return // closed already, or no plain TCP
	}

	begin := time.Now()
	for quiet := begin; time.Since(quiet) < lastCallQuiet && time.Since(begin) < lastCallMost; {
		if queued(tcp) {
			quiet = time.Now()
		}
		if !clock.Sleep(clock.System(), lastCallLook, hurry) {
			return
		}
	}
}

// withoutSyn is a socket filter that drops segments which open a connection (SYN without
// ACK), and lets all others pass. It reads the TCP header.
var withoutSyn = []unix.SockFilter{
	{Code: unix.BPF_LD | unix.BPF_B | unix.BPF_ABS, K: 13},                  // the flags
	{Code: unix.BPF_ALU | unix.BPF_AND | unix.BPF_K, K: 0x12},               // SYN and ACK
	{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: 0x02, Jt: 0, Jf: 1}, // only SYN
	{Code: unix.BPF_RET | unix.BPF_K, K: 0},
	{Code: unix.BPF_RET | unix.BPF_K, K: 0xffffffff},
}

// refuseNew keeps new connections out of a listener's queue, in all processes that share it.
func refuseNew(listener int) error {
	program := &unix.SockFprog{Len: uint16(len(withoutSyn)), Filter: &withoutSyn[0]}
	return unix.SetsockoptSockFprog(listener, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, program)
}

// queued reports whether a client waits in a listener's queue. A closed one has none.
func queued(ln *net.TCPListener) bool {
	n := 0
	err := link.WithDescriptor(ln, func(fd int) (err error) {
		n, err = unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, 0)
		return err
	})
	return err == nil && n > 0
}
