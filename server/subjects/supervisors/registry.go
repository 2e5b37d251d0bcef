package supervisors

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/api"
	"pogod/workers"
)

// The limits of a Registry.
const (
	mostSupervisors = 10_000
	mostBeatBytes   = 4 << 20 // of the last beats of all, as JSON
	mostSeenQueues  = 256     // of one supervisor
)

// Config is what a Registry needs of its node.
type Config struct {
	State   State
	InTouch func() bool // the node is current, and does not shut down
	Leading func() bool
	Term    func() uint64
	CatchUp func(context.Context) error
	Pollers func() []workers.Poller
	Backlog func(queues []string) uint64 // see workers.Remote
	// Tell passes news to Hear of the other members that are up. It waits only a moment for them, and returns
	// their answers. isPartial: one has given none.
	Tell  func(ctx context.Context, news []byte) (accepting []string, isPartial bool)
	Free  func(context.Context, *queue.Delivery) error
	Touch func(context.Context, *queue.Delivery, time.Duration) error
	Clock clock.Clock
	Log   *slog.Logger
}

// State is what a Registry needs of raftfsm.FSM.
type State interface {
	Remote() []queue.Delivery
	DrainTakenFrom() (workers []string)
	Now() int64
}

// Registry has the supervisors of the whole cluster. It is safe for concurrent use. All its times are by Clock.Mono.
type Registry struct {
	cfg  Config
	jobs heldJobs

	mu           sync.Mutex // guards the rest, and the supervisors
	byName       map[string]*supervisor
	bytes        int // of their beats
	stableLeader stableLeader

	accepts map[*acceptor]struct{} // under way
}

// supervisor is what is known of one.
type supervisor struct {
	name      string
	freeAfter time.Duration
	knownAt   time.Duration // when this node first heard of it
	heardAt   time.Duration // by a beat, or by a call of one of its workers
	beatAt    time.Duration // when this node has learned of its last beat
	silentAt  time.Duration // when its jobs were first to be freed, since its last beat; 0: they were not
	beat      *api.Beat     // nil: only its workers or their jobs are known; nobody changes it
	bytes     int           // of beat

	processes map[uint64]*process // those of beat, and those that have lost a job since
	seen      map[string][]string // by the name of a command without queues: those that its processes take

	jobs     int  // that its processes held at the last look
	isSpared bool // its workers were heard after silentAt
	isMissed bool // it was silent at the last look at which this node was in touch
	isUntold bool // this node has heard it, or has seen a new queue, since toldAt
	toldAt   time.Duration
}

type process struct {
	command  *api.BeatCommand // nil: no beat has named it yet
	pid      int
	stopping bool
	hasLost  bool
}

// New returns an empty Registry. Call Run.
func New(cfg Config) *Registry {
	r := &Registry{
		cfg: cfg, jobs: heldJobs{state: cfg.State, clock: cfg.Clock}, byName: map[string]*supervisor{},
		accepts: map[*acceptor]struct{}{},
	}
	r.stableLeader.since = cfg.Clock.Mono()
	return r
}

// Heard notes a call of a remote worker, which keeps the jobs of its supervisor from being freed.
func (r *Registry) Heard(worker string) {
	name, _, ok := api.SupervisorOf(worker)
	if !ok {
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.admit(name); s != nil {
		s.heardAt, s.isUntold = r.cfg.Clock.Mono(), true
	}
}

// ErrNoBeatYet is returned by CheckPoll while the news of a beat may be on its way. Then comes api.ErrOtherCluster.
var ErrNoBeatYet = errors.New("this node has not heard of the worker's supervisor yet")

// CheckPoll refuses a worker whose supervisor has sent this cluster no beat. Nothing would give back its jobs, and
// healthy ones would be freed.
func (r *Registry) CheckPoll(worker string) error {
	name, _, ok := api.SupervisorOf(worker)
	if !ok {
		return nil
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	s, now := r.admit(name), r.cfg.Clock.Mono()
	if s == nil || s.beat != nil {
		return nil
	}

	s.heardAt = now
	if now-max(s.knownAt, r.stableLeader.since) < 3*tellEvery {
		return ErrNoBeatYet
	}
	return api.ErrOtherCluster
}

// IsStopping reports whether the supervisor of a remote worker wants it to get no further job.
func (r *Registry) IsStopping(worker string) bool {
	name, number, ok := api.SupervisorOf(worker)
	if !ok {
		return false
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.byName[name]
	return s != nil && s.isStopping(number)
}

func (s *supervisor) isStopping(number uint64) bool {
	return s.processes[number] != nil && s.processes[number].stopping
}

// admit returns the supervisor with a valid name, or nil if there is no room for another. mu is held.
func (r *Registry) admit(name string) *supervisor {
	if r.byName[name] == nil && len(r.byName) >= mostSupervisors {
		return nil
	}
	return r.find(name)
}

// find is admit for a supervisor that has a job. The limit of remote jobs bounds those, so they always get room.
// A new one counts as just heard. mu is held.
func (r *Registry) find(name string) *supervisor {
	s := r.byName[name]
	if s == nil {
		now := r.cfg.Clock.Mono()
		s = &supervisor{name: name, knownAt: now, heardAt: now, beatAt: now, processes: map[uint64]*process{}}
		s.freeAfter, _ = api.ParseSupervisorName(name)
		r.byName[name] = s
	}
	return s
}

// keep makes a beat the last of its supervisor, unless a later one is known. mu is held.
func (r *Registry) keep(s *supervisor, beat *api.Beat) (changed, fits bool) {
	if s.beat != nil && beat.Number <= s.beat.Number {
		return false, true
	}

	s.beatAt, s.silentAt, s.isSpared = r.cfg.Clock.Mono(), 0, false
	if s.beat != nil && beat.Stopped == s.beat.Stopped && beat.Refused == s.beat.Refused &&
		reflect.DeepEqual(beat.Commands, s.beat.Commands) {
		s.beat = new(*s.beat)
		s.beat.Number = beat.Number
		return false, true
	}

	text, _ := json.Marshal(beat) // plain values: it cannot fail
	if len(text) > s.bytes && r.bytes+len(text)-s.bytes > mostBeatBytes {
		return false, false
	}
	r.bytes += len(text) - s.bytes
	s.beat, s.bytes = beat, len(text)
	s.listProcesses()
	return true, true
}

// listProcesses makes the processes those of the beat.
func (s *supervisor) listProcesses() {
	before, seen := s.processes, s.seen
	s.processes, s.seen = map[uint64]*process{}, map[string][]string{}

	for i := range s.beat.Commands {
		command := &s.beat.Commands[i]
		if queues := seen[command.Name]; queues != nil {
			s.seen[command.Name] = queues
		}
		for _, p := range command.Running {
			hasLost := before[p.Number] != nil && before[p.Number].hasLost
			s.processes[p.Number] = &process{command: command, pid: p.PID, stopping: p.Stopping, hasLost: hasLost}
		}
	}
}

// see notes that a process takes jobs of these queues.
func (s *supervisor) see(number uint64, queues ...string) {
	if p := s.processes[number]; p != nil && p.command != nil && s.addSeen(p.command, queues) {
		s.isUntold = true // the beats may go to another node
	}
}

// addSeen is see for a command of the beat. It reports whether a queue is new.
func (s *supervisor) addSeen(command *api.BeatCommand, queues []string) (isNew bool) {
	if len(command.Queues) > 0 {
		return false
	}

	name := command.Name
	for _, q := range queues {
		if len(s.seen[name]) < mostSeenQueues/len(s.beat.Commands) && queue.PlaceIn(s.seen[name], q) < 0 {
			s.seen[name], isNew = append(s.seen[name], q), true
		}
	}
	return isNew
}

func (s *supervisor) queuesOf(command *api.BeatCommand) []string {
	return slices.Concat(command.Queues, s.seen[command.Name])
}
