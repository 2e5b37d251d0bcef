package feeder

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// mostJSON is that of one batch. With the rest of its packet, that is less than the 128 KiB which a process reads.
const mostJSON = 127 << 10

var (
	dry    = []byte("dry")
	closed = []byte("closed")
)

// socket carries packets to a process. It never waits.
type socket struct {
	ours   int
	theirs *os.File
}

func newSocket() (*socket, error) {
	ends, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, os.NewSyscallError("socketpair", err)
	}
	return &socket{ours: ends[0], theirs: os.NewFile(uintptr(ends[1]), "answers")}, nil
}

// send reports whether there was room.
func (s *socket) send(packet []byte) bool {
	return unix.Sendto(s.ours, packet, unix.MSG_DONTWAIT|unix.MSG_NOSIGNAL, nil) == nil
}

func (s *socket) close() error { return errors.Join(unix.Close(s.ours), s.theirs.Close()) }

// fitting returns the first jobs, as many as fit into a packet.
func fitting(jobs []waitingJob) []waitingJob {
	size := 0
	for i := range jobs {
		if size += len(jobs[i].JSON) + 1; size > mostJSON {
			return jobs[:i]
		}
	}
	return jobs
}

// packetOf takes at least one job, the oldest first.
func packetOf(batch []waitingJob, notesAt int64) []byte {
	packet := fmt.Appendf(make([]byte, 0, len(batch)*(len(batch[0].JSON)+8)+64),
		"jobs %d %d [", notesAt, batch[0].deadline.UnixMilli())
	for i := range batch {
		packet = append(append(packet, batch[i].JSON...), ',')
	}
	packet[len(packet)-1] = ']'
	return packet
}
