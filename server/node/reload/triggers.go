package reload

import (
	"context"
	"os"
	"sync"

	"pogod/server/config"
	"pogod/server/node/phpwatch"
)

// Hangups is how SIGHUP reaches a Reloader, and how its sender learns the result.
type Hangups struct {
	Signals <-chan os.Signal
	Begun   func()              // is called before each reload that a signal has caused
	Ended   func(status string) // is called after it, with a line for the service manager
}

// Run reloads on SIGHUP, when a PHP file of the application changes, and when the application asks for it. It returns
// when life and these reloads have ended.
func (r *Reloader) Run(life context.Context, hangups Hangups) {
	var running sync.WaitGroup // all are ended by life
	defer running.Wait()

	d := deployments{hosts: r.cfg.Hosts, lock: r.cfg.Lock, log: r.cfg.Log, succeeded: r.succeeded}
	running.Go(func() { d.follow(life) })
	if r.cfg.HasPHP {
		running.Go(func() { d.readRestartSignals(life) })
	}
	r.followTriggers(life, hangups, &running)
}

// followTriggers reads the configuration again on SIGHUP, and reloads the hosts when a PHP file of
// the application changes, until life ends.
func (r *Reloader) followTriggers(life context.Context, hangups Hangups, running *sync.WaitGroup) {
	changed, stop := r.watchFiles(life, running)
	defer func() { stop() }()

	// One reload may run and one may wait, to replace it if it hangs. Further triggers stay pending until one ends.
	begun, ended := 0, make(chan struct{}, 2)
	begin := func(reload func()) {
		begun++
		running.Go(func() { // ended by life
			reload()
			ended <- struct{}{}
		})
	}

	hungUp := false
	for {
		if hungUp && begun < cap(ended) {
			hungUp = false
			begin(func() { r.reloadOnHangup(life, hangups) })
		}
		files := changed
		if begun == cap(ended) {
			files = nil
		}

		select {
		case <-hangups.Signals:
			hungUp = true
			r.withdrawAccess() // at once, even if the reload must wait
		case file := <-files:
			begin(func() { r.reloadOnChange(life, file) })
		case <-ended:
			begun--
		case <-r.rewatch:
			stop()
			changed, stop = r.watchFiles(life, running)
		case <-life.Done():
			return
		}
	}
}

// reloadOnHangup is a reload that the service manager may have asked for.
func (r *Reloader) reloadOnHangup(life context.Context, hangups Hangups) {
	ctx, cancel := context.WithTimeout(life, unattendedWithin)
	defer cancel()

	r.cfg.Log.Info("SIGHUP: reloading the configuration and starting new PHP hosts")
	hangups.Begun()
	status := "serving"
	if _, err := r.Reconfigure(ctx, false); err != nil { // which has logged it
		status = "serving; " + firstLine(err)
	}
	hangups.Ended(status)
}

func (r *Reloader) reloadOnChange(life context.Context, file string) {
	ctx, cancel := context.WithTimeout(life, unattendedWithin)
	defer cancel()

	r.cfg.Log.Info("a file has changed: starting new PHP hosts", "file", file)
	if r.cfg.Current.Config().ScriptsMoved() {
		_, _ = r.Reconfigure(ctx, false) // which logs its errors
	} else {
		_ = r.Reload(ctx) // likewise
	}
}

// watchFiles reports changed PHP files until stop is called or life ends. If watching is off, it
// returns a nil channel.
func (r *Reloader) watchFiles(life context.Context, running *sync.WaitGroup) (changed <-chan string, stop func()) {
	cfg := r.cfg.Current.Config()
	if !r.cfg.HasPHP || cfg.Node.Mode != config.ModeDevelopment || !cfg.PHP.Watch {
		return nil, func() {}
	}
	w, err := phpwatch.New(cfg.PHP.App, r.cfg.Log)
	if err != nil {
		r.cfg.Log.Warn("PHP files are not watched: reload with pogod php reload, or set [php] watch = false",
			"error", err)
		return nil, func() {}
	}
	life, stop = context.WithCancel(life)
	running.Go(func() { w.Run(life) }) // ended by stop
	return w.Changed(), stop
}
