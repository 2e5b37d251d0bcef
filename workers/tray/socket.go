package tray

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

const (
	// mostMessage is the most that a process reads at once.
	mostMessage = 128 << 10
	// socketBytes holds a whole window of small jobs. Linux doubles it, after it has cut it to net.core.wmem_max.
	socketBytes = 256 << 10
)

var (
	dry    = []byte("dry")
	closed = []byte("closed")
)

// socket carries jobs to a process. The feeder keeps both ends: each message goes to one reader only, so a job that
// the feeder has read back cannot begin. It never waits, and stays out of Go's poller, which would wake for each job.
type socket struct {
	ours   int
	theirs *os.File
}

func newSocket() (*socket, error) {
	ends, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, os.NewSyscallError("socketpair", err)
	}
	_ = unix.SetsockoptInt(ends[0], unix.SOL_SOCKET, unix.SO_SNDBUF, socketBytes) // less only holds fewer jobs
	return &socket{ours: ends[0], theirs: os.NewFile(uintptr(ends[1]), "jobs")}, nil
}

// send reports whether there was room.
func (s *socket) send(message []byte) bool {
	return unix.Sendto(s.ours, message, unix.MSG_DONTWAIT|unix.MSG_NOSIGNAL, nil) == nil
}

// jobMessage begins with a job's id, so that readBack needs only a few bytes of it.
func jobMessage(j *waitingJob) []byte {
	b := fmt.Appendf(make([]byte, 0, len(j.ID)+len(j.JSON)+20), "job %s ", j.ID)
	b = strconv.AppendInt(b, j.deadline.UnixMilli(), 10)
	return append(append(b, ' '), j.JSON...)
}

// readBack empties the socket, and returns the ids of the jobs that were in it.
func (s *socket) readBack() map[string]bool {
	ids, head := map[string]bool{}, make([]byte, 128)
	for {
		n, _, err := unix.Recvfrom(int(s.theirs.Fd()), head, unix.MSG_DONTWAIT) // it drops the rest of a message
		if err != nil || n == 0 {
			return ids
		}
		if words := bytes.Fields(head[:n]); len(words) > 2 {
			ids[string(words[1])] = true
		}
	}
}

func (s *socket) close() error { return errors.Join(unix.Close(s.ours), s.theirs.Close()) }
