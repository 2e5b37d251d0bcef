package queuecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func pushCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "push QUEUE PAYLOAD",
		Short: "Push a job, and print its id",
		Long: `push adds a job, and prints its id once the job is durable. In a cluster that means that
a majority of the nodes have it. The payload must be UTF-8. If PAYLOAD is -, all of
standard input is pushed, including a final newline. JSON loses a byte order mark, and
UTF-16 with such a mark is converted. Put -- before a payload that begins with a dash.

If the node answers 504, or does not answer, the job may have been accepted. Check the
queue before you push it again, or use --idempotency-key. If another job has the key,
nothing is pushed, and push prints the id of that job.

With --on-duplicate, a push is not dropped for its --unique-key. If the job with that key has
not begun, it gets the new payload, name and tags, and push prints its id. "debounce" also
starts its delay again. If that job has begun, the new one waits for its end.`,
		Example: `  pogod queue push mail '{"to":"ada@example.org"}'
  pogod queue push mail --delay 5m '{"to":"ada@example.org"}'
  pogod queue push reports --priority 9 --unique-key daily --tag shop:7 '{}'
  pogod queue push search --unique-key shop:7 --on-duplicate debounce --delay 30s '{}'
  pogod queue push mail --group acme '{"to":"ada@example.org"}'
  printf %s "$payload" | pogod queue push mail -`,
	}

	var options optionFlags
	options.add(cmd)
	return ask.Command(con, cmd, takesPayload, func(ctx context.Context, q *ask.Question, args []string) error {
		if options.delay < 0 {
			return console.Usage("--delay must not be negative")
		}

		payload := []byte(args[1])
		if args[1] == "-" {
			var err error
			payload, err = readPayload(ctx, q, "PAYLOAD", "-")
			if err != nil {
				return err
			}
		}

		sent, err := pushBody(asPayload(q, payload), options.given(cmd))
		if err != nil {
			return err
		}
		c := onQueue(api.PushJob, args[0])
		c.Body = sent
		return newJob(ctx, q, c)
	})
}

// optionFlags are the options of a push. The node checks them.
type optionFlags struct {
	delay, timeout, expires, uniqueFor time.Duration
	priority, maxAttempts, maxCrashes  int
	name, uniqueKey, idempotencyKey    string
	group, onDuplicate                 console.OnceFlag
	backoff                            []time.Duration
	tags                               []string
}

func (o *optionFlags) add(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&o.name, "name", "", "the `kind` of job, such as its class; statistics are kept by it")
	f.Var(&o.group, "group", "the `group` of the job, such as a tenant; groups take turns")
	f.DurationVar(&o.delay, "delay", 0, "`time` until the job is ready, such as 500ms or 1h30m")
	f.IntVar(&o.priority, "priority", queue.DefaultPriority, "a `number` from 0 to 9; higher runs first")
	f.IntVar(&o.maxAttempts, "max-attempts", 0, "the `number` of attempts; overrides the queue's; 0: unlimited")
	f.IntVar(&o.maxCrashes, "max-crashes", 0, "the `number` of crashes; overrides the queue's; 0: unlimited")
	f.DurationSliceVar(&o.backoff, "backoff", nil, "`times` between attempts, such as 1s,1m; overrides the queue's")
	f.DurationVar(&o.timeout, "timeout", 0, "the `time` limit of each attempt; overrides the queue's")
	f.DurationVar(&o.expires, "expires", 0, "the job fails if it still waits after this `time`")
	f.StringVar(&o.uniqueKey, "unique-key", "", "push nothing while a job with this `key` waits or runs")
	f.DurationVar(&o.uniqueFor, "unique-for", 0, "the longest `time` that the job holds its unique key")
	f.Var(&o.onDuplicate, "on-duplicate", "`what` to do with a job that has the unique key: replace or debounce")
	console.CompleteFlag(cmd, "on-duplicate", "replace", "debounce")
	f.StringVar(&o.idempotencyKey, "idempotency-key", "", "push nothing if a push used this `key` in the last day")
	f.StringArrayVar(&o.tags, "tag", nil, "a `tag` to find the job by; may be repeated")
}

// given returns the options that were set on the command line, in the form that the node expects.
func (o *optionFlags) given(cmd *cobra.Command) map[string]any {
	backoff := lists.Map(o.backoff, time.Duration.Seconds)
	all := changedOnly(cmd, map[string]any{
		"delay": o.delay.Seconds(), "timeout": o.timeout.Seconds(), "expires": o.expires.Seconds(),
		"priority": o.priority, "max_attempts": o.maxAttempts, "max_crashes": o.maxCrashes, "backoff": backoff,
		"unique_key": o.uniqueKey, "unique_for": o.uniqueFor.Seconds(), "idempotency_key": o.idempotencyKey,
		"name": o.name, "group": o.group, "on_duplicate": o.onDuplicate,
	})
	if len(o.tags) > 0 {
		all["tags"] = o.tags
	}
	return all
}

// changedOnly removes the members whose flag is not on the command line.
func changedOnly(cmd *cobra.Command, members map[string]any) map[string]any {
	maps.DeleteFunc(members, func(name string, _ any) bool {
		return !cmd.Flags().Changed(strings.ReplaceAll(name, "_", "-"))
	})
	return members
}

// newJob makes a push or a retry, and prints the id of the job.
func newJob[B any](ctx context.Context, q *ask.Question, c remote.Call[B, api.Pushed]) error {
	return ask.Show(ctx, q, c.Expecting("id"), func(job *api.Pushed) error {
		if job.Duplicate {
			fmt.Fprintln(q.Stderr, "nothing was pushed: this job has the key already")
		}
		if job.Replaced {
			fmt.Fprintln(q.Stderr, "no job was added: this job has the key, and now has the new payload")
		}
		return q.Printf("%s\n", terminal.Line(job.ID))
	})
}

// pushBody adds the payload to the options of a push, and encodes them.
func pushBody(payload []byte, body map[string]any) ([]byte, error) {
	if !utf8.Valid(payload) { // the encoder would replace the invalid bytes
		return nil, errors.New("the payload is not UTF-8: encode it, with base64 for example")
	}

	body["payload"] = string(payload)
	encoded, err := unescapedJSON(body)
	if len(encoded) > api.MaxPush {
		return nil, errors.New("the payload is over 16 MiB as a JSON string: no queue accepts it")
	}
	return encoded, err
}

// unescapedJSON encodes without the escapes for HTML, which would count against the node's limits.
func unescapedJSON(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSpace(b.Bytes()), err
}
