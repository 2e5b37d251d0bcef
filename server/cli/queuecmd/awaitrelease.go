package queuecmd

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func awaitReleaseCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "await-release RELEASE",
		Short: "Wait until all remote workers run one release",
		Long: `await-release waits until a remote worker runs RELEASE, and none runs another. RELEASE is
the workers' POGOD_RELEASE, or else their application's directory, or a link to it. It
restarts nothing. After --timeout it fails, and names the workers that are left. It fails
earlier if the new processes of a "pogod work" keep crashing, or if it refuses its file. An
old worker counts until its last job has ended, so let --timeout exceed your longest job.

It also waits for what it cannot know: a worker that tells no release, a process that is
starting, and 30 seconds after a node's start or an outage. Without "pogod work", a worker
counts until 30 seconds after its last poll or job. So a longer pause hides it, as does a
POGOD_URL whose only node is down. A silent supervisor counts for two minutes.

Unlike other commands, it follows POGOD_URL, with the application's token. It reads them
from the environment, or from the .env of RELEASE or of this directory, unless a flag or
POGOD_ADMIN says how to reach a node. If applications share a cluster, give --queues.`,
		Example: `  php artisan queue:restart && pogod queue await-release /srv/shop/current
  pogod queue await-release v1.42.0 --queues mail,default --timeout 30m`,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	cmd.Args = ask.Takes(cmd.Use, ask.Arg{Name: "a release"})

	w := releaseWait{Question: &ask.Question{Console: con}}
	var from remote.Endpoint
	from.AddFlags(cmd)
	cmd.Flags().DurationVar(&w.timeout, "timeout", 10*time.Minute, "the longest `time` to wait; 0: no limit")
	cmd.Flags().StringSliceVar(&w.queues, "queues", nil, "only the workers of these `queues` (default: all)")
	cmd.Flags().BoolVar(&w.JSON, "json", false, "print the node's last answer at the end")

	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if w.timeout < 0 {
			return console.Usage("--timeout must not be negative")
		}

		applications := []string{"."}
		if w.release = args[0]; isDirectory(w.release) {
			if w.release, err = realPath(w.release); err != nil {
				return err
			}
			applications = []string{w.release, "."}
		}
		if w.nodes, err = from.TargetsOfApplication(cmd, applications...); err != nil {
			return err
		}

		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()
		return w.wait(ctx)
	}
	return cmd
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func realPath(path string) (string, error) {
	whole, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(whole)
}

// rereadWithin is how long a refusal may be that of the former release's file.
const rereadWithin = 5 * time.Second

// releaseWait is one run of await-release.
type releaseWait struct {
	*ask.Question
	release string
	queues  []string
	timeout time.Duration
	nodes   []*remote.Target // the one that has last answered comes first

	excused map[[2]string]uint64 // by supervisor and command: the crashes that may be those of the former release
}

// wait needs two good answers in a row, because the news of a process that has just started may be on its way.
func (w *releaseWait) wait(ctx context.Context) error {
	ticks, stop := w.Tick()
	defer stop()
	begin, line, release := w.Now(), w.NewLine(), terminal.Line(w.release)
	defer line.End()

	w.excused = map[[2]string]uint64{}
	for wasDone, wasAnswered := false, false; ; wake.Wait(ctx, ticks) { // the next round sees an interrupt
		doc, err := w.fetch(ctx)
		isDone := err == nil && doc.Pending == 0
		switch {
		case ctx.Err() != nil:
			return errors.New("interrupted: workers may still run another release")
		case remote.IsFinal(err), err != nil && remote.StatusOf(err) == 0 && !wasAnswered:
			return err
		case err != nil:
			doc = api.Rollout{Pending: 1, Reasons: []string{err.Error()}}
		case isDone && wasDone:
			line.End()
			return w.Report(doc, "all remote workers run %s\n", release)
		}
		wasDone, wasAnswered = isDone, true

		if failing := w.newlyFailing(doc.Failing); failing != nil {
			return fmt.Errorf("release %s does not work: %s; its supervisor has the output", release,
				terminal.Line(failing.String()))
		}
		if doc.Refused != "" && w.Now().Sub(begin) >= rereadWithin {
			return fmt.Errorf("release %s does not work: %s", release, terminal.Line(doc.Refused))
		}
		if isDone {
			continue
		}
		if w.timeout > 0 && w.Now().Sub(begin) >= w.timeout {
			return fmt.Errorf("not all remote workers are known to run %s after %s:\n  %s", release, w.timeout,
				strings.Join(reasonsOf(&doc, len(doc.Reasons)), "\n  "))
		}
		line.Write("waiting for %s: %s", release, strings.Join(reasonsOf(&doc, 1), ", "))
	}
}

// fetch asks the nodes in turn, until one answers.
func (w *releaseWait) fetch(ctx context.Context) (doc api.Rollout, err error) {
	query := url.Values{"release": {w.release}}
	if len(w.queues) > 0 {
		query.Set("queues", strings.Join(w.queues, ","))
	}

	for range w.nodes {
		doc, err = remote.Fetch(ctx, w.nodes[0], remote.To(api.GetRollout).With(query.Encode()).Expecting("pending"))
		if err == nil {
			break
		}
		w.nodes = append(w.nodes[1:], w.nodes[0])
	}
	return doc, err
}

// newlyFailing returns a command of which a process has started and crashed during the wait, or nil. Earlier crashes
// may be what the release mends.
func (w *releaseWait) newlyFailing(failing []api.FailingCommand) *api.FailingCommand {
	for _, c := range failing {
		key := [2]string{c.Supervisor, c.Name}
		if excused, isKnown := w.excused[key]; !isKnown {
			w.excused[key] = c.Crashes + uint64(c.Running)
		} else if c.Crashes > excused {
			return &c
		}
	}
	return nil
}

// reasonsOf returns the first reasons, and counts the others.
func reasonsOf(doc *api.Rollout, most int) []string {
	shown := lists.Map(doc.Reasons[:min(most, len(doc.Reasons))], terminal.Line)
	if more := doc.Pending - len(shown); more > 0 {
		shown = append(shown, fmt.Sprintf("and %d more", more))
	}
	return shown
}
