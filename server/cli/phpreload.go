package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func phpReloadCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "reload",
		Short: "Load new code without losing a request or a job",
		Long: `reload starts a new PHP host beside each running one, and returns when the new hosts
have taken over. Running requests and jobs finish in the old hosts. Paths and symlinks
are resolved again. If a new host does not start, the old hosts keep working and the
command fails. "pogod config reload" does the same, and also reads the configuration
again.

In a cluster, reload affects only the node that you ask. With --all it reloads one node
after the other. It stops at the first node whose new hosts do not start, so the
remaining nodes keep the code that works. Members that are down are skipped.

About ten minutes after a reload, pages that still run the old code are ended, even
event streams.`,
		Example: `  ln -sfn releases/42 current && pogod php reload
  pogod php reload --config /etc/pogod/pogod.toml
  pogod php reload --all
  pogod php reload --json`,
	}

	var all bool
	cmd.Flags().BoolVar(&all, "all", false, "all nodes of the cluster, one after the other")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if all {
			return reloadAll(ctx, q)
		}

		begin := con.Now()
		return ask.Show(ctx, q, remote.To(api.ReloadPHP).Expecting("reloaded"), func(*api.Reloaded) error {
			return con.Printf("reloaded in %s\n", con.Now().Sub(begin).Round(10*time.Millisecond))
		})
	})
}

// reloadAll reloads one node of the cluster after the other. It stops at the first node that fails,
// so the remaining nodes keep the old code.
func reloadAll(ctx context.Context, q *ask.Question) error {
	members, err := membersToReload(ctx, q)
	if err != nil {
		return err
	}

	type result struct {
		Node     string `json:"node"`
		Reloaded bool   `json:"reloaded"`
		Error    string `json:"error,omitempty"`
	}
	var all []result
	var failed error

	for i, m := range members {
		name := "node " + terminal.Line(m.ID)
		if !m.Up { // it starts with the new code
			all = append(all, result{m.ID, false, "it is down"})
			fmt.Fprintf(q.Stderr, "pogod: %s is down, and was skipped\n", name)
			continue
		}

		c := remote.To(api.ReloadPHP)
		if !m.Self {
			c = c.With(url.Values{"node": {m.ID}}.Encode())
		}
		begin := q.Now()
		if _, err := remote.FetchJSON(ctx, q.Node, c.Request); err != nil {
			all = append(all, result{m.ID, false, err.Error()})
			failed = fmt.Errorf("%s was not reloaded, and the %d after it were not tried: %w",
				name, len(members)-i-1, err)
			break
		}
		all = append(all, result{m.ID, true, ""})
		if !q.JSON {
			fmt.Fprintf(q.Stdout, "%s at %s reloaded in %s\n",
				name, view.Dash(terminal.Line(m.Address)), q.Now().Sub(begin).Round(10*time.Millisecond))
		}
	}

	if q.JSON {
		failed = errors.Join(failed, q.PrintJSON(map[string]any{"nodes": all}))
	}
	return failed
}

// membersToReload returns the members of the cluster, or the single node.
func membersToReload(ctx context.Context, q *ask.Question) ([]api.Member, error) {
	m, err := remote.Fetch(ctx, q.Node, remote.To(api.ListMembers))
	if remote.StatusOf(err) == http.StatusConflict {
		return []api.Member{{ID: "alone", Self: true, Up: true}}, nil
	}
	if err == nil && len(m.Members) == 0 {
		err = remote.Unreadable(q.Node, remote.ErrEmpty)
	}
	return m.Members, err
}
