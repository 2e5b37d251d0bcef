package proctree

import (
	"errors"
	"io"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// pipeReader is the reading end of a pipe. Go's poller would wake at each write, even while nobody reads. So the poller
// watches an epoll instance, which watches the pipe only during a wait.
type pipeReader struct {
	pipe  int
	epoll *os.File // has the deadline
	waits syscall.RawConn
}

// newPipe is os.Pipe.
func newPipe() (r *pipeReader, w *os.File, err error) {
	var ends [2]int
	if err := unix.Pipe2(ends[:], unix.O_CLOEXEC); err != nil {
		return nil, nil, os.NewSyscallError("pipe2", err)
	}
	r, w = &pipeReader{pipe: ends[0]}, os.NewFile(uintptr(ends[1]), "|1")

	epoll, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, nil, errors.Join(os.NewSyscallError("epoll_create1", err), unix.Close(r.pipe), w.Close())
	}
	_, _ = unix.SetNonblock(r.pipe, true), unix.SetNonblock(epoll, true) // both are open
	r.epoll = os.NewFile(uintptr(epoll), "epoll")
	r.waits, _ = r.epoll.SyscallConn() // likewise
	if err := unix.EpollCtl(epoll, unix.EPOLL_CTL_ADD, r.pipe, &unix.EpollEvent{}); err != nil {
		return nil, nil, errors.Join(os.NewSyscallError("epoll_ctl", err), r.Close(), w.Close())
	}
	return r, w, nil
}

// Read implements io.Reader, for one goroutine.
func (r *pipeReader) Read(b []byte) (n int, err error) {
	ended := r.waits.Read(func(epoll uintptr) (isDone bool) {
		watch := func(events uint32) {
			_ = unix.EpollCtl(int(epoll), unix.EPOLL_CTL_MOD, r.pipe, &unix.EpollEvent{Events: events}) // it needs no memory
		}
		if n, err = unix.Read(r.pipe, b); errors.Is(err, unix.EAGAIN) {
			watch(unix.EPOLLIN)
			if n, err = unix.Read(r.pipe, b); errors.Is(err, unix.EAGAIN) { // a write before the watch may wake nobody
				return false
			}
		}
		watch(0)
		return true
	})

	switch {
	case ended != nil || err != nil:
		return 0, errors.Join(ended, err)
	case n == 0:
		return 0, io.EOF
	}
	return n, nil
}

// Close must be called once, and not during a Read.
func (r *pipeReader) Close() error { return errors.Join(r.epoll.Close(), unix.Close(r.pipe)) }
