// Package statuscmd has the commands that show what a node does and has done.
package statuscmd

import (
	"bytes"
	"context"
	"encoding/json"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// Command returns "pogod status".
func Command(con *console.Console) *cobra.Command {
	var watch, consistent bool
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show what a running node does",
		Long: `status shows a running node with its queues, workers, pools, PHP hosts and storage.

The numbers of a queue count jobs: ready, delayed, reserved by a running attempt,
failed, and acked since the queue was first used. OLDEST is how long the oldest ready
job has waited. The numbers of a pool count tasks since the node started. WAIT and RUN
are averages. SOCKETS is the WebSocket hub. The remote workers are those of the whole
cluster, as in "pogod queue workers". OTHER lists what takes none of the application's
jobs: the processes of schedules, the outbox's sweeper, and the posting of notices and
webhooks.

In a cluster each node shows its own view. The line "state" says whose view it is, and
how old it may be. --consistent waits until the node has caught up with the leader.`,
		Example: `  pogod status
  pogod status --watch
  pogod status --consistent --config /etc/pogod/pogod.toml
  pogod status --json | jq '.queues[] | {queue, pending}'
  pogod status --admin http://127.0.0.1:9082`,
	}

	cmd.Flags().BoolVar(&watch, "watch", false, "refresh each second, until interrupted")
	cmd.Flags().BoolVar(&consistent, "consistent", false,
		"include all that any node has confirmed; needs a leader")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if watch {
			return con.Watch(ctx, q.JSON, func() ([]byte, error) { return statusText(ctx, q, consistent) })
		}
		text, err := statusText(ctx, q, consistent)
		if err != nil {
			return err
		}
		return con.Printf("%s", text)
	})
}

// statusText asks once for the status, and returns what to print.
func statusText(ctx context.Context, q *ask.Question, consistent bool) ([]byte, error) {
	body, err := remote.FetchJSON(ctx, q.Node, remote.To(api.GetStatus).WithFlag("consistent", consistent).Request)
	if err != nil {
		return nil, err
	}
	if q.JSON {
		return append(bytes.TrimSuffix(body, []byte("\n")), '\n'), nil
	}

	var s api.Status
	if err := json.Unmarshal(body, &s); err != nil {
		return nil, remote.Unreadable(q.Node, err)
	}
	var b bytes.Buffer
	printStatus(&b, &s, q.Now(), q.Colours())
	return b.Bytes(), nil
}
