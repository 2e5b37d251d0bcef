package reload

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"pogod/internal/wake"
	"pogod/server/admin/access"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/backupdirs"
	"pogod/server/web/https"
)

// StaysWithdrawn ends the error of a reload that has ended some access.
const StaysWithdrawn = "access that was withdrawn stays withdrawn, and new access needs a reload that succeeds"

// unattendedWithin bounds a reload that nobody waits for.
const unattendedWithin = 2 * time.Minute

// Hosts are the PHP hosts that run. *hosts.Hosts implements it.
type Hosts interface {
	Reload(ctx context.Context) error
	renewable
}

// Standby are PHP hosts that are ready, and do not work yet. *hosts.Standby implements it.
type Standby interface {
	TakeOver(ctx context.Context) error
	Abandon()
}

// Pools are the workers and pools that PHP hosts may ask for work. processes.Pools implements it.
type Pools interface {
	Configure(cfg *config.Config)
	ConfigureBoth(before, next *config.Config)
}

// Definitions is one reload's change of the queues and schedules. *definitions.Reload implements it.
type Definitions interface {
	OfferEarly(ctx context.Context) (end func())
	Commit(ctx context.Context) error
	Resets() []string
	Note() string
}

// Config is what a Reloader needs.
type Config struct {
	Read    func() (*config.Config, error) // returns both results of config.Load or config.Check
	Current *Current
	Lock    *Lock
	Gate    *access.Gate

	HasPHP  bool
	Hosts   Hosts
	Prepare func(ctx context.Context, next *config.Config) (Standby, error) // starts the hosts of next
	Pools   Pools
	Define  func(next *config.Config, allQueues bool) Definitions

	Apply    func(next *config.Config) // passes new values to the parts that do not read Current
	Switched func()                    // is called when Current has a new configuration
	Reloaded func()                    // is called after each reload that has succeeded, of whatever kind
	Log      *slog.Logger
}

// Reloader switches a running node to new PHP code, or to a new configuration. It is safe for concurrent use.
type Reloader struct {
	cfg     Config
	rewatch chan struct{} // holds one signal: which files are watched may have changed
}

// New returns a Reloader. It reloads only when it is called, until Run.
func New(cfg Config) *Reloader { return &Reloader{cfg: cfg, rewatch: make(chan struct{}, 1)} }

// Reload replaces the PHP hosts, and keeps the configuration. It returns when the new hosts have taken over, and fails
// if one did not start, or if ctx ended first. A node without PHP returns api.ErrNoPHP.
func (r *Reloader) Reload(ctx context.Context) error {
	if !r.cfg.HasPHP {
		return api.ErrNoPHP
	}
	if err := r.cfg.Lock.Run(ctx, r.cfg.Hosts.Reload); err != nil {
		r.cfg.Log.Error("reload", "error", err)
		return err
	}

	r.succeeded()
	r.cfg.Log.Info("the PHP hosts were reloaded")
	return nil
}

// ReloadUnattended is Reload for a caller that sets no time limit, such as another member.
func (r *Reloader) ReloadUnattended(ctx context.Context) error {
	bounded, cancel := context.WithTimeout(ctx, unattendedWithin)
	defer cancel()
	return r.Reload(bounded)
}

// Reconfigure reads the configuration again, and returns when new PHP hosts have taken over. The queues belong to all
// nodes: it changes only those that have changed in this node's file, unless allQueues is set. After ErrConfig nothing
// has changed, except that access which the file does not allow has ended.
func (r *Reloader) Reconfigure(ctx context.Context, allQueues bool) (api.Reconfigured, error) {
	r.withdrawAccess() // before the lock, for which it may wait long

	var done api.Reconfigured
	err := r.cfg.Lock.Run(ctx, func(ctx context.Context) (err error) {
		done, err = r.reconfigure(ctx, allQueues)
		return err
	})
	if err != nil {
		r.cfg.Log.Error("the configuration was not reloaded, the old one stays in effect", "error", firstLine(err))
		if r.cfg.Gate.HasWithdrawn() {
			err = fmt.Errorf("%w; %s", err, StaysWithdrawn)
		}
		return done, err
	}

	r.succeeded()
	r.cfg.Log.Info("the configuration was reloaded",
		"applied", strings.Join(done.Applied, ", "), "needs_restart", strings.Join(done.Restart, ", "))
	for _, note := range done.Notes {
		r.cfg.Log.Warn(note)
	}
	return done, nil
}

// succeeded counts a reload.
func (r *Reloader) succeeded() {
	r.cfg.Current.reloads.Add(1)
	r.cfg.Reloaded()
}

// withdrawAccess is the part of a reload that waits for nothing. The rest reads the file again, and reports its errors.
func (r *Reloader) withdrawAccess() { _, _, _ = r.readAndWithdraw() }

// readAndWithdraw reads the configuration again, and ends all access that it does not allow. It does that also for a
// file that is refused, if all its values can be read.
func (r *Reloader) readAndWithdraw() (*config.Config, access.Rights, error) {
	read, invalid := r.cfg.Read()
	stated := config.Stated(read, invalid)
	if stated == nil {
		return nil, access.Rights{}, invalid
	}

	allowed, err := access.RightsOf(stated, r.cfg.Current.Config())
	if err != nil {
		return nil, access.Rights{}, err
	}
	if r.cfg.Gate.Withdraw(allowed) {
		r.cfg.Log.Info("access that the configuration does not allow any more was withdrawn")
	}
	return read, allowed, invalid
}

// reconfigure makes all ready, then commits the definitions, then takes over. A commit may delete jobs, so nothing
// after it may refuse the reload. The caller holds the lock.
func (r *Reloader) reconfigure(ctx context.Context, allQueues bool) (done api.Reconfigured, err error) {
	r.cfg.Gate.Begin()
	read, allowed, err := r.readAndWithdraw()
	if err != nil {
		return done, fmt.Errorf("%w: %s", api.ErrConfig, firstLine(err))
	}
	before := r.cfg.Current.Config()
	next, restartFor := read.Over(before)
	if err := https.CheckFiles(&next.Web); r.cfg.HasPHP && next.Web.Enabled && err != nil {
		return done, fmt.Errorf("%w: %w", api.ErrConfig, err)
	}

	// While old and new hosts run side by side, the pools of both must exist.
	defined := r.cfg.Define(next, allQueues)
	r.cfg.Pools.ConfigureBoth(before, next)
	if err := r.switchHosts(ctx, next, defined); err != nil {
		r.cfg.Pools.Configure(before)
		return done, fmt.Errorf("%w: %w", api.ErrConfig, err)
	}

	r.cfg.Pools.Configure(next)
	r.cfg.Apply(next)
	granted := r.cfg.Gate.Grant(allowed)
	r.cfg.Current.cfg.Store(next)
	r.cfg.Current.restartFor.Store(&restartFor)
	wake.Signal(r.rewatch)
	r.cfg.Switched()

	done.Restart = restartFor
	done.Applied = applied(before, next, slices.Concat(defined.Resets(), granted))
	done.Notes = slices.Concat(read.Inert, backupdirs.Warnings(read))
	if note := defined.Note(); note != "" {
		done.Notes = append(done.Notes, note)
	}
	return done, nil
}

// switchHosts starts the hosts of next, commits its definitions, and lets the hosts take over.
func (r *Reloader) switchHosts(ctx context.Context, next *config.Config, defined Definitions) error {
	if !r.cfg.HasPHP {
		return defined.Commit(ctx)
	}

	endOffer := defined.OfferEarly(ctx)
	standby, err := r.cfg.Prepare(ctx, next)
	endOffer()
	if err != nil {
		return err
	}

	if err := defined.Commit(ctx); err != nil {
		standby.Abandon()
		return err
	}
	_ = standby.TakeOver(ctx) // it fails only in a shutdown, and the next start reads the same file
	return nil
}

// applied names what a reload has changed. The tables in replaced can change although the file has not.
func applied(before, next *config.Config, replaced []string) (names []string) {
	for _, c := range config.Changes(before, next) {
		names = append(names, c.Name)
	}
	for _, table := range replaced {
		if !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, table) }) {
			names = append(names, table)
		}
	}
	return names
}

// firstLine returns an error's message without the excerpt of the file that follows it.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
