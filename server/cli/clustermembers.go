package cli

import (
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) clusterMembers() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "members",
		Short: "List the members of the cluster, as a node sees them",
		Long: `members lists the nodes of the cluster, as one running node sees them. It shows which
node leads, which nodes vote, which are reachable, how many log entries each is behind,
and when each was last heard from. A new node votes once it has caught up. A worker node
never votes.`,
		Example: `  pogod cluster members
  pogod cluster members --admin http://127.0.0.1:9082
  pogod cluster members --json | jq '.members[] | select(.up | not) | .id'`,
	}

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		return show(ctx, q, To(api.ListMembers), func(m *api.Members) error {
			members(p.Stdout, m.Members, p.now(), p.colours())
			return nil
		})
	})
}

func members(w io.Writer, list []api.Member, now time.Time, p paint) {
	var rows [][]cell
	for _, m := range list {
		role := plain("voter")
		switch {
		case m.Leader:
			role = cell{"leader", bold}
		case m.Worker:
			role = plain("worker")
		case !m.Voter:
			role = cell{"non-voter", yellow}
		}

		up := cell{"no", red}
		if m.Up {
			up = cell{"yes", green}
		}

		heard := age(now, m.LastHeardAt)
		switch {
		case m.Self:
			heard = "this node"
		case heard != "-":
			heard += " ago"
		}

		rows = append(rows, []cell{
			plain(m.ID), plain(dash(m.Name)), plain(dash(m.Address)), role, up, count(m.Lag, yellow), plain(heard),
		})
	}
	table(w, p, []string{"MEMBER", "NAME", "ADDRESS", "ROLE", "UP", ">LAG", "LAST HEARD"}, rows)
}

// nodeNames returns a function that puts a node's name before its id. That function returns only
// the id if the node is not a cluster member, or if the members cannot be fetched.
func (q *question) nodeNames(ctx context.Context) func(id string) string {
	doc, _ := fetch(ctx, q.node, To(api.ListMembers))

	return func(id string) string {
		for _, m := range doc.Members {
			if m.ID == id && m.Name != "" {
				return clean(m.Name) + " " + id
			}
		}
		return id
	}
}
