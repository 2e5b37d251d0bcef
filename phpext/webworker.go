//go:build php

package phpext

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dunglas/frankenphp"

	"pogod/internal/link"
	"pogod/internal/wake"
)

// webWorkerName is what FrankenPHP calls the worker of pages.
const webWorkerName = "pages"

// maxWhy limits the text that says why a worker failed, in bytes.
const maxWhy = 1000

// webWorker is the script that answers pages in worker mode: the process runs it for many
// requests, and again when it has ended. FrankenPHP reports that through its Metrics.
type webWorker struct {
	script  string
	changed chan struct{} // holds one signal: the statistics have changed
	down    chan struct{} // closed when the script ended before it asked for a request
	started atomic.Bool   // a script has asked for a request

	mu      sync.Mutex       // guards the rest
	ends    link.PageFigures // how often the script has ended, and why it failed last
	said    string           // the last error that PHP logged outside of requests
	printed string           // the last text that a script printed outside of requests
}

func newWebWorker(script string) *webWorker {
	return &webWorker{script: script, changed: make(chan struct{}, 1), down: make(chan struct{})}
}

// options start the worker together with PHP. If the script does not ask for a request at its first
// try, frankenphp.Init fails.
func (w *webWorker) options(app string) []frankenphp.Option {
	outside := slog.New(&outsideLog{Handler: pageMessages, worker: w})
	return []frankenphp.Option{
		frankenphp.WithMetrics(w),
		frankenphp.WithWorkers(webWorkerName, w.script, 1,
			frankenphp.WithWorkerMaxThreads(1),
			frankenphp.WithWorkerEnv(map[string]string{"APP_BASE_PATH": app}),
			frankenphp.WithWorkerMaxFailures(0),
			frankenphp.WithWorkerRequestOptions(frankenphp.WithRequestLogger(outside)),
		),
	}
}

// exists returns nil when there is a script.
func (w *webWorker) exists() error {
	info, err := os.Stat(w.script)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("there is no worker script %s: write it, or name another in [web] worker", w.script)
	case err != nil:
		return fmt.Errorf("the worker script: %w", err)
	case !info.Mode().IsRegular():
		return fmt.Errorf("the worker script %s is not a file: name another in [web] worker", w.script)
	}
	return nil
}

func (w *webWorker) hasFailed() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ends.Failed > 0
}

// failure is why the worker does not start, one line.
func (w *webWorker) failure() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return fmt.Errorf("the worker script %s ended before it called frankenphp_handle_request: %s",
		w.script, w.ends.Error)
}

// figures returns the frame that reports the worker's statistics to the node.
func (w *webWorker) figures() link.Builder {
	w.mu.Lock()
	defer w.mu.Unlock()
	text, err := json.Marshal(w.ends)
	if err != nil {
		panic(err) // cannot fail for numbers and a string
	}
	return link.Request(nil, link.Pages).Bytes(text)
}

// tags matches HTML tags, because PHP displays its errors as HTML.
var tags = regexp.MustCompile(`<[^>]*>`)

// remember keeps what a script logged or printed outside of requests: if it ends, that is the reason.
func (w *webWorker) remember(printed bool, level slog.Level, text string) {
	if printed {
		text = tags.ReplaceAllString(text, "")
	}
	text, _, _ = strings.Cut(strings.TrimSpace(text), "\n")
	text = strings.ToValidUTF8(text[:min(len(text), maxWhy)], "")

	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case text == "":
	case printed:
		w.printed = text
	case level >= slog.LevelError:
		w.said = text
	}
}

// ReadyWorker implements frankenphp.Metrics: a script has asked for its first request.
func (w *webWorker) ReadyWorker(string) {
	w.started.Store(true)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.said, w.printed = "", "" // the script started, so they explain no failure
}

// StopWorker implements frankenphp.Metrics: a script has ended.
func (w *webWorker) StopWorker(_ string, reason frankenphp.StopReason) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch reason {
	case frankenphp.StopReasonRestart:
		w.ends.Restarts++
	case frankenphp.StopReasonCrash:
		w.ends.Crashes++
	case frankenphp.StopReasonBootFailure:
		w.ends.Failed++
		switch {
		case w.said != "":
			w.ends.Error = w.said
		case w.printed != "":
			w.ends.Error = "it printed: " + w.printed
		default:
			w.ends.Error = "it printed nothing"
		}
		w.ends.ErrorAt = time.Now().UnixMilli()
		if w.ends.Failed == 1 {
			close(w.down)
		}
	}

	wake.Signal(w.changed)
}

// The rest of frankenphp.Metrics is not needed.

// StartWorker implements frankenphp.Metrics.
func (*webWorker) StartWorker(string) {}

// TotalWorkers implements frankenphp.Metrics.
func (*webWorker) TotalWorkers(string, int) {}

// TotalThreads implements frankenphp.Metrics.
func (*webWorker) TotalThreads(int) {}

// StartRequest implements frankenphp.Metrics.
func (*webWorker) StartRequest() {}

// StopRequest implements frankenphp.Metrics.
func (*webWorker) StopRequest() {}

// StopWorkerRequest implements frankenphp.Metrics.
func (*webWorker) StopWorkerRequest(string, time.Duration) {}

// StartWorkerRequest implements frankenphp.Metrics.
func (*webWorker) StartWorkerRequest(string) {}

// Shutdown implements frankenphp.Metrics.
func (*webWorker) Shutdown() {}

// QueuedWorkerRequest implements frankenphp.Metrics.
func (*webWorker) QueuedWorkerRequest(string) {}

// DequeuedWorkerRequest implements frankenphp.Metrics.
func (*webWorker) DequeuedWorkerRequest(string) {}

// QueuedRequest implements frankenphp.Metrics.
func (*webWorker) QueuedRequest() {}

// DequeuedRequest implements frankenphp.Metrics.
func (*webWorker) DequeuedRequest() {}

// outsideLog receives what a worker script logs or prints outside of requests. PHP's messages are logged like
// those of pages. The worker remembers both messages and output, in case the script fails.
type outsideLog struct {
	slog.Handler
	worker *webWorker
}

// Handle implements slog.Handler.
func (o *outsideLog) Handle(ctx context.Context, r slog.Record) error {
	printed := r.Level < slog.LevelWarn
	r.Attrs(func(a slog.Attr) bool {
		printed = printed && a.Key != syslogLevel
		return true
	})
	o.worker.remember(printed, r.Level, r.Message)
	if printed {
		return nil
	}

	if r.Level >= slog.LevelError && strings.HasPrefix(r.Message, "PHP ") && !o.worker.started.Load() {
		r.Level = slog.LevelDebug // it ends the host, and the node logs that with this reason
	}
	return o.Handler.Handle(ctx, r)
}
