package supervisors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/internal/jsontext"
	"pogod/internal/lists"
	"pogod/internal/parse"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// Supervisors is what the subject needs of a Registry.
type Supervisors interface {
	Beat(ctx context.Context, beat *api.Beat) (api.BeatAnswer, error)
	List() []api.Supervisor
	Failing() map[string][]string
	Silent() []Silence
	Run(ctx context.Context)
}

// supervisors takes the beats of "pogod work", and lists who has sent them.
type supervisors struct{ registry Supervisors }

func (h supervisors) handlers() []call.Handler {
	return []call.Handler{call.WithReader(api.SendBeat, readBeat, h.beat), call.Answer(api.ListSupervisors, h.list)}
}

func readBeat(c *call.Call) (*api.Beat, error) {
	const mostValues = 16 * api.MaxSupervisedProcesses // so that decoding takes little memory

	beat := &api.Beat{}
	if jsontext.HasMoreValues(c.Body, mostValues) || !call.Strictly(c.Body, beat) {
		return nil, call.BadArgument(errors.New("the body must be a beat, as pogod work sends it"))
	}
	if err := checkBeat(beat); err != nil {
		return nil, call.BadArgument(err)
	}
	return beat, nil
}

func checkBeat(beat *api.Beat) error {
	_, isPlain := api.WorkerName(beat.Supervisor).Check()
	if _, ok := api.ParseSupervisorName(beat.Supervisor); !ok || !isPlain {
		return errors.New(`supervisor must be a name such as "pod-1/work-9f3a1c2b-60s"`)
	}

	processes := 0
	for _, c := range beat.Commands {
		processes += len(c.Running)
		if err := parse.CheckName(c.Name); err != nil {
			return fmt.Errorf("the name of a command %w", err)
		}
	}
	if len(beat.Commands) > api.MaxSupervisedCommands || processes > api.MaxSupervisedProcesses {
		return fmt.Errorf("a beat may have %d commands and %d processes",
			api.MaxSupervisedCommands, api.MaxSupervisedProcesses)
	}
	return nil
}

func (h supervisors) beat(c *call.Call, beat *api.Beat) (api.BeatAnswer, error) {
	answer, err := h.registry.Beat(c.Ctx, beat)
	switch {
	case errors.Is(err, ErrTooMany):
		return answer, call.Fail(fasthttp.StatusInsufficientStorage, "%v", err)
	case err != nil:
		return answer, call.NotNow(1, "%v; try again, or try another node", err)
	}
	return answer, nil
}

func (h supervisors) list(c *call.Call) (api.SupervisorList, error) {
	p, err := call.ReadWorkerPage(c)
	if err != nil {
		return api.SupervisorList{}, err
	}

	serves := func(c api.SupervisedCommand) bool { return queue.PlaceIn(c.Queues, p.Queue) >= 0 }
	chosen := slices.DeleteFunc(h.registry.List(), func(s api.Supervisor) bool {
		matches := strings.Contains(strings.ToLower(s.Name), p.Match)
		return !matches || p.Queue != "" && !slices.ContainsFunc(s.Commands, serves)
	})

	rest := chosen[min(p.Offset, uint64(len(chosen))):]
	return api.SupervisorList{Total: len(chosen), Supervisors: lists.OrEmpty(rest[:min(p.Limit, uint64(len(rest)))])},
		nil
}
