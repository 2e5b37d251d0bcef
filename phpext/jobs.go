//go:build php

package phpext

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/dunglas/frankenphp"

	"pogod/internal/link"
	"pogod/internal/phpini"
	"pogod/internal/proctree"
	"pogod/phpext/ext"
)

// job runs a worker's script from its beginning to its end. Its next run has a new process.
func (h *host) job(ctx context.Context) error {
	if err := startPHP(h.log); err != nil {
		return err
	}

	asked, ended := make(chan struct{}), make(chan error, 1)
	go func() { // ended when the script asks, or with the process
		h.gate.Asked()
		close(asked)
	}()
	go func() { ended <- h.script(h.spec.Job) }() // ended by the script, or with the process

	select {
	case <-asked:
	case err := <-ended:
		return cmp.Or(err, endedEarly(h.spec.Job.Script))
	case <-h.leave:
		return nil
	case <-h.gone:
		return ErrNodeGone
	case <-ctx.Done():
		return ctx.Err()
	}
	if begin, err := h.ready(); !begin {
		return err
	}

	h.watchTasks()
	h.gate.Open()
	select {
	case err := <-ended:
		return err
	case <-h.overdue():
		h.log.Warn("a script did not end after it was told to leave its loop: its process exits", "worker", h.spec.Name)
		return nil
	case <-h.gone:
		return ErrNodeGone
	case <-ctx.Done():
		return ctx.Err()
	}
}

// timeOut is interrupt for an attempt whose time is over.
func (h *host) timeOut(lease uint64) {
	h.interrupting.Lock()
	defer h.interrupting.Unlock()
	if ext.TimeOut(lease) {
		proctree.Kill(os.Getpid(), lease)
	}
}

func endedEarly(script string) error {
	if why := ext.EndReason(); why != "" {
		return fmt.Errorf("the script %s ended before it asked for a job: %s", script, why)
	}
	return fmt.Errorf("the script %s ended before it asked for a job; the log has what it printed", script)
}

// overdue returns a channel that is closed when the script was told to leave, and then had nothing
// to run for leaveWithin. In a stop, a pool must serve the last pages, so the node ends its hosts.
func (h *host) overdue() <-chan struct{} {
	over := make(chan struct{})
	go func() { // ended by itself, or with the process
		<-h.leave
		const look = leaveWithin / 14
		for idle := time.Duration(0); idle < leaveWithin; time.Sleep(look) {
			idle += look
			if ext.Lease() != 0 || h.spec.Job.Dispatch && h.drained.Load() {
				idle = 0
			}
		}
		close(over)
	}()
	return over
}

// script runs a worker's script: one long request for many jobs.
func (h *host) script(w *link.WorkerSpec) error {
	env := map[string]string{
		"FRANKENPHP_WORKER": "1", "APP_BASE_PATH": h.spec.App,
		// Laravel and Symfony would mistake a job for a page, and render its errors as HTML.
		"APP_RUNNING_IN_CONSOLE": "true", "APP_RUNTIME_MODE": "web=0",
	}
	maps.Copy(env, w.Env)
	names := slices.Collect(maps.Keys(env))

	out := &output{sender: h.out, worker: w.Name}
	if w.Dispatch {
		env["POGO_POOL"] = w.Name
		out.worker = "pool " + w.Name
	} else {
		env["POGO_WORKER"] = w.Name
	}

	env["POGO_ENV"] = strings.Join(names, "\n")
	env["POGO_INI"] = phpini.Text(w.Ini)

	// FrankenPHP refuses some names, such as "größe". So it gets the script as its root, with an empty path.
	script := filepath.Clean(w.Script)
	name := &url.URL{Path: "/" + filepath.Base(script)}
	server := map[string]string{
		"DOCUMENT_ROOT": filepath.Dir(script), "REQUEST_URI": name.RequestURI(),
		"DOCUMENT_URI": name.Path, "SCRIPT_NAME": name.Path, "PHP_SELF": name.Path,
	}
	maps.Copy(server, env)
	ext.SetVariables(server)
	unsplit, _ := frankenphp.WithRequestSplitPath([]string{}) // only an entry can be invalid

	defer out.Flush()
	r := &http.Request{
		Method: http.MethodGet, URL: &url.URL{}, Host: "localhost", RemoteAddr: "127.0.0.1:0",
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, Header: http.Header{},
		Body: http.NoBody, ContentLength: ext.JobRequest,
	}
	fr, err := frankenphp.NewRequestWithContext(r, frankenphp.WithRequestResolvedDocumentRoot(script), unsplit,
		frankenphp.WithRequestLogger(out.logger()))
	if err == nil {
		err = frankenphp.ServeHTTP(out, fr)
	}
	if err != nil {
		return fmt.Errorf("run the script %s: %w", w.Script, err)
	}
	return nil
}
