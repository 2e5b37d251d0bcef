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

	"pogod/internal/deployment"
	"pogod/internal/lists"
	"pogod/internal/terminal"
)

// A supervisor is asked at an abstract unix socket, which needs neither a port nor a file. It answers only its own user
// and root. It sends its health at once, and again after each request for a reload.

const (
	socketPrefix = "@pogod-work/"
	checkWithin  = 3 * time.Second
	maxHealth    = 1 << 20 // bytes
)

// listening matches such a socket in /proc/net/unix.
var listening = regexp.MustCompile(`(?m) (` + socketPrefix + `[0-9a-f]+)$`)

// question is for the supervisor's loop.
type question struct {
	Reload bool `json:"reload"`

	answer chan health
}

// listenForQuestions passes on those that arrive, until stop is called.
func listenForQuestions(log *slog.Logger) (_ <-chan question, stop func()) {
	listener, err := net.Listen("unix", fmt.Sprintf("%s%x", socketPrefix, rand.Uint64()))
	if err != nil {
		log.Warn("--check and --reload will not find this supervisor", "error", err)
		return nil, func() {}
	}

	questions, stopped := make(chan question), make(chan struct{})
	go func() { // ended by stop
		for {
			conn, err := listener.Accept()
			switch {
			case errors.Is(err, net.ErrClosed):
				return
			case err != nil:
				time.Sleep(hurryEvery) // it is out of files
			default:
				go converse(conn.(*net.UnixConn), questions, stopped) // ended by its deadline, or by stop
			}
		}
	}()

	return questions, func() {
		close(stopped)
		_ = listener.Close() // it is open
	}
}

func converse(conn *net.UnixConn, questions chan<- question, stopped <-chan struct{}) {
	defer func() { _ = conn.Close() }() // the other side notices any error
	if peer, err := peerOf(conn); err != nil || peer.Uid != 0 && int(peer.Uid) != os.Geteuid() {
		return
	}

	requests := json.NewDecoder(io.LimitReader(conn, 1<<10))
	for q := (question{answer: make(chan health, 1)}); ; {
		select {
		case questions <- q:
		case <-stopped:
			return
		}
		_ = conn.SetDeadline(time.Now().Add(checkWithin)) // an error shows in the write
		if json.NewEncoder(conn).Encode(<-q.answer) != nil || requests.Decode(&q) != nil {
			return
		}
	}
}

// Target chooses among the supervisors that run beside this process. Its zero value takes all.
type Target struct {
	File string // the one that has read this file
	Dir  string // or else, those whose file or commands are in this directory
}

func (t Target) takes(h health) bool {
	isAt := func(path string) func(string) bool {
		return func(other string) bool { return deployment.RealPath(other) == deployment.RealPath(path) }
	}
	if t.File != "" {
		return isAt(t.File)(h.File)
	}
	return t.Dir == "" || slices.ContainsFunc(h.Dirs, isAt(t.Dir))
}

// Check writes a line for each supervisor. It fails if there is none, or if one does not answer or has a command that
// keeps crashing.
func Check(out io.Writer, t Target) error {
	answers, err := askAll(out, t, false)
	if slices.ContainsFunc(answers, func(h health) bool { return !h.IsWell }) {
		return errors.New("a supervisor is not well")
	}
	return err
}

// Reload has each supervisor read its file again, and writes a line for each. It fails if there is none, or if one has
// not taken its file.
func Reload(out io.Writer, t Target) error {
	answers, err := askAll(out, t, true)
	if slices.ContainsFunc(answers, func(h health) bool { return !h.HasFile }) {
		return errors.New("a supervisor has not taken its file")
	}
	return err
}

func askAll(out io.Writer, t Target, reload bool) (answers []health, err error) {
	sockets, err := os.ReadFile("/proc/net/unix")
	if err != nil {
		return nil, err
	}
	names := lists.Map(listening.FindAllStringSubmatch(string(sockets), -1), func(m []string) string { return m[1] })
	slices.Sort(names)

	for _, name := range slices.Compact(names) {
		if h, isMeant := ask(name, t, reload); isMeant {
			answers = append(answers, h)
		}
	}
	slices.SortFunc(answers, func(a, b health) int { return strings.Compare(a.Text, b.Text) })
	for _, h := range answers {
		fmt.Fprintln(out, terminal.Line(h.Text))
	}

	switch {
	case len(answers) > 0:
		return answers, nil
	case t == Target{}:
		return nil, errors.New(`no "pogod work" of this user runs here`)
	}
	return nil, fmt.Errorf(`no "pogod work" of this user runs for %s%s`, t.File, t.Dir)
}

// ask leaves out a supervisor that has just ended, one in another container of the same pod, and, except for root, that
// of another user. One that does not answer may be the one that is meant.
func ask(socket string, t Target, reload bool) (h health, isMeant bool) {
	conn, err := net.DialTimeout("unix", socket, checkWithin)
	if err != nil {
		return health{Text: "a supervisor does not answer: " + err.Error()}, !errors.Is(err, unix.ECONNREFUSED)
	}
	defer func() { _ = conn.Close() }() // each answer was read

	peer, err := peerOf(conn.(*net.UnixConn))
	if err != nil || peer.Pid == 0 || os.Geteuid() != 0 && int(peer.Uid) != os.Geteuid() {
		return h, false
	}

	_ = conn.SetDeadline(time.Now().Add(checkWithin)) // an error shows in the read
	answers := json.NewDecoder(io.LimitReader(conn, 2*maxHealth))
	err = answers.Decode(&h)
	hasEnded := errors.Is(err, io.EOF) || errors.Is(err, unix.ECONNRESET)
	if hasEnded || err == nil && !t.takes(h) {
		return h, false
	}
	if err == nil && reload {
		err = errors.Join(json.NewEncoder(conn).Encode(question{Reload: true}), answers.Decode(&h))
	}
	if err != nil {
		return health{Text: fmt.Sprintf("the supervisor with process id %d does not answer: %v", peer.Pid, err)}, true
	}
	return h, true
}

func peerOf(conn *net.UnixConn) (peer *unix.Ucred, err error) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return nil, err
	}
	closed := raw.Control(func(fd uintptr) { peer, err = unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED) })
	return peer, errors.Join(closed, err)
}
