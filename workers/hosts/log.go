package hosts

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/link"
)

// Named identifies an attempt in the log.
type Named struct {
	Queue   string
	Job     string
	Attempt uint64
	// Unsettled means that a worker script runs the job and has not settled it, so a fatal error becomes its reason.
	Unsettled bool
}

// Output logs what a schedule's program printed, with its job.
func (h *Hosts) Output(worker string, lease uint64, text string) { h.output(0, worker, lease, text) }

// output logs what a worker printed, with the job that printed it. pid is that of its host, or 0.
func (h *Hosts) output(pid int, worker string, lease uint64, text string) {
	if lease != 0 {
		h.cfg.Printed(lease, text)
	}
	attrs := []any{"worker", worker}
	job, known := h.cfg.Named(lease)
	if known {
		attrs = append(attrs, "queue", job.Queue, "job", job.Job, "attempt", job.Attempt)
	}

	for text != "" {
		line, rest, _ := strings.Cut(text, "\n")
		level := PHPLevel(line)
		if level == slog.LevelError {
			line, rest = text, "" // with its stack trace
			if job.Unsettled || h.Starting(pid) || strings.Contains(line, "Stopped by pogod") {
				level = slog.LevelDebug // the node logs how it ended, and a job keeps the trace
			}
		}

		if line = strings.TrimRight(line, " \r\n"); line != "" {
			h.cfg.Log.Log(context.Background(), level, strings.ToValidUTF8(line, "\uFFFD"), attrs...)
		}
		text = rest
	}
}

// PHPLevel is the level of a line that PHP may have written.
func PHPLevel(line string) slog.Level {
	switch kind, _, _ := strings.Cut(line, ":  "); kind {
	case "PHP Fatal error", "PHP Parse error":
		return slog.LevelError
	case "PHP Warning":
		return slog.LevelWarn
	}
	return slog.LevelInfo
}

// maxLastLine bounds what is kept of a line that a host printed, in bytes.
const maxLastLine = 1000

// lastWords is the prefix of the line in which a host says why it exits. If the host was never
// ready, the log line about its exit repeats that text.
const lastWords = "pogod-host: "

var fatalSignal = regexp.MustCompile(`^(SIG[A-Z]+)[: ]|^\[signal (SIG[A-Z]+)`)

// readWithin is how long the rest of the output of a host that has exited is waited for.
const readWithin = endedWithin / 2

// logOutput returns what logs the standard output and error of a host, for a proctree.Output.
func (h *Hosts) logOutput(name string, x *host) func(text string) {
	crashed := false // in C code: Go's runtime then lists its goroutines, which helps nobody
	return func(text string) {
		for piece := range strings.Lines(text) {
			level, line, attrs := parseLine(strings.TrimRight(piece, "\r\n"))
			if line == "" {
				continue
			}
			if crashed || strings.HasPrefix(line, lastWords) && !h.wasReady(x) {
				level = slog.LevelDebug
			}
			h.cfg.Log.Log(context.Background(), level, line, append(attrs, "host", name)...)

			if !strings.HasPrefix(x.lastLine, lastWords) { // the host's children may still write
				x.lastLine = strings.ToValidUTF8(line[:min(len(line), maxLastLine)], "")
			}
			if m := fatalSignal.FindStringSubmatch(line); m != nil && x.banner == "" {
				x.banner = m[1] + m[2]
			}
			crashed = crashed || strings.HasPrefix(line, "SIG") && x.banner != ""
		}
	}
}

func (h *Hosts) wasReady(x *host) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return x.ready
}

// parseLine parses a JSON record of a host's own log. Any other line is returned as the message.
func parseLine(line string) (level slog.Level, message string, attrs []any) {
	var record map[string]any
	if strings.HasPrefix(line, `{"time":`) {
		_ = json.Unmarshal([]byte(line), &record) // stays empty if it is not JSON
	}
	message, ok := record[slog.MessageKey].(string)
	if !ok || level.UnmarshalText(fmt.Append(nil, record[slog.LevelKey])) != nil {
		return PHPLevel(line), line, nil
	}

	for _, key := range slices.Sorted(maps.Keys(record)) {
		if key != slog.TimeKey && key != slog.LevelKey && key != slog.MessageKey && key != "syslog_level" {
			attrs = append(attrs, key, record[key])
		}
	}
	return level, message, attrs
}

// access logs the page requests that a host has reported.
func (h *Hosts) access(lines string) error {
	for line := range strings.Lines(lines) {
		var r link.AccessLine
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			return fmt.Errorf("%w: a line of the access log: %w", link.ErrFrame, err)
		}
		attrs := []any{"client", r.Client, "status", r.Status, "bytes", r.Bytes, "seconds", r.Seconds}
		if r.Agent != "" {
			attrs = append(attrs, "agent", r.Agent)
		}
		if r.Referer != "" {
			attrs = append(attrs, "referer", r.Referer)
		}
		h.cfg.Log.Info(r.Method+" "+r.Path, append(attrs, "at", r.Time)...)
	}
	return nil
}
