package cli

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
	"pogod/queue"
)

func (p *program) queuePush() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "push QUEUE PAYLOAD",
		Short: "Push a job, and print its id",
		Long: `push adds a job and prints its id once it is durable: in a cluster, on most nodes. A
payload that is - is read from standard input to its end, and pushed as it is,
line end included. It must be UTF-8.

When the node answers 504, or not at all, the job may have been accepted: look at
the queue before you push it again, or give it an --idempotency-key. When another job
has the key, nothing is pushed and the id is that job's. Put -- before a payload that
begins with a dash.`,
		Example: `  pogod queue push mail '{"to":"ada@example.org"}'
  pogod queue push mail --delay 5m '{"to":"ada@example.org"}'
  pogod queue push reports --priority 9 --unique-key daily --tag shop:7 '{}'
  printf %s "$payload" | pogod queue push mail -`,
	}
	var options optionFlags
	options.add(cmd)
	p.asking(cmd, []string{queueArg, payloadArg}, func(ctx context.Context, q *question, args []string) error {
		if options.delay < 0 {
			return usage("--delay must not be below 0")
		}
		payload := []byte(args[1])
		if args[1] == "-" {
			var err error
			payload, err = q.input(ctx, func(r io.Reader) ([]byte, error) { return io.ReadAll(io.LimitReader(r, admin.MaxPush+1)) })
			if err != nil {
				return err
			}
		}
		sent, err := pushBody(payload, options.given(cmd))
		if err != nil {
			return err
		}
		body, err := send(ctx, changeTimeout, q.u, http.MethodPost, admin.QueuePath(args[0], "jobs"), "", sent)
		if err != nil {
			return err
		}
		return q.newJob(body)
	})
	return cmd
}

// optionFlags are the options of a push. The node checks them.
type optionFlags struct {
	delay, timeout, expires, uniqueFor time.Duration
	priority, maxAttempts, maxCrashes  int
	uniqueKey, idempotencyKey          string
	backoff                            []time.Duration
	tags                               []string
}

func (o *optionFlags) add(cmd *cobra.Command) {
	f := cmd.Flags()
	f.DurationVar(&o.delay, "delay", 0, "`time` until it is ready, as 5s or 1h30m, to the millisecond")
	f.IntVar(&o.priority, "priority", queue.DefaultPriority, "a `number` from 0 to 9, larger first")
	f.IntVar(&o.maxAttempts, "max-attempts", 0, "this `number` instead of the queue's; 0: unlimited")
	f.IntVar(&o.maxCrashes, "max-crashes", 0, "this `number` instead of the queue's; 0: unlimited")
	f.DurationSliceVar(&o.backoff, "backoff", nil, "the `times` between attempts instead of the queue's, as 1s,1m")
	f.DurationVar(&o.timeout, "timeout", 0, "the `time` for each attempt instead of the queue's")
	f.DurationVar(&o.expires, "expires", 0, "it fails if it still waits after this `time`")
	f.StringVar(&o.uniqueKey, "unique-key", "", "push nothing while a job with this `key` waits or runs")
	f.DurationVar(&o.uniqueFor, "unique-for", 0, "the unique key is free after this `time` at the latest")
	f.StringVar(&o.idempotencyKey, "idempotency-key", "", "push nothing if a push had this `key` within a day")
	f.StringArrayVar(&o.tags, "tag", nil, "a `tag` to find it by; may be repeated")
}

// given returns those that the command line has, as the node takes them.
func (o *optionFlags) given(cmd *cobra.Command) map[string]any {
	var backoff []float64
	for _, wait := range o.backoff {
		backoff = append(backoff, wait.Seconds())
	}
	all := map[string]any{
		"delay": o.delay.Seconds(), "timeout": o.timeout.Seconds(), "expires": o.expires.Seconds(),
		"priority": o.priority, "max_attempts": o.maxAttempts, "max_crashes": o.maxCrashes, "backoff": backoff,
		"unique_key": o.uniqueKey, "unique_for": o.uniqueFor.Seconds(), "idempotency_key": o.idempotencyKey,
	}

	maps.DeleteFunc(all, func(name string, _ any) bool { return !cmd.Flags().Changed(strings.ReplaceAll(name, "_", "-")) })
	if len(o.tags) > 0 {
		all["tags"] = o.tags
	}
	return all
}

// newJob prints the answer to a push or a retry.
func (q *question) newJob(body []byte) error {
	var job admin.Pushed
	return q.answer(body, &job, func() error {
		if job.ID == "" {
			return unreadable(q.u, nil)
		}
		if job.Duplicate {
			fmt.Fprintln(q.Stderr, "nothing was pushed: this job has the key already")
		}
		_, err := fmt.Fprintln(q.Stdout, clean(job.ID))
		return err
	})
}

// input reads standard input. The end of ctx ends it, which a terminal does not wait for.
func (q *question) input(ctx context.Context, read func(io.Reader) ([]byte, error)) ([]byte, error) {
	var text []byte
	var err error
	done := make(chan struct{}) // closed when they are written
	go func() {                 // ended by what is typed, or with the process
		text, err = read(q.Stdin)
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		return nil, errors.New("interrupted: nothing was changed")
	}
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("standard input: %w", err)
	}
	return text, nil
}

// pushBody adds the payload to the options of a push, and encodes them.
func pushBody(payload []byte, body map[string]any) ([]byte, error) {
	if !utf8.Valid(payload) { // the encoder would put other characters there
		return nil, errors.New("the payload is not UTF-8: encode it, with base64 for example")
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // it would be longer, and may be too long then
	body["payload"] = string(payload)
	if err := e.Encode(body); err != nil {
		return nil, err
	}
	if b.Len() > admin.MaxPush {
		return nil, errors.New("the payload is over 16 MiB as a JSON string: no queue takes it")
	}
	return b.Bytes(), nil
}

func (p *program) queueRetry() *cobra.Command {
	var all, dry bool
	var which choice
	cmd := &cobra.Command{
		Use:   "retry QUEUE ID",
		Short: "Make fresh jobs of failed ones",
		Long: `retry makes a fresh job of a failed one and prints its id: it is ready at once and has
all its attempts again, and the failed one is gone. --all does it for all that have
failed by now, the oldest first, and prints how many; --tag, --text, --error and
--before choose among them. It ends when the queue is full, and can be called again.
Jobs that fail again meanwhile are not retried again. A job stays failed while another
one has its unique key.`,
		Example: `  pogod queue retry mail 1763849472123-57
  pogod queue retry mail --all
  pogod queue retry mail --all --error 'timed out' --before 1h --dry-run`,
	}
	q := p.asking(cmd, nil, func(ctx context.Context, q *question, args []string) error {
		switch {
		case all && dry:
			return q.would(ctx, args[0], which.failed(), "retried")
		case all:
			return q.retryAll(ctx, args[0], admin.Retry{
				Tag: string(which.tag), Text: string(which.text), Error: string(which.reason), Before: which.before.Seconds(),
			})
		}
		body, err := askWithin(ctx, changeTimeout, q.u, http.MethodPost, admin.QueuePath(args[0], "failed", args[1], "retry"), "")
		if err != nil {
			return err
		}
		return q.newJob(body)
	})
	cmd.Flags().BoolVar(&all, "all", false, "all failed jobs of the queue; no ID then")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: say how many it would be, and retry none")
	which.flags(cmd)
	for _, flag := range []string{"tag", "text", "error", "before"} {
		cmd.Flags().Lookup(flag).Usage = "with --all: " + cmd.Flags().Lookup(flag).Usage
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch chosen := which != (choice{}) || cmd.Flags().Changed("before") || dry; {
		case which.before < 0:
			return usage("--before must not be below 0")
		case all:
			cmd.Use = "retry QUEUE --all" // for the error
			return q.takes([]string{queueArg})(cmd, args)
		case chosen:
			return usage("--tag, --text, --error, --before and --dry-run are for all failed jobs: add --all, and no ID")
		}
		return q.takes([]string{queueArg, jobArg})(cmd, args)
	}
	cmd.ValidArgsFunction = q.completes(failedIDs)
	return cmd
}

// retryAll retries failed jobs of a queue, all in one request.
func (q *question) retryAll(ctx context.Context, name string, f admin.Retry) error {
	sent, err := json.Marshal(f)
	if err != nil {
		return err
	}
	body, err := q.progress(ctx, name, "failed jobs left", failedLeft, func() ([]byte, error) {
		return send(ctx, changeTimeout, q.u, http.MethodPost, admin.QueuePath(name, "failed", "retry"), "", sent)
	})
	if err != nil {
		return err
	}
	return q.removed(body, "failed job", "retried")
}

// jobs says of how many jobs something was done.
func jobs(n uint64, kind, what string) string {
	if n == 1 {
		return "1 " + kind + " " + what
	}
	return fmt.Sprintf("%d %ss %s", n, kind, what)
}

// removed prints an answer that is a number of jobs.
func (q *question) removed(body []byte, kind, what string) error {
	var r admin.Removed
	return q.answer(body, &r, func() error {
		if r.Queue == "" {
			return unreadable(q.u, nil)
		}
		if r.Stopping {
			what = "asked to stop"
		}
		_, err := fmt.Fprintln(q.Stdout, jobs(r.Count, kind, what))
		return err
	})
}

func (p *program) queueForget() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "forget QUEUE ID",
		Short:   "Delete a failed job",
		Long:    `forget deletes one failed job, for good.`,
		Example: `  pogod queue forget mail 1763849472123-57`,
	}
	q := p.asking(cmd, []string{queueArg, jobArg}, func(ctx context.Context, q *question, args []string) error {
		body, err := askWithin(ctx, changeTimeout, q.u, http.MethodDelete, admin.QueuePath(args[0], "failed", args[1]), "")
		if err != nil {
			return err
		}
		return q.removed(body, "failed job", "deleted")
	})
	cmd.ValidArgsFunction = q.completes(failedIDs)
	return cmd
}

func (p *program) queuePurge() *cobra.Command {
	var yes, dry bool
	var which choice
	cmd := &cobra.Command{
		Use:   "purge QUEUE",
		Short: "Delete failed jobs of a queue",
		Long: `purge deletes all failed jobs of a queue, for good, and prints how many; --tag, --text,
--error and --before choose among them. On a terminal it asks first, unless it is told
--yes. Other jobs stay.`,
		Example: `  pogod queue purge mail
  pogod queue purge mail --error 'order was deleted' --before 24h
  pogod queue purge mail --yes`,
	}
	p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		query, err := which.query(url.Values{})
		if err != nil {
			return err
		}
		if dry {
			return q.would(ctx, args[0], which.failed(), "deleted")
		}
		if !yes && q.screen(q.Stderr) {
			n, err := q.meant(ctx, args[0], which.failed())
			if err != nil {
				return err
			}
			if err := q.agreed(ctx, fmt.Sprintf("delete the failed jobs of queue %s, %d now?", clean(args[0]), n), "nothing was deleted"); err != nil {
				return err
			}
		}
		body, err := q.progress(ctx, args[0], "failed jobs left", failedLeft, func() ([]byte, error) {
			return askWithin(ctx, changeTimeout, q.u, http.MethodDelete, admin.QueuePath(args[0], "failed"), query)
		})
		if err != nil {
			return err
		}
		return q.removed(body, "failed job", "deleted")
	})
	which.flags(cmd)
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "say how many it would be, and delete none")
	return cmd
}

// look returns a queue as the node sees it.
func (q *question) look(ctx context.Context, name string) (*admin.Queue, error) {
	body, err := ask(ctx, q.u, http.MethodGet, admin.QueuePath(name), "")
	if err != nil {
		return nil, err
	}
	var doc admin.Queue
	if err := json.Unmarshal(body, &doc); err != nil || doc.Queue != name {
		return nil, unreadable(q.u, err)
	}
	return &doc, nil
}

func failedLeft(d *admin.Queue) uint64 { return d.Failed }

// agreed asks a person; an error, in these words for a no: nothing is to be done.
func (q *question) agreed(ctx context.Context, what, otherwise string) error {
	fmt.Fprint(q.Stderr, what, " [y/N] ")
	line, err := q.input(ctx, func(r io.Reader) ([]byte, error) { return bufio.NewReader(r).ReadBytes('\n') })
	if err != nil {
		return err
	}
	switch strings.ToLower(string(bytes.TrimSpace(line))) {
	case "y", "yes":
		return nil
	}
	return errors.New(otherwise)
}
