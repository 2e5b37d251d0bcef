package reload

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/admin/access"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/configtest"
)

// parts are the parts of a node that a reload changes. They record the steps, of which one may fail.
type parts struct {
	*Reloader
	file  *config.Config
	fails string
	steps []string
	left  chan time.Duration // gets the time that a commit has; nil: nobody asks
}

var errStep = errors.New("the step has failed")

func newParts(t *testing.T, before, next string) *parts {
	t.Helper()
	dir := t.TempDir()
	p := &parts{}
	current := NewCurrent(configtest.Load(t, dir, before))
	p.file = configtest.Load(t, dir, next)

	p.Reloader = New(Config{
		Current: current, Lock: &Lock{}, Gate: &access.Gate{}, Log: slog.New(slog.DiscardHandler),
		HasPHP: true, Hosts: runningHosts{p: p}, Pools: p,
		Read:     func() (*config.Config, error) { return p.file, nil },
		Prepare:  func(context.Context, *config.Config) (Standby, error) { return p, p.step("prepare") },
		Define:   func(*config.Config, bool) Definitions { return p },
		Apply:    func(*config.Config) { _ = p.step("apply") },
		Switched: func() { _ = p.step("switched to " + current.Config().Node.LogLevel) },
		Reloaded: func() { _ = p.step("reloaded") },
	})
	return p
}

func (p *parts) step(name string) error {
	p.steps = append(p.steps, name)
	if name == p.fails {
		return errStep
	}
	return nil
}

func (p *parts) Configure(cfg *config.Config)      { _ = p.step("pools of " + cfg.Node.LogLevel) }
func (p *parts) ConfigureBoth(_, _ *config.Config) { _ = p.step("pools of both") }
func (p *parts) TakeOver(context.Context) error    { return p.step("take over") }
func (p *parts) Abandon()                          { _ = p.step("abandon") }
func (*parts) Resets() []string                    { return nil }
func (*parts) Note() string                        { return "" }

func (p *parts) OfferEarly(context.Context) func() {
	_ = p.step("offer")
	return func() { _ = p.step("end offer") }
}

func (p *parts) Commit(ctx context.Context) error {
	if p.left != nil {
		deadline, _ := ctx.Deadline()
		p.left <- time.Until(deadline)
	}
	return p.step("commit")
}

// runningHosts never ask for a reload.
type runningHosts struct {
	renewable
	p *parts
}

func (h runningHosts) Reload(context.Context) error { return h.p.step("reload hosts") }
func (runningHosts) Revised() <-chan struct{}       { return nil }

func TestTheStepsOfAReload(t *testing.T) {
	t.Parallel()
	const prepared = "pools of both, offer, prepare, end offer, "
	const whole = prepared + "commit, take over, pools of warn, apply, switched to warn, reloaded"
	for fails, want := range map[string]struct {
		steps   string
		refused bool
	}{
		"":          {whole, false},
		"prepare":   {prepared + "pools of info", true},
		"commit":    {prepared + "commit, abandon, pools of info", true},
		"take over": {whole, false}, // nothing after the commit refuses a reload
	} {
		p := newParts(t, "[node]\nlog_level = 'info'", "[node]\nlog_level = 'warn'\nname = 'other'")
		p.fails = fails
		done, err := p.Reconfigure(t.Context(), false)
		if got := strings.Join(p.steps, ", "); got != want.steps || errors.Is(err, api.ErrConfig) != want.refused {
			t.Errorf("if %q fails: %s: %v", fails, got, err)
		}

		current := p.cfg.Current
		got := fmt.Sprintln(current.Config().Node.LogLevel, current.Reloads(), current.RestartFor(), done.Applied)
		state := "warn 1 [[node] name] [[node] log_level]\n"
		if want.refused {
			state = "info 0 [] []\n"
		}
		if got != state {
			t.Errorf("if %q fails, it leaves %s", fails, got)
		}
	}
}

func TestOnlyAReloadOfPHPThatSucceedsIsCounted(t *testing.T) {
	t.Parallel()
	p := newParts(t, "", "")
	if err := p.Reload(t.Context()); err != nil {
		t.Error(err)
	}
	p.fails = "reload hosts"
	if err := p.Reload(t.Context()); !errors.Is(err, errStep) {
		t.Error(err)
	}
	p.cfg.HasPHP = false
	if err := p.Reload(t.Context()); !errors.Is(err, api.ErrNoPHP) {
		t.Error(err)
	}

	if n := p.cfg.Current.Reloads(); n != 1 {
		t.Errorf("%d reloads", n)
	}
}

// The time for a reload counts from the signal, however long the node has waited for one.
func TestLateHangupHasItsWholeTime(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := newParts(t, "", "")
		p.cfg.HasPHP = false
		p.left = make(chan time.Duration, 1)
		signals, ended := make(chan os.Signal, 1), make(chan string, 1)
		hangups := Hangups{Signals: signals, Begun: func() {}, Ended: func(status string) { ended <- status }}
		var running sync.WaitGroup
		running.Go(func() { p.Run(t.Context(), hangups) }) // ended with the test
		t.Cleanup(running.Wait)

		time.Sleep(time.Hour) // of synctest's clock
		signals <- syscall.SIGHUP
		if left := <-p.left; left != unattendedWithin {
			t.Errorf("the reload has %s, not %s", left, unattendedWithin)
		}
		if status := <-ended; status != "serving" {
			t.Error(status)
		}
	})
}
