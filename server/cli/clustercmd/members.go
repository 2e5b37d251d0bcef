package clustercmd

import (
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func membersCommand(con *console.Console) *cobra.Command {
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

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		return ask.Show(ctx, q, remote.To(api.ListMembers), func(m *api.Members) error {
			PrintMembers(con.Stdout, m.Members, con.Now(), con.Colours())
			return nil
		})
	})
}

// PrintMembers prints the members of a cluster for people.
func PrintMembers(w io.Writer, list []api.Member, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, m := range list {
		role := view.Plain("voter")
		switch {
		case m.Leader:
			role = view.Styled("leader", view.Bold)
		case m.Worker:
			role = view.Plain("worker")
		case !m.Voter:
			role = view.Styled("non-voter", view.Yellow)
		}

		up := view.Styled("no", view.Red)
		if m.Up {
			up = view.Styled("yes", view.Green)
		}

		heard := view.Age(now, m.LastHeardAt)
		switch {
		case m.Self:
			heard = "this node"
		case heard != "-":
			heard += " ago"
		}

		rows = append(rows, []view.Cell{
			view.Plain(m.ID), view.Plain(view.Dash(m.Name)), view.Plain(view.Dash(m.Address)), role, up,
			view.Count(m.Lag, view.Yellow), view.Plain(heard),
		})
	}
	view.Table(w, p, []string{"MEMBER", "NAME", "ADDRESS", "ROLE", "UP", ">LAG", "LAST HEARD"}, rows)
}
