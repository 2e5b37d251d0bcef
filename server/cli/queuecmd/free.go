package queuecmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
)

func freeCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "free QUEUE JOB",
		Short: "Take a job from a remote worker that has vanished",
		Long: `free ends the attempt of a remote worker before its lease ends, so that another worker
can take the job. It also frees the locks that are tied to the attempt. "pogod queue
workers" lists the remote workers and their jobs.

If the worker still lives, the job may run twice. It is not stopped, unless it runs under
"pogod work", which ends its process when it hears of this. The attempt does not count
against max_attempts. But Laravel counts the try, so it fails a job that has no try left.

On a terminal it asks for confirmation, unless you give --yes. It fails if no remote
worker holds the job, or if the job has passed to another one meanwhile.`,
		Example: `  pogod queue free mail 1763849472123-57
  pogod queue free mail 1763849472123-57 --worker pod-7:1 --yes`,
	}

	only := cmd.Flags().String("worker", "", "only if the worker of this `name` holds the job")
	yes := cmd.Flags().Bool("yes", false, "do not ask for confirmation")

	return ask.Command(con, cmd, takesRunningJob, func(ctx context.Context, q *ask.Question, args []string) error {
		name, id := args[0], args[1]
		if cmd.Flags().Changed("worker") && strings.TrimSpace(*only) == "" {
			return console.Usage("--worker must not be empty")
		}

		worker := workerToFree(jobForMessage(ctx, q, name, id).Worker, *only)
		question := fmt.Sprintf("free job %s? If %s still lives, the job may run twice.",
			terminal.Line(id), terminal.Line(cmp.Or(worker, "its worker")))
		if err := q.ConfirmUnless(ctx, *yes, question, "nothing was freed"); err != nil {
			return err
		}

		c := onQueue(api.FreeJob, name, id).Sending(api.Free{Worker: api.WorkerName(worker)})
		return ask.Show(ctx, q, c, func(doc *api.Freed) error {
			return q.Printf("freed job %s from the remote worker %s\n", terminal.Line(id), terminal.Line(doc.Worker))
		})
	})
}

// workerToFree returns the name that the node must find on the job. One may also type it as "queue show" prints it.
func workerToFree(ofJob, typed string) string {
	if typed != "" && typed != ofJob {
		return typed
	}
	if name, isRemote := queue.RemoteName(ofJob); isRemote {
		return name
	}
	return typed
}
