package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"pogod/internal/wake"
	"pogod/server/api"
)

func (p *program) status() *cobra.Command {
	var watch, consistent bool
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show what a running node does",
		Long: `status shows a running node with its queues, workers, pools, PHP hosts and storage.

The numbers of a queue count jobs: ready, delayed, reserved by a running attempt,
failed, and acked since the queue was first used. OLDEST is how long the oldest ready
job has waited. The numbers of a pool count tasks since the node started. WAIT and RUN
are averages. SOCKETS is the WebSocket hub.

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

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		if watch {
			return p.watch(ctx, q.asJSON, func() ([]byte, error) { return q.look(ctx, consistent) })
		}
		text, err := q.look(ctx, consistent)
		if err != nil {
			return err
		}
		return p.printf("%s", text)
	})
}

// colours says whether to use colours on stdout.
func (p *program) colours() paint {
	return paint(p.screen(p.Stdout) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb")
}

// look asks once for the status, and returns what to print.
func (q *question) look(ctx context.Context, consistent bool) ([]byte, error) {
	body, err := ask(ctx, q.node, To(api.GetStatus).WithFlag("consistent", consistent).Request)
	if err != nil {
		return nil, err
	}
	if q.asJSON {
		return append(bytes.TrimSuffix(body, []byte("\n")), '\n'), nil
	}

	var s api.Status
	if err := json.Unmarshal(body, &s); err != nil {
		return nil, unreadable(q.node, err)
	}
	var b bytes.Buffer
	view(&b, &s, q.now(), q.colours())
	return b.Bytes(), nil
}

// Terminal escape sequences.
const (
	clearScreen = "\x1b[2J"
	home        = "\x1b[H"
	clearLine   = "\x1b[K"
	clearBelow  = "\x1b[J"
)

// watch shows what look returns, each second, and returns nil when the context ends. After its
// first answer, the node may go down and come back.
func (p *program) watch(ctx context.Context, asJSON bool, look func() ([]byte, error)) error {
	redraw := p.screen(p.Stdout) && !asJSON
	ticks, stop := p.tick()
	defer stop()

	for first := true; ; first = false {
		text, err := look()
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil && first:
			return err
		case err != nil && redraw:
			text = fmt.Appendf(nil, "%v\n\ntrying again each second, until interrupted\n", err)
		case err != nil:
			p.warn(err.Error())
		}

		if redraw { // drawn over the last view, without flicker
			text = append(bytes.ReplaceAll(text, []byte("\n"), []byte(clearLine+"\n")), clearBelow...)
			text = append([]byte(home), text...)
			if first {
				text = append([]byte(clearScreen), text...)
			}
		} else if !asJSON && !first && len(text) > 0 {
			text = append([]byte("\n"), text...)
		}
		if _, err := p.Stdout.Write(text); err != nil {
			return err
		}

		if !wake.Wait(ctx, ticks) {
			return nil
		}
	}
}
