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
	"pogod/raftfsm/leader"
	"pogod/server/web/https"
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

func (c *complete) Notes() []string { return sample[[]string](c) }
func (c *complete) Clock() Clock    { return sample[Clock](c) }

func (c *complete) Status(context.Context, StatusOptions) (*Status, error) {
	return new(sample[Status](c)), nil
}

func (c *complete) Backup() (io.ReadCloser, int64, error) {
	return io.NopCloser(strings.NewReader("x")), 1, nil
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

func (c *complete) QueuesAsConfigured(context.Context, string) ([]Queue, error) {
	return sample[[]Queue](c), c.err
}

func (c *complete) Reconfigure(context.Context, bool) (Reconfigured, error) {
	return sample[Reconfigured](c), c.did("reconfigure")
}

func (c *complete) NextSlots(context.Context, string, int) ([]time.Time, error) {
	return sample[[]time.Time](c), c.err
}

func (c *complete) Backfill(context.Context, string, time.Time, time.Time) ([]command.JobID, error) {
	return sample[[]command.JobID](c), c.did("backfill")
}

func (c *complete) BackfillMissed(context.Context, string, time.Time, time.Time) ([]command.JobID, error) {
	return sample[[]command.JobID](c), c.did("backfill missed")
}

func (c *complete) MissedSlots(context.Context, string) ([]time.Time, bool, error) {
	return sample[[]time.Time](c), false, c.err
}

func (c *complete) RunSchedule(context.Context, string) (command.JobID, error) {
	return command.JobID{}, c.did("run")
}

func (c *complete) History(context.Context, string) ([]RunDetail, error) {
	return sample[[]RunDetail](c), c.err
}

func (c *complete) NewBenchQueue(context.Context) (BenchQueue, error) {
	return BenchQueue{queue.BenchName(1), "/run/pogod/pogod.sock"}, c.did("bench")
}

func (c *complete) ResetClock(context.Context) (leader.Reset, error) {
	return leader.Reset{}, c.did("reset")
}

func (c *complete) Publish(Event) (int, error)                { return 8, c.did("publish") }
func (c *complete) Reload(context.Context) error              { return c.did("reload") }
func (c *complete) Members(context.Context) ([]Member, error) { return sample[[]Member](c), nil }
func (c *complete) Schedules(context.Context) ([]Schedule, error) {
	return sample[[]Schedule](c), c.err
}
func (c *complete) PauseSchedule(context.Context, string) error  { return c.did("pause schedule") }
func (c *complete) ResumeSchedule(context.Context, string) error { return c.did("resume schedule") }

func newComplete(full bool, err error) *complete {
	c := &complete{queued: &queued{fake: &fake{}, err: err}, full: full}
	c.store.c = c
	return c
}

// serveComplete serves c to a bearer of each role, and returns the headers of a request by role. The zero role has no
// token.
func serveComplete(t *testing.T, c *complete, log io.Writer) (*Server, map[Role]string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := New(ln, c, c, c, slog.New(slog.NewTextHandler(log, nil)))

	var access Access
	headers := map[Role]string{0: asJSON}
	for _, name := range roleNames[1:] {
		token, hash := NewToken()
		b, err := NewBearer(name, name, hash)
		if err != nil {
			t.Fatal(err)
		}
		access.Bearers, headers[b.Role] = append(access.Bearers, b), asJSON+"Authorization: Bearer "+token+"\r\n"
	}
	s.SetAccess(access)
	start(t, s)
	return s, headers
}

func (c *complete) OpenNotices() NoticeList {
	return NoticeList{Open: []Notice{{Kind: "wait", Subject: "mail", Text: "t"}}}
}

func (c *complete) DomainCertificates() ([]https.Entry, error) {
	return sample[[]https.Entry](c), c.err
}

func (c *complete) ReplaceCertificate(_ context.Context, r https.Replacement) (https.Entry, error) {
	return sample[https.Entry](c), c.did("replace %v", r)
}
