package work

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"os/exec"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/work/feeder"
	"pogod/workers/tray"
)

// lookForNotesEvery is how often a supervisor looks for the notes of a dead one.
const lookForNotesEvery = time.Second

// attachTray returns nil if the process has to do without.
func (s *supervisor) attachTray(c *command, cmd *exec.Cmd, name string) *feeder.Feeder {
	if !c.WorkAhead {
		return nil
	}

	nodes := s.beats.nodes
	hasFailed := false // only the feeder calls its source
	source := func(r feeder.Refill) ([]feeder.Job, error) {
		jobs, err := nodes.refill(r)
		if err != nil && !hasFailed {
			c.log.Warn("a call for a tray has failed; its jobs wait until a node answers", "process", name, "error", err)
		}
		hasFailed = err != nil
		return jobs, err
	}

	f, err := feeder.Attach(cmd, feeder.Config{Dir: feeder.Dir, Cluster: nodes.cluster(), Process: name, Source: source})
	if err != nil {
		c.log.Warn("a process runs without work_ahead, because it cannot have a tray", "error", err)
	}
	return f
}

// leaveToTrays returns the jobs of an answer without those that wait in a tray, or whose tray has yet to settle them.
func (s *supervisor) leaveToTrays(a answer) []api.SupervisedJob {
	ahead := map[uint64][]feeder.Name{}
	for _, job := range a.Jobs {
		if job.IsAhead {
			ahead[job.Process] = append(ahead[job.Process], nameOf(job))
		}
	}

	running := map[uint64]string{}
	for _, p := range slices.Concat(s.processes(), s.releases.dead) {
		if p.tray != nil {
			running[p.number] = p.tray.Running()
			p.tray.Saw(ahead[p.number], a.sentAt)
		}
	}
	return slices.DeleteFunc(slices.Clone(a.Jobs), func(job api.SupervisedJob) bool {
		begun, hasTray := running[job.Process]
		return job.IsAhead && hasTray && job.Delivery != begun
	})
}

func (s *supervisor) closeTrays() {
	for _, p := range s.releases.dead {
		p.tray.Close()
	}
}

func nameOf(job api.SupervisedJob) feeder.Name {
	return feeder.Name{Queue: job.Queue, ID: job.Delivery}
}

// cluster tells apart the notes of supervisors that serve different clusters.
func (n *nodes) cluster() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Append(nil, n.proven.access.URLs)))
}

// refill is a feeder.Source.
func (n *nodes) refill(r feeder.Refill) ([]feeder.Job, error) {
	asked := api.Refill{Acks: r.Acks, Unstarted: r.Unstarted}
	if next := new(api.Next); r.Count > 0 && json.Unmarshal([]byte(r.Wish), next) == nil {
		asked.Next, asked.Count = next, uint64(r.Count)
	}

	var answer struct{ Deliveries []laidJob }
	if err := n.post(api.RefillTray.Path, asked, &answer); err != nil {
		return nil, err
	}
	if answer.Deliveries == nil {
		return nil, errors.New("the answer is not that of pogod")
	}
	return lists.Map(answer.Deliveries, func(j laidJob) feeder.Job { return feeder.Job(j) }), nil
}

// laidJob keeps the JSON of a delivery, so that the process gets all members, also those of a newer node.
type laidJob feeder.Job

// UnmarshalJSON implements json.Unmarshaler.
func (j *laidJob) UnmarshalJSON(text []byte) error {
	j.JSON = slices.Clone(text)
	return json.Unmarshal(text, &j.Name)
}

// settleAbandoned settles the jobs of processes that have died with another supervisor, until ctx ends. It asks also
// for those that had other URLs, which may have led to the same cluster.
func (n *nodes) settleAbandoned(ctx context.Context, log *slog.Logger) {
	settled := map[string]bool{} // by the path of the notes
	for {
		bySupervisor := map[string]map[uint64]feeder.Abandoned{}
		for _, notes := range feeder.FindAbandoned(feeder.Dir, settled) {
			if name, process, ok := api.SupervisorOf(notes.Process); ok {
				if bySupervisor[name] == nil {
					bySupervisor[name] = map[uint64]feeder.Abandoned{}
				}
				bySupervisor[name][process] = notes
			}
		}

		for name, processes := range bySupervisor {
			jobs, err := n.settleJobsOf(name, processes)
			if err != nil {
				continue // the beats tell of an outage
			}
			if jobs > 0 {
				log.Info("the jobs of a dead supervisor's trays are settled", "supervisor", name, "jobs", jobs)
			}
			for _, notes := range processes {
				if notes.Age >= feeder.DoubtFor { // until then, its last call may still accept jobs
					settled[notes.Path] = true
					notes.RemoveIfOf(n.cluster())
				}
			}
		}

		if !clock.Sleep(clock.System(), lookForNotesEvery, ctx.Done()) {
			return
		}
	}
}

// settleJobsOf says the last beat of a dead supervisor, and settles the jobs of the answer by their notes.
func (n *nodes) settleJobsOf(supervisor string, processes map[uint64]feeder.Abandoned) (count int, err error) {
	const lastNumber = 1 << 53
	answer, err := n.beat(&api.Beat{
		Supervisor: supervisor, Number: lastNumber, Commands: []api.BeatCommand{}, Consistent: true, Stopped: true,
	})

	for jobs := range slices.Chunk(answer.Jobs, tray.MostJobs) {
		var r feeder.Refill
		for _, job := range jobs {
			notes, hasNotes := processes[job.Process]
			if !hasNotes {
				continue
			}

			count++
			switch isDone, hasBegun := notes.IsDone[job.Delivery]; {
			case isDone:
				r.Acks = append(r.Acks, nameOf(job))
			case job.IsAhead && !hasBegun:
				r.Unstarted = append(r.Unstarted, nameOf(job))
			default:
				how := api.Release{Cause: "interrupted", Fail: api.Fail{Reason: "its supervisor has died"}}
				err = errors.Join(err, n.release(job, how))
			}
		}
		_, errRefill := n.refill(r)
		err = errors.Join(err, errRefill)
	}
	return count, err
}
