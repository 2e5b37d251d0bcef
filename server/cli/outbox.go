package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/watch/outboxes"
)

func (p *program) outbox() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "outbox",
		Short: "List and remove the outboxes of applications",
		Long: `An outbox is a table in an application's database, whose rows are jobs that wait to be
pushed. pogod does not read that table: it knows what the outbox's sweeper reports.

These commands ask the admin endpoint of a running node. In a cluster you can ask any
node.`,
		Example: `  pogod outbox ls
  pogod outbox remove default/shop`,
	}

	return group(cmd, p.outboxLs(), p.outboxRemove())
}

func (p *program) outboxLs() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the outboxes, and what waits in them",
		Long: `ls lists the outboxes, those with trouble first. WAITING and REFUSED count the rows at
the last sweep, and OLDEST is the age of the oldest one. After 15 seconds without a
sweep, SWEPT says "not for": the table may have other rows by then.

Below the list it says why rows are refused, and what is wrong. Rows pile up once the
oldest has waited for longer than [notices] outbox_wait.`,
		Example: `  pogod outbox ls
  pogod outbox ls --json | jq -r '.outboxes[] | select(.trouble != "") | .name'`,
	}

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		return render(ctx, q, To(api.ListOutboxes).Expecting("outboxes"), printOutboxes)
	})
}

// printOutboxes prints the list for people. Names are whole, for remove takes them.
func printOutboxes(w io.Writer, l *outboxes.List, _ time.Time, p paint) {
	if len(l.Outboxes) == 0 {
		p.line(w, dim, "no outbox")
		return
	}

	type outbox = outboxes.Outbox
	list := columns[outbox]{of: l.Outboxes}
	list.add("OUTBOX", func(o *outbox) cell { return plain(o.Name) })
	list.add(">WAITING", func(o *outbox) cell { return rowCount(o, o.Waiting, "") })
	list.add(">REFUSED", func(o *outbox) cell { return rowCount(o, o.Refused, red) })
	list.add(">OLDEST", func(o *outbox) cell { return plain(ageInSeconds(o.OldestAge)) })
	list.add(">RECEIPTS", func(o *outbox) cell { return count(o.Receipts, "") })
	list.add("SWEPT", sweptCell)
	list.add("BY", func(o *outbox) cell { return excerpt(o.Sweeper, nameWidth) })
	table(w, p, list.header, list.rows)

	for i := range l.Outboxes {
		explainOutbox(w, &l.Outboxes[i], p)
	}
}

// rowCount is a dash for an outbox that no sweeper has counted.
func rowCount(o *outboxes.Outbox, rows uint64, s style) cell {
	if o.SweptAgo == nil {
		return plain("-")
	}
	return count(rows, s)
}

func sweptCell(o *outboxes.Outbox) cell {
	switch {
	case o.SweptAgo == nil:
		return cell{"never", yellow}
	case o.Stale:
		return cell{"not for " + ageInSeconds(o.SweptAgo), yellow}
	}
	return plain(ageInSeconds(o.SweptAgo) + " ago")
}

func ageInSeconds(seconds *float64) string {
	if seconds == nil {
		return "-"
	}
	start := time.Unix(0, 0)
	return age(start.Add(time.Duration(*seconds*float64(time.Second))), &start)
}

// explainOutbox prints a paragraph if the outbox has trouble or a refused row.
func explainOutbox(w io.Writer, o *outboxes.Outbox, p paint) {
	if o.Problem == "" && o.Refusal == "" {
		return
	}

	fmt.Fprintf(w, "\n%s\n", p.the(bold, clean(o.Name)))
	if o.Refusal != "" {
		fmt.Fprintf(w, "  refused: %s\n", clean(o.Refusal))
	}
	if o.Problem != "" {
		p.line(w, yellow, "  %s: %s", clean(o.Problem), clean(o.Advice))
	}
}

func (p *program) outboxRemove() *cobra.Command {
	var yes bool
	cmd := &cobra.Command{
		Use:   "remove NAME",
		Short: "Forget an outbox that nobody uses any more",
		Long: `remove makes the cluster forget an outbox, with its last report and its receipts. It
fails if the outbox has had a sweep or a push in the last 15 seconds. On a terminal it
asks for confirmation, unless you give --yes.

The table and its rows stay. If the outbox is used again, it comes back, and a row that
was pushed but not yet deleted is pushed a second time.`,
		Example: `  pogod outbox remove default/shop`,
	}

	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")

	return p.asking(cmd, []string{outboxArg}, func(ctx context.Context, q *question, args []string) error {
		name := args[0]
		if !yes && q.screen(q.Stderr) {
			what := fmt.Sprintf("remove outbox %s, and its receipts?", clean(name))
			if err := q.confirm(ctx, what, "nothing was removed"); err != nil {
				return err
			}
		}

		c := To(api.RemoveOutbox).Expecting("name").Sending(api.OutboxRemoval{Name: name})
		return show(ctx, q, c, func(doc *api.RemovedOutbox) error {
			return q.printf("%s is removed (receipts: %d)\n", clean(doc.Name), doc.Receipts)
		})
	})
}

func outboxNames(ctx context.Context, t *target, _ []string) (names []string) {
	doc, _ := fetch(ctx, t, To(api.ListOutboxes))
	for i := range doc.Outboxes {
		names = append(names, doc.Outboxes[i].Name)
	}
	return names
}
