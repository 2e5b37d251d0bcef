package admin

import (
	"context"
	"io"
	"log/slog"
	"net"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/pinned"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/lastbackup"
	"pogod/raftfsm/leader"
	"pogod/server/api"
	"pogod/server/subjects/certificates"
	"pogod/server/web/https"
	"pogod/wshub"
)

// complete is a node that answers every route. Its documents have a value in every field, or in none.
type complete struct {
	*queued
	joinable
	full  bool
	store noting
}

func sample[T any](c *complete) (v T) {
	if c.full {
		pinned.Fill(&v)
	}
	return v
}

func (c *complete) Notes() []string  { return sample[[]string](c) }
func (c *complete) Clock() api.Clock { return sample[api.Clock](c) }

func (c *complete) Status(context.Context, api.StatusOptions) (*api.Status, error) {
	return new(sample[api.Status](c)), nil
}

func (c *complete) Setup(context.Context, []string) (api.Setup, error) {
	return sample[api.Setup](c), c.err
}

func (c *complete) Backup() (io.ReadCloser, int64, error) {
	return io.NopCloser(strings.NewReader("x")), 1, nil
}

func (c *complete) NoteBackup(context.Context, lastbackup.Record, time.Duration) error {
	return c.did("note a backup")
}

func (c *complete) Job(context.Context, string, string) (*queue.Job, error) {
	return new(sample[queue.Job](c)), c.err
}

func (c *complete) Follow(context.Context, string, string) (*queue.Job, *queue.Trail, error) {
	return new(sample[queue.Job](c)), new(sample[queue.Trail](c)), c.err
}

func (c *complete) PushMany(_ context.Context, _ string, all [][]byte, _ client.PushOptions) (client.Pushed, error) {
	return client.Pushed{Count: len(all), Duplicate: c.full}, c.did("push many")
}

func (c *complete) QueuesAsConfigured(context.Context, string) ([]api.Queue, error) {
	return sample[[]api.Queue](c), c.err
}

func (c *complete) Reconfigure(context.Context, bool) (api.Reconfigured, error) {
	return sample[api.Reconfigured](c), c.did("reconfigure")
}

func (c *complete) Next(context.Context, string, int) ([]time.Time, error) {
	return sample[[]time.Time](c), c.err
}

func (c *complete) Backfill(context.Context, string, time.Time, time.Time) ([]command.JobID, error) {
	return sample[[]command.JobID](c), c.did("backfill")
}

func (c *complete) BackfillMissed(context.Context, string, time.Time, time.Time) ([]command.JobID, error) {
	return sample[[]command.JobID](c), c.did("backfill missed")
}

func (c *complete) Missed(context.Context, string) ([]time.Time, bool, error) {
	return sample[[]time.Time](c), false, c.err
}

func (c *complete) Run(context.Context, string) (command.JobID, error) {
	return command.JobID{}, c.did("run")
}

func (c *complete) History(context.Context, string) ([]api.RunDetail, error) {
	return sample[[]api.RunDetail](c), c.err
}

func (c *complete) NewBenchQueue(context.Context) (api.BenchQueue, error) {
	return api.BenchQueue{Queue: queue.BenchName(1), Socket: "/run/pogod/pogod.sock"}, c.did("bench")
}

func (c *complete) ResetClock(context.Context) (leader.Reset, error) {
	return leader.Reset{}, c.did("reset")
}

func (c *complete) Publish(wshub.Message) error  { return c.did("publish") }
func (c *complete) Reload(context.Context) error { return c.did("reload") }
func (c *complete) Members(context.Context) ([]api.Member, error) {
	return sample[[]api.Member](c), nil
}

func (c *complete) Schedules(context.Context) ([]api.Schedule, error) {
	return sample[[]api.Schedule](c), c.err
}

func newComplete(full bool, err error) *complete {
	c := &complete{queued: &queued{fake: &fake{}, err: err}, full: full}
	c.store.c = c
	return c
}

// serveComplete serves c to a bearer of each role, and returns the headers of a request by role. The zero role has no
// token.
func serveComplete(t *testing.T, c *complete, log io.Writer) (*Server, map[api.Role]string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := New(ln, routesOf(c, c), slog.New(slog.NewTextHandler(log, nil)))

	var access Access
	headers := map[api.Role]string{0: asJSON}
	for _, name := range []string{"read", "operate", "admin", "app"} {
		token, hash := api.NewToken()
		b, err := api.NewBearer(name, name, hash)
		if err != nil {
			t.Fatal(err)
		}
		access.Bearers, headers[b.Role] = append(access.Bearers, b), asJSON+"Authorization: Bearer "+token+"\r\n"
	}
	s.SetAccess(access)
	start(t, s)
	return s, headers
}

func (c *complete) OpenNotices() api.NoticeList {
	return api.NoticeList{Open: []api.Notice{{Kind: "wait", Subject: "mail", Text: "t"}}}
}

type catalog struct{ *complete }

func (c *complete) Catalog() certificates.Catalog { return catalog{c} }

func (c catalog) List() ([]https.Entry, error) {
	return sample[[]https.Entry](c.complete), c.err
}

func (c catalog) Replace(_ context.Context, r https.Replacement) (https.Entry, error) {
	return sample[https.Entry](c.complete), c.did("replace %v", r)
}
