package queuecmd

import (
	"context"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func groupsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "groups QUEUE",
		Short: "List the groups of a queue, the largest first",
		Long: `groups lists the groups of a queue, with their ready and reserved jobs, and the limit or
hold of its own that each waits for. A delayed job counts once it is due. If the queue
has many groups, the list may be ten seconds old.`,
		Example: `  pogod queue groups mail
  pogod queue groups mail --limit 10
  pogod queue peek mail --group acme`,
	}

	limit := cmd.Flags().Int("limit", 100, "the most `groups` to list, 1 to 1000")
	return ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		c := onQueue(api.ListGroups, args[0]).With("limit=" + strconv.Itoa(*limit))
		return ask.Render(ctx, q, c.Within(remote.ShortTimeout), listedGroups)
	})
}

// listedGroups prints groups for people.
func listedGroups(w io.Writer, doc *api.GroupList, now time.Time, p view.Paint) {
	if len(doc.Groups) == 0 {
		p.Line(w, view.Dim, "no group")
		return
	}

	type group = queuejson.GroupStatus
	list := view.Columns[group]{Of: doc.Groups}
	list.Add("GROUP", func(g *group) view.Cell { return view.Plain(g.Group) })
	list.Add(">READY", func(g *group) view.Cell { return view.Count(g.Pending, "") })
	list.Add(">RESERVED", func(g *group) view.Cell { return view.Count(g.Reserved, view.Green) })
	list.AddText("WAITS FOR", view.NameWidth, func(g *group) string { return string(g.WaitsFor) })
	list.AddText("HELD FOR", view.NameWidth, func(g *group) string {
		if g.HeldUntil == nil {
			return ""
		}
		return view.Age(*g.HeldUntil, &now)
	})

	list.Print(w, p)
	if uint64(len(doc.Groups)) < doc.Total {
		p.Line(w, view.Dim, "the largest %d of %d groups", len(doc.Groups), doc.Total)
	}
}
