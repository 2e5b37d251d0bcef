package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) phpReload() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "reload",
		Short: "Put new code into service without losing a request or a job",
		Long: `reload has the node start a new PHP host beside each that runs, and returns when
the new ones have taken over. Requests and jobs that run end in the old ones.
Paths are resolved anew, symlinks too. If a new host does not start, the old one
goes on and the command fails. "pogod config reload" does the same, and reads the
configuration again.

In a cluster it concerns the node that is asked, alone. With --all it does one node
after the other, and stops at the first whose new hosts do not start: the others go on
with the code that works. Members that are down are left out.`,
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
		return show(ctx, q, posting(admin.ReloadPath).expecting("reloaded", anyValue), func(*admin.Reloaded) error {
			return p.printf("reloaded in %s\n", p.now().Sub(begin).Round(10*time.Millisecond))
		})
	})
}

// reloadAll reloads one node of the cluster after the other, and stops at the first that
// does not take the new code: the others go on with the old one.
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
			fmt.Fprintf(q.Stderr, "pogod: %s is down, and left out\n", name)
			continue
		}

		c := posting(admin.ReloadPath)
		if !m.Self {
			c = c.with(ofNode([]string{m.ID}))
		}
		begin := q.now()
		if _, err := ask(ctx, q.node, c); err != nil {
			all = append(all, result{m.ID, false, err.Error()})
			failed = fmt.Errorf("%s was not reloaded, and the %d behind it were not asked: %w",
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

// membersToReload are those of the cluster, or the node alone.
func (q *question) membersToReload(ctx context.Context) ([]admin.Member, error) {
	m, err := fetch[admin.Members](ctx, q.node, reading(admin.MembersPath))
	if refused, ok := errors.AsType[*refusal](err); ok && refused.status == http.StatusConflict {
		return []admin.Member{{ID: "alone", Self: true, Up: true}}, nil
	}
	if err == nil && len(m.Members) == 0 {
		err = unreadable(q.node, errEmpty)
	}
	return m.Members, err
}
