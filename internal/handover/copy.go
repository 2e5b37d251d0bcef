package handover

import (
	"net"
	"sync"
	"time"
)

// Buffers of Copy, in bytes. An idle connection keeps them, and clients send little.
const (
	toClient   = 4 << 10
	fromClient = 512
)

// Patience is for Copy: a little longer than the hub waits for a client that reads nothing.
const Patience = 40 * time.Second

// Copy is for a connection that cannot be handed over, such as one with TLS. It copies both ways until one side ends,
// and closes both. The client gets everything that the server wrote before it closed, unless it reads nothing for the
// time patience. That limit is needed because a blocked write hides that the server has closed.
func Copy(client, server net.Conn, patience time.Duration) {
	_, _ = client.SetDeadline(time.Time{}), server.SetDeadline(time.Time{}) // a closed one ends below
	end := func() { _, _ = server.Close(), client.Close() }                 // both directions call it

	var listening sync.WaitGroup
	defer listening.Wait()
	defer end()
	listening.Go(func() { // ended by the client, or by end
		defer end()
		for buf := make([]byte, fromClient); ; {
			n, err := client.Read(buf)
			_, _ = server.Write(buf[:n]) // a server that has closed may have said why: that is still copied
			if err != nil {
				return
			}
		}
	})

	for buf := make([]byte, toClient); ; {
		n, err := server.Read(buf)
		if err != nil {
			return
		}
		_ = client.SetWriteDeadline(time.Now().Add(patience)) // a closed one fails next
		if _, err := client.Write(buf[:n]); err != nil {
			return
		}
	}
}
