package survey

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/workers"
)

const pod = "pod/work-0000002a"

// fleet is what two nodes know. This one always has a worker of the release "new".
type fleet struct {
	other   string // the other member, which has the pollers
	pollers []workers.Poller
	busy    string
	beats   map[string]*api.Beat
}

func (f fleet) workers() *RemoteWorkers {
	node := func(pollers []workers.Poller, c workers.Coverage) Inquiries {
		return Inquiries{
			Pollers: func() []workers.Poller { return pollers }, Coverage: func() workers.Coverage { return c },
		}
	}

	self := node([]workers.Poller{polling("first", "new", "mail")}, workers.Coverage{IsComplete: true})
	self.Members = &Members{ID: "self", Cluster: pair{other: f.other}}
	self.Inquire = func(ctx context.Context, id string, question []byte) ([]byte, error) {
		switch id {
		case "older":
			return json.Marshal(finding{})
		case "frozen":
			return nil, errors.New("no answer")
		}
		return node(f.pollers, workers.Coverage{IsComplete: id != "restarted"}).AnswerInquiry(ctx, question)
	}

	held := func() []queue.Delivery {
		if f.busy == "" {
			return nil
		}
		return []queue.Delivery{{Worker: "remote/" + f.busy, Queue: "sms"}}
	}
	return &RemoteWorkers{Members: self, Deliveries: held, Beats: func() map[string]*api.Beat { return f.beats }}
}

func polling(name, release string, queues ...string) workers.Poller {
	return workers.Poller{Name: name, Release: release, Queues: queues, SeenAt: time.Now()}
}

func beatOf(c api.CommandStatus, release api.ReleaseName, running ...api.BeatProcess) map[string]*api.Beat {
	c.Name, c.MaxProcesses = "jobs", 9
	command := api.BeatCommand{CommandStatus: c, Running: running, Release: release}
	return map[string]*api.Beat{pod: {Commands: []api.BeatCommand{command}}}
}

func TestARolloutWaitsForAllThatMayRunAnotherRelease(t *testing.T) {
	t.Parallel()
	type (
		list    = []workers.Poller
		process = api.BeatProcess
	)
	one, ofSMS := api.CommandStatus{Processes: 1}, api.CommandStatus{Queues: []string{"sms"}}
	old, second := polling(pod+"/1:7", "old", "mail"), polling(pod+"/2:8", "new", "mail")
	isSecond, bystander := beatOf(one, "", process{Number: 2}), process{Number: 1, IsBystander: true}
	refusing := beatOf(ofSMS, "new")
	refusing[pod].Refused = "a typo"

	for _, c := range []struct {
		fleet
		queues, want string
	}{
		{fleet{}, "", ""},
		{fleet{}, "sms", "no worker is known to run it"},
		{fleet{other: "down"}, "", ""},
		{fleet{other: "frozen"}, "", "node frozen does not answer"},
		{fleet{other: "restarted"}, "", "node restarted may not know"},
		{fleet{other: "older"}, "", "node older may not know"},

		{fleet{pollers: list{polling("a", "old", "sms")}}, "", "a runs old"},
		{fleet{pollers: list{polling("a", "old", "sms")}}, "mail", ""},
		{fleet{pollers: list{polling("a", "old", "ma*")}}, "mail", "a runs old"},
		{fleet{pollers: list{polling("first", "old", "mail")}}, "", "first runs old"},
		{fleet{pollers: list{polling("a", "", "mail")}}, "", "a tells no release"},
		{fleet{busy: "a"}, "mail", "a runs a job"},
		{fleet{busy: "first"}, "", ""},

		{fleet{pollers: list{old, second}, beats: isSecond}, "", ""},
		{fleet{pollers: list{old}, beats: map[string]*api.Beat{pod: {Stopped: true}}}, "", ""},
		{fleet{pollers: list{second, polling(pod+"/3", "old")}, beats: isSecond}, "", "/3 runs old"},
		{fleet{pollers: list{old}, beats: beatOf(one, "", process{Number: 1, Release: "new"})}, "", "/1:7 runs old"},
		{fleet{beats: map[string]*api.Beat{pod: nil}}, "", "has sent no beat"},
		{fleet{beats: isSecond}, "mail", "/2 has not asked for a job yet"},
		{fleet{beats: beatOf(one, "", process{Number: 1, Release: "old"})}, "", "/1 was started in old"},
		{fleet{busy: pod + "/1", beats: beatOf(one, "", process{Number: 1, Release: "new"})}, "", ""},
		{fleet{beats: beatOf(one, "", bystander)}, "", ""},
		{fleet{beats: beatOf(ofSMS, "", bystander)}, "", "/1 has not asked for a job yet"},
		{fleet{beats: beatOf(ofSMS, "", bystander)}, "mail", ""},
		{fleet{beats: beatOf(one, "new")}, "", "has not started all"},
		{fleet{beats: beatOf(ofSMS, "new")}, "sms", ""},
		{fleet{beats: refusing}, "", "refuses its file: a typo"},
		{fleet{beats: refusing}, "mail", ""},
		{fleet{beats: beatOf(ofSMS, "old")}, "", `would start in "old"`},
		{fleet{beats: beatOf(api.CommandStatus{Failing: true, LastExit: "SIGSEGV"}, "new")}, "", "crashing (SIGSEGV)"},
	} {
		got := c.workers().Rollout(t.Context(), "new", strings.Fields(c.queues))
		if got.Pending != min(len(c.want), 1) || !strings.Contains(strings.Join(got.Reasons, ""), c.want) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}
