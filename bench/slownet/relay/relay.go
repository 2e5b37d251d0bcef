// Package relay delays TCP between nodes on one machine, by less than a millisecond if need be. Each node advertises
// the address of a relay in place of its own.
package relay

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// Network makes relays that all have the same delay.
type Network struct {
	hold time.Duration // in each direction
}

// New returns a network whose round trip takes about so long, the relay's own work included.
func New(roundTrip time.Duration) (*Network, error) {
	if roundTrip <= 0 {
		return nil, fmt.Errorf("a round trip must be above 0, not %s", roundTrip)
	}

	// The best of several probes counts, so that a busy moment does not shorten the delay of a whole run.
	trial, took := &Network{hold: roundTrip / 2}, make([]time.Duration, 5)
	for i := range took {
		var err error
		if took[i], err = trial.Probe(); err != nil {
			return nil, err
		}
	}
	excess := slices.Min(took) - roundTrip
	return &Network{hold: (roundTrip - excess) / 2}, nil
}

// Add returns the address of a new relay to target. It listens until the process ends.
func (n *Network) Add(target string) (string, error) {
	ln, err := serve(func(c net.Conn) { n.connect(c, target) })
	if err != nil {
		return "", err
	}
	return ln.Addr().String(), nil
}

// Probe returns the median time for a byte to go through a relay and back.
func (n *Network) Probe() (time.Duration, error) {
	echo, err := serve(func(c net.Conn) { _, _ = io.Copy(c, c) })
	if err != nil {
		return 0, err
	}
	defer func() { _ = echo.Close() }()

	relay, err := serve(func(c net.Conn) { n.connect(c, echo.Addr().String()) })
	if err != nil {
		return 0, err
	}
	defer func() { _ = relay.Close() }()

	c, err := net.Dial("tcp", relay.Addr().String())
	if err != nil {
		return 0, err
	}
	defer func() { _ = c.Close() }()

	ping, took := []byte{0}, make([]time.Duration, 101)
	for i := range took {
		begin := time.Now()
		if _, err := c.Write(ping); err != nil {
			return 0, err
		}
		if _, err := c.Read(ping); err != nil {
			return 0, err
		}
		took[i] = time.Since(begin)
	}
	slices.Sort(took)
	return took[len(took)/2], nil
}

// serve handles each connection to a free port, and then closes it.
func serve(handle func(net.Conn)) (net.Listener, error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}

	go func() { // ended with the listener
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			go func() { // ended with the connection
				handle(c)
				_ = c.Close()
			}()
		}
	}()
	return ln, nil
}

// connect carries both directions, until one of them ends.
func (n *Network) connect(caller net.Conn, target string) {
	node, err := net.Dial("tcp", target)
	if err != nil {
		return // the node has not started yet, or has ended
	}

	var both sync.WaitGroup
	both.Go(func() { n.carry(node, caller) })
	both.Go(func() { n.carry(caller, node) })
	both.Wait()
}

// chunk is the result of one read.
type chunk struct {
	data []byte
	due  time.Time
}

// carry goes on reading while earlier chunks wait, so that their delays overlap as on a wire.
func (n *Network) carry(to, from net.Conn) {
	chunks := make(chan chunk, 256) // full: reading pauses

	go func() { // ended with from, which the other direction closes
		defer close(chunks)
		buffer := make([]byte, 64<<10)
		for {
			size, err := from.Read(buffer)
			if err != nil {
				return
			}
			chunks <- chunk{bytes.Clone(buffer[:size]), time.Now().Add(n.hold)}
		}
	}()

	err := deliver(to, chunks)
	if _, isOfConnection := errors.AsType[*net.OpError](err); err != nil && !isOfConnection {
		fmt.Fprintln(os.Stderr, "relay: timer:", err)
	}
	_ = to.Close()
	for range chunks { // lets the reader end
	}
}

// deliver writes each chunk when it is due. It uses the kernel's timer, because Go's are up to a millisecond late.
func deliver(to net.Conn, chunks <-chan chunk) error {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	if err != nil {
		return err
	}
	timer, expirations := os.NewFile(uintptr(fd), "timerfd"), make([]byte, 8)
	defer func() { _ = timer.Close() }()

	for c := range chunks {
		if left := time.Until(c.due); left > 0 {
			once := unix.ItimerSpec{Value: unix.NsecToTimespec(left.Nanoseconds())}
			if err := unix.TimerfdSettime(fd, 0, &once, nil); err != nil {
				return err
			}
			if _, err := timer.Read(expirations); err != nil {
				return err
			}
		}
		if _, err := to.Write(c.data); err != nil {
			return err
		}
	}
	return nil
}
