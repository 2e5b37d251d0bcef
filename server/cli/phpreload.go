package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) phpReload() *cobra.Command {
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
remaining nodes keep the code that works. Members that are down are skipped.`,
		Example: `  ln -sfn releases/42 current && pogod php reload
  pogod php reload --config /etc/pogod/pogod.toml
  pogod php reload --all
  pogod php reload --json`,
	}

	var all bool
	cmd.Flags().BoolVar(&all, "all", false, "all nodes of the cluster, one after the other")

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		if all {
			return q.reloadAll(ctx)
		}

		begin := p.now()
		return show(ctx, q, To(api.ReloadPHP).Expecting("reloaded"), func(*api.Reloaded) error {
			return p.printf("reloaded in %s\n", p.now().Sub(begin).Round(10*time.Millisecond))
		})
	})
}

// reloadAll reloads one node of the cluster after the other. It stops at the first node that fails,
// so the remaining nodes keep the old code.
func (q *question) reloadAll(ctx context.Context) error {
	members, err := q.membersToReload(ctx)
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
		name := "node " + clean(m.ID)
		if !m.Up { // it starts with the new code
			all = append(all, result{m.ID, false, "it is down"})
			fmt.Fprintf(q.Stderr, "pogod: %s is down, and was skipped\n", name)
			continue
		}

		c := To(api.ReloadPHP)
		if !m.Self {
			c = c.With(ofNode([]string{m.ID}))
		}
		begin := q.now()
		if _, err := ask(ctx, q.node, c.Request); err != nil {
			all = append(all, result{m.ID, false, err.Error()})
			failed = fmt.Errorf("%s was not reloaded, and the %d after it were not tried: %w",
				name, len(members)-i-1, err)
			break
		}
		all = append(all, result{m.ID, true, ""})
		if !q.asJSON {
			fmt.Fprintf(q.Stdout, "%s at %s reloaded in %s\n",
				name, dash(clean(m.Address)), q.now().Sub(begin).Round(10*time.Millisecond))
		}
	}

	if q.asJSON {
		failed = errors.Join(failed, q.print(map[string]any{"nodes": all}))
	}
	return failed
}

// membersToReload returns the members of the cluster, or the single node.
func (q *question) membersToReload(ctx context.Context) ([]api.Member, error) {
	m, err := fetch(ctx, q.node, To(api.ListMembers))
	if refused, ok := errors.AsType[*refusal](err); ok && refused.status == http.StatusConflict {
		return []api.Member{{ID: "alone", Self: true, Up: true}}, nil
	}
	if err == nil && len(m.Members) == 0 {
		err = unreadable(q.node, errEmpty)
	}
	return m.Members, err
}
