// Package handover gives a client's connection to another process, over a unix socket.
//
// The sender connects once for each client, and writes
//
//	| client's address, 16 bytes | n, 4 bytes, big-endian | n bytes that the client has sent |
//
// If a descriptor comes with these bytes (SCM_RIGHTS), the receiver has the client's own connection, and no
// longer needs the sender. Otherwise the unix connection carries the client's traffic.
package handover

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

const (
	addressSize = 16
	headSize    = addressSize + 4
	maxRead     = 64 << 10 // of Client.Read, in bytes
)

// Client is what the sender knows of a connection.
type Client struct {
	Address netip.Addr
	Read    []byte // bytes that the sender has already read from the client
}

func (c Client) encode() []byte {
	address := c.Address.As16()
	return append(binary.BigEndian.AppendUint32(address[:], uint32(len(c.Read))), c.Read...)
}

// Give hands conn over. The caller closes both connections afterwards.
func Give(to *net.UnixConn, c Client, conn syscall.Conn) error {
	raw, err := conn.SyscallConn()
	if err != nil {
		return err
	}

	b := c.encode()
	var n int
	var failed error
	err = raw.Control(func(fd uintptr) { n, _, failed = to.WriteMsgUnix(b, unix.UnixRights(int(fd)), nil) })
	if err = errors.Join(err, failed); err == nil && n < len(b) {
		_, err = to.Write(b[n:])
	}
	return err
}

// Announce says that the unix connection stands for the client's from here on.
func Announce(to *net.UnixConn, c Client) error {
	_, err := to.Write(c.encode())
	return err
}

// Take reads what Give or Announce has sent, and returns the connection to the client. It closes
// from, unless it returns it.
func Take(from *net.UnixConn) (conn net.Conn, c Client, err error) {
	head, control := make([]byte, headSize), make([]byte, unix.CmsgSpace(4))
	n, controlled, flags, _, err := from.ReadMsgUnix(head, control)
	if err != nil {
		return nil, c, errors.Join(err, from.Close())
	}
	files := Files(control[:controlled])
	defer func() {
		for _, f := range files {
			_ = f.Close() // FileConn has its own
		}
		if err != nil || len(files) > 0 {
			_ = from.Close() // nothing was written to it
		}
	}()
	if flags&unix.MSG_CTRUNC != 0 {
		return nil, c, errors.New("a descriptor was lost: this process may have run out of descriptors")
	}

	if _, err := io.ReadFull(from, head[n:]); err != nil {
		return nil, c, err
	}
	size := binary.BigEndian.Uint32(head[addressSize:])
	if size > maxRead {
		return nil, c, fmt.Errorf("%d bytes came with a connection, and the limit is %d", size, maxRead)
	}
	c = Client{Address: netip.AddrFrom16([addressSize]byte(head)).Unmap(), Read: make([]byte, size)}
	if _, err := io.ReadFull(from, c.Read); err != nil {
		return nil, c, err
	}

	if len(files) == 0 {
		return from, c, nil
	}
	conn, err = net.FileConn(files[0])
	return conn, c, err
}

// Files returns the descriptors that came with a message, from its control data.
func Files(control []byte) (files []*os.File) {
	messages, _ := unix.ParseSocketControlMessage(control) // the kernel has written them
	for i := range messages {
		fds, _ := unix.ParseUnixRights(&messages[i]) // a message of another kind has none
		for _, fd := range fds {
			files = append(files, os.NewFile(uintptr(fd), "received"))
		}
	}
	return files
}
