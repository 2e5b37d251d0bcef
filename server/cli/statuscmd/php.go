package statuscmd

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// PHPCommand returns "pogod php status".
func PHPCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show the PHP hosts, pages and workers of a running node",
		Long: `status shows the PHP hosts (processes), grouped by what they run. For pages in worker
mode it counts the restarts and crashes of the script. For each worker it shows how many
processes wait for a job, how many run one, and why its script last failed. Old hosts
that are finishing their work are shown beside the new ones.`,
		Example: `  pogod php status
  pogod php status --json | jq '.workers[] | {name, last_error}'`,
	}

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if q.JSON {
			type parts struct { // as the node sent them
				PHP     json.RawMessage `json:"php"`
				Web     json.RawMessage `json:"web"`
				Workers json.RawMessage `json:"workers"`
			}
			body, err := remote.FetchJSON(ctx, q.Node, remote.To(api.GetStatus).Request)
			if err != nil {
				return err
			}
			var doc parts
			if err := json.Unmarshal(body, &doc); err != nil {
				return remote.Unreadable(q.Node, err)
			}
			return con.PrintJSON(doc)
		}

		v, err := remote.Fetch(ctx, q.Node, remote.To(api.GetStatus))
		if err != nil {
			return err
		}

		now, paint := con.Now(), con.Colours()
		hosts(con.Stdout, &v, now, paint)
		fmt.Fprintln(con.Stdout)
		if v.Web.Mode != "" {
			web(con.Stdout, &v.Web, now, paint)
			fmt.Fprintln(con.Stdout)
		}
		own, others := splitWorkers(v.Workers)
		workers(con.Stdout, "WORKER", own, now, paint)
		otherProcesses(con.Stdout, others, now, paint)
		return nil
	})

	cmd.Flags().Lookup("json").Usage = "print the parts php, web and workers of the node's status"
	return cmd
}
