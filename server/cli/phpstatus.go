package cli

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) phpStatus() *cobra.Command {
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

	p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		if q.asJSON {
			type parts struct { // as the node sent them
				PHP     json.RawMessage `json:"php"`
				Web     json.RawMessage `json:"web"`
				Workers json.RawMessage `json:"workers"`
			}
			body, err := ask(ctx, q.node, To(api.GetStatus).Request)
			if err != nil {
				return err
			}
			var doc parts
			if err := json.Unmarshal(body, &doc); err != nil {
				return unreadable(q.node, err)
			}
			return p.print(doc)
		}

		v, err := fetch(ctx, q.node, To(api.GetStatus))
		if err != nil {
			return err
		}

		now, paint := p.now(), p.colours()
		hosts(p.Stdout, &v, now, paint)
		fmt.Fprintln(p.Stdout)
		if v.Web.Mode != "" {
			web(p.Stdout, &v.Web, now, paint)
			fmt.Fprintln(p.Stdout)
		}
		workers(p.Stdout, v.Workers, now, paint)
		return nil
	})

	cmd.Flags().Lookup("json").Usage = "print the parts php, web and workers of the node's status"
	return cmd
}
