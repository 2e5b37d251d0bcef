package cli

import (
	"context"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/queue/queuejson"
	"pogod/server/api"
)

func (p *program) queueGroups() *cobra.Command {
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
	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		return render(ctx, q, onQueue(api.ListGroups, args[0]).With("limit="+strconv.Itoa(*limit)), listedGroups)
	})
}

// listedGroups prints groups for people.
func listedGroups(w io.Writer, doc *api.GroupList, now time.Time, p paint) {
	if len(doc.Groups) == 0 {
		p.line(w, dim, "no group")
		return
	}

	type group = queuejson.GroupStatus
	list := columns[group]{of: doc.Groups}
	list.add("GROUP", func(g *group) cell { return plain(g.Group) })
	list.add(">READY", func(g *group) cell { return count(g.Pending, "") })
	list.add(">RESERVED", func(g *group) cell { return count(g.Reserved, green) })
	list.addText("WAITS FOR", nameWidth, func(g *group) string { return string(g.WaitsFor) })
	list.addText("HELD FOR", nameWidth, func(g *group) string {
		if g.HeldUntil == nil {
			return ""
		}
		return age(*g.HeldUntil, &now)
	})

	table(w, p, list.header, list.rows)
	if uint64(len(doc.Groups)) < doc.Total {
		p.line(w, dim, "the largest %d of %d groups", len(doc.Groups), doc.Total)
	}
}
