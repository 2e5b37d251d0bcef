package work

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/config"
)

// fakeNode answers each beat with a document, or refuses it with a status.
func fakeNode(t *testing.T, answer func(*api.Beat) (api.BeatAnswer, int)) *url.URL {
	var mu sync.Mutex
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		var beat api.Beat
		_ = json.NewDecoder(r.Body).Decode(&beat)

		a, status := answer(&beat)
		w.WriteHeader(status)
		if status != http.StatusOK {
			_, _ = io.WriteString(w, `{"detail":"no"}`)
			return
		}
		_ = json.NewEncoder(w).Encode(a)
	}))
	t.Cleanup(server.Close)

	u, _ := url.Parse(server.URL)
	return u
}

// supervise runs up to two processes that die at SIGTERM, until the end of the test.
func supervise(t *testing.T, log io.Writer, node func() *url.URL) {
	cfg := config.NewSupervisor(t.TempDir(), []string{"sleep", "600"})
	cfg.Commands[0].MaxProcesses, cfg.IdleTimeout, cfg.StopTimeout = 2, 100*time.Millisecond, 0
	superviseFile(t, log, node, func() *config.Supervisor { return cfg })
}

func superviseFile(t *testing.T, log io.Writer, node func() *url.URL, file func() *config.Supervisor) {
	cfg, signals, ended := file(), make(chan os.Signal, 1), make(chan error)
	reload := func() (*config.Supervisor, error) { return file(), nil }
	access := func(*config.Supervisor) (Access, error) { return Access{URLs: []*url.URL{node()}}, nil }
	go func() { // ended by the signal
		ended <- Run(Config{
			Supervisor: cfg, Reload: reload, Access: access, Signals: signals, Output: io.Discard, Log: log,
			Release: func(*config.Command) api.ReleaseName { return "1" },
		})
	}()
	t.Cleanup(func() {
		signals <- syscall.SIGTERM
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
}

func await[T any](t *testing.T, c <-chan T, what string) (value T) {
	t.Helper()
	select {
	case value = <-c:
	case <-time.After(20 * time.Second):
		t.Fatal("not in time:", what)
	}
	return value
}

// It may have taken a job between the last answer and the outage.
func TestARetiredProcessGetsNoSignalInAnOutage(t *testing.T) {
	t.Parallel()
	retired, cutOff := make(chan int, 1), make(chan struct{}, 1)
	var isOver atomic.Bool
	var outFrom time.Time
	hasGrown, isOut := false, false
	node := fakeNode(t, func(beat *api.Beat) (api.BeatAnswer, int) {
		a, command := api.BeatAnswer{Backlogs: map[string]uint64{}}, beat.Commands[0]
		hasGrown = hasGrown || len(command.Running) == 2
		for _, p := range command.Running {
			if p.Stopping && !isOut {
				isOut, outFrom = true, time.Now()
				retired <- p.PID
			}
		}

		switch {
		case isOut && !isOver.Load():
			if time.Since(outFrom) >= cutOffFrom {
				wake.Signal(cutOff)
			}
			return a, http.StatusServiceUnavailable
		case !hasGrown && len(command.Running) == 1:
			a.Backlogs[command.Name], a.Jobs = 5, []api.SupervisedJob{{Process: 1}}
		}
		return a, http.StatusOK
	})
	supervise(t, io.Discard, func() *url.URL { return node })
	defer isOver.Store(true)

	pid := await(t, retired, "a process is retired")
	for range 3 { // the first refusal cuts the supervisor off, and each further beat shows that it has acted on one
		await(t, cutOff, "a beat comes in the outage")
	}
	if syscall.Kill(pid, 0) != nil {
		t.Error("the process was ended")
	}
}

// New workers follow the address in .env. The new cluster would free their jobs if it heard no beat.
func TestTheAddressIsReadAgainAfterARefusal(t *testing.T) {
	t.Parallel()
	var address atomic.Pointer[url.URL]
	heard := make(chan struct{})
	hear := sync.OnceFunc(func() { close(heard) })
	current := fakeNode(t, func(*api.Beat) (api.BeatAnswer, int) {
		hear()
		return api.BeatAnswer{Backlogs: map[string]uint64{}}, http.StatusOK
	})
	address.Store(fakeNode(t, func(*api.Beat) (api.BeatAnswer, int) {
		address.Store(current)
		return api.BeatAnswer{}, http.StatusNotFound
	}))

	supervise(t, io.Discard, address.Load)
	await(t, heard, "the new address gets a beat")
}

// The processes of the former release go on, and only the beats renew the leases of their jobs.
func TestABrokenReleaseDoesNotSilenceTheSupervisor(t *testing.T) {
	t.Parallel()
	refusing := fakeNode(t, func(*api.Beat) (api.BeatAnswer, int) { return api.BeatAnswer{}, http.StatusUnauthorized })
	for name, lostBeat := range map[string]int{"at the start of a process": 0, "after a lost beat": 2} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var address atomic.Pointer[url.URL]
			heard, beats := make(chan struct{}, 1), 0
			address.Store(fakeNode(t, func(*api.Beat) (api.BeatAnswer, int) {
				address.Store(refusing)
				if beats++; beats == lostBeat {
					return api.BeatAnswer{}, http.StatusServiceUnavailable
				} else if beats == 3 {
					wake.Signal(heard)
				}
				return api.BeatAnswer{Backlogs: map[string]uint64{}}, http.StatusOK
			}))

			supervise(t, io.Discard, address.Load)
			await(t, heard, "the former address gets further beats")
		})
	}
}

// logLines passes on each line of a log, unless it is full.
type logLines chan string

func (l logLines) Write(line []byte) (int, error) {
	select {
	case l <- string(line):
	default:
	}
	return len(line), nil
}

func TestAWrongURLIsTold(t *testing.T) {
	t.Parallel()
	node := fakeNode(t, func(*api.Beat) (api.BeatAnswer, int) { return api.BeatAnswer{}, http.StatusNotFound })
	log := make(logLines, 100)
	supervise(t, log, func() *url.URL { return node.JoinPath("mistyped") })

	var line string
	for !strings.Contains(line, "no node answers") {
		line = await(t, log, "the log says that no node answers")
	}
	if !strings.Contains(line, "/mistyped") || !strings.Contains(line, "404") {
		t.Error(line)
	}
}

func TestAProcessGetsNoSignalWhileItMayBeAccepting(t *testing.T) {
	t.Parallel()
	const doubts = 5
	asked, hasGrown := 0, false
	askedBeforeEnd := make(chan int, 1)
	node := fakeNode(t, func(beat *api.Beat) (api.BeatAnswer, int) {
		a, command := api.BeatAnswer{Backlogs: map[string]uint64{}}, beat.Commands[0]
		hasGrown = hasGrown || len(command.Running) == 2
		stopping := slices.IndexFunc(command.Running, func(p api.BeatProcess) bool { return p.Stopping })

		switch {
		case !hasGrown && len(command.Running) == 1:
			a.Backlogs[command.Name], a.Jobs = 5, []api.SupervisedJob{{Process: 1}}
		case stopping >= 0 && beat.Consistent && asked < doubts:
			asked++
			a.Accepting = []uint64{command.Running[stopping].Number}
		case stopping < 0 && asked > 0:
			select {
			case askedBeforeEnd <- asked:
			default:
			}
		}
		return a, http.StatusOK
	})
	supervise(t, io.Discard, func() *url.URL { return node })

	if got := await(t, askedBeforeEnd, "the idle process ends"); got != doubts {
		t.Errorf("it has ended after %d answers that named it, want all %d", got, doubts)
	}
}

func TestAnAcceptThatHangsDoesNotSpareACancelledJob(t *testing.T) {
	t.Parallel()
	var markedAt time.Time
	lasted := make(chan time.Duration, 1)
	node := fakeNode(t, func(beat *api.Beat) (api.BeatAnswer, int) {
		a, running := api.BeatAnswer{Backlogs: map[string]uint64{}}, beat.Commands[0].Running
		switch {
		case len(running) > 0 && running[0].Number == 1:
			a.Jobs, a.Accepting = []api.SupervisedJob{{Process: 1, End: api.EndCancelled}}, []uint64{1}
			if running[0].Stopping && markedAt.IsZero() {
				markedAt = time.Now()
			}
		case !markedAt.IsZero() && len(lasted) == 0:
			lasted <- time.Since(markedAt)
		}
		return a, http.StatusOK
	})
	supervise(t, io.Discard, func() *url.URL { return node })

	if got := await(t, lasted, "the process is killed"); got < acceptsBeforeKill || got >= acceptsWithin {
		t.Errorf("it was killed after %s, want %s", got, acceptsBeforeKill)
	}
}
