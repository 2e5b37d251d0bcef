package work

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/terminal"
)

// A supervisor answers checks at an abstract unix socket, which needs neither a port nor a file.

const (
	socketPrefix = "@pogod-work/"
	checkWithin  = 3 * time.Second
)

// listening matches such a socket in /proc/net/unix.
var listening = regexp.MustCompile(`(?m) (` + socketPrefix + `[0-9a-f]+)$`)

// health is the answer to a check.
type health struct {
	IsWell bool   `json:"well"`
	Text   string `json:"text"`
}

// health does not depend on the nodes. A restart would end jobs, and would not bring a node back.
func (s *supervisor) health() health {
	h := health{IsWell: true, Text: fmt.Sprintf("%s: processes: %d", s.name, len(s.processes()))}
	for _, c := range s.commands {
		if c.isFailing() {
			h.IsWell = false
			h.Text += fmt.Sprintf("; worker %s keeps crashing (%s)", c.Name, c.lastExit)
		}
	}

	switch {
	case s.drains:
		h.Text += "; it is stopping"
	case s.beats.isCutOff():
		h.Text += "; no node answers it"
	}
	return h
}

// listenForChecks returns a channel that gets, for each check, a channel for its answer.
func listenForChecks(log *slog.Logger) (_ <-chan chan<- health, stop func()) {
	listener, err := net.Listen("unix", fmt.Sprintf("%s%x", socketPrefix, rand.Uint64()))
	if err != nil {
		log.Warn("pogod work --check will not find this supervisor", "error", err)
		return nil, func() {}
	}

	checks, stopped := make(chan chan<- health), make(chan struct{})
	go func() { // ended by stop
		for {
			conn, err := listener.Accept()
			if errors.Is(err, net.ErrClosed) {
				return
			} else if err != nil {
				time.Sleep(hurryEvery) // it is out of files
				continue
			}

			answer := make(chan health, 1)
			select {
			case checks <- answer:
				_ = conn.SetDeadline(time.Now().Add(checkWithin)) // the check notices any error
				_ = json.NewEncoder(conn).Encode(<-answer)
			case <-stopped:
			}
			_ = conn.Close()
		}
	}()

	return checks, func() {
		close(stopped)
		_ = listener.Close() // it is open
	}
}

// Check asks the supervisors that run beside this process, and writes a line for each. It fails if there is none, or if
// one does not answer or has a command that keeps crashing.
func Check(out io.Writer) error {
	sockets, err := os.ReadFile("/proc/net/unix")
	if err != nil {
		return err
	}
	var names []string
	for _, found := range listening.FindAllStringSubmatch(string(sockets), -1) {
		names = append(names, found[1])
	}
	slices.Sort(names)

	var answers []health
	for _, name := range slices.Compact(names) {
		if h, isHere := ask(name); isHere {
			answers = append(answers, h)
		}
	}
	slices.SortFunc(answers, func(a, b health) int { return strings.Compare(a.Text, b.Text) })
	for _, h := range answers {
		fmt.Fprintln(out, terminal.Line(h.Text))
	}

	switch {
	case len(answers) == 0:
		return errors.New(`no "pogod work" of this user runs here`)
	case slices.ContainsFunc(answers, func(h health) bool { return !h.IsWell }):
		return errors.New("a supervisor is not well")
	}
	return nil
}

// ask leaves out a supervisor in another container of the same pod, and, except for root, that of another user.
func ask(socket string) (h health, isHere bool) {
	conn, err := net.DialTimeout("unix", socket, checkWithin)
	if err != nil {
		return health{Text: "a supervisor does not answer: " + err.Error()}, !errors.Is(err, unix.ECONNREFUSED)
	}
	defer func() { _ = conn.Close() }() // it was only read

	peer := peerOf(conn.(*net.UnixConn))
	if peer.Pid == 0 || os.Geteuid() != 0 && int(peer.Uid) != os.Geteuid() {
		return h, false
	}

	_ = conn.SetDeadline(time.Now().Add(checkWithin)) // an error shows in the read
	if err := json.NewDecoder(io.LimitReader(conn, 64<<10)).Decode(&h); err != nil {
		return health{Text: fmt.Sprintf("the supervisor with process id %d does not answer: %v", peer.Pid, err)}, true
	}
	return h, true
}

// peerOf returns the zero value if the kernel does not say.
func peerOf(conn *net.UnixConn) (peer unix.Ucred) {
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) {
			if found, err := unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED); err == nil {
				peer = *found
			}
		})
	}
	return peer
}
