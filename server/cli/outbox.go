package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func outboxCommand(con *console.Console) *cobra.Command {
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

	return console.Group(cmd, outboxLsCommand(con), outboxRemoveCommand(con))
}

func outboxLsCommand(con *console.Console) *cobra.Command {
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

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		return ask.Render(ctx, q, remote.To(api.ListOutboxes).Expecting("outboxes"), printOutboxes)
	})
}

// printOutboxes prints the list for people. Names are whole, for remove takes them.
func printOutboxes(w io.Writer, l *api.OutboxList, _ time.Time, p view.Paint) {
	type outbox = api.Outbox
	list := view.Columns[outbox]{Of: l.Outboxes, None: "no outbox"}
	list.Add("OUTBOX", func(o *outbox) view.Cell { return view.Plain(o.Name) })
	list.Add(">WAITING", func(o *outbox) view.Cell { return rowCount(o, o.Waiting, "") })
	list.Add(">REFUSED", func(o *outbox) view.Cell { return rowCount(o, o.Refused, view.Red) })
	list.Add(">OLDEST", func(o *outbox) view.Cell { return view.Plain(ageInSeconds(o.OldestAge)) })
	list.Add(">RECEIPTS", func(o *outbox) view.Cell { return view.Count(o.Receipts, "") })
	list.Add("SWEPT", sweptCell)
	list.Add("BY", func(o *outbox) view.Cell { return view.Excerpt(o.Sweeper, view.NameWidth) })
	list.Print(w, p)

	for i := range l.Outboxes {
		explainOutbox(w, &l.Outboxes[i], p)
	}
}

// rowCount is a dash for an outbox that no sweeper has counted.
func rowCount(o *api.Outbox, rows uint64, s view.Style) view.Cell {
	if o.SweptAgo == nil {
		return view.Plain("-")
	}
	return view.Count(rows, s)
}

func sweptCell(o *api.Outbox) view.Cell {
	switch {
	case o.SweptAgo == nil:
		return view.Styled("never", view.Yellow)
	case o.Stale:
		return view.Styled("not for "+ageInSeconds(o.SweptAgo), view.Yellow)
	}
	return view.Plain(ageInSeconds(o.SweptAgo) + " ago")
}

func ageInSeconds(seconds *float64) string {
	if seconds == nil {
		return "-"
	}
	return view.Span(time.Duration(*seconds * float64(time.Second)))
}

// explainOutbox prints a paragraph if the outbox has trouble or a refused row.
func explainOutbox(w io.Writer, o *api.Outbox, p view.Paint) {
	if o.Problem == "" && o.Refusal == "" {
		return
	}

	fmt.Fprintf(w, "\n%s\n", p.In(view.Bold, terminal.Line(o.Name)))
	if o.Refusal != "" {
		fmt.Fprintf(w, "  refused: %s\n", terminal.Line(o.Refusal))
	}
	if o.Problem != "" {
		p.Line(w, view.Yellow, "  %s: %s", terminal.Line(o.Problem), terminal.Line(o.Advice))
	}
}

func outboxRemoveCommand(con *console.Console) *cobra.Command {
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

	return ask.Command(con, cmd, []ask.Arg{outboxArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		name := args[0]
		what := fmt.Sprintf("remove outbox %s, and its receipts?", terminal.Line(name))
		if err := q.ConfirmUnless(ctx, yes, what, "nothing was removed"); err != nil {
			return err
		}

		c := remote.To(api.RemoveOutbox).Expecting("name").Sending(api.OutboxRemoval{Name: name})
		return ask.Show(ctx, q, c, func(doc *api.RemovedOutbox) error {
			return q.Printf("%s is removed (receipts: %d)\n", terminal.Line(doc.Name), doc.Receipts)
		})
	})
}

var outboxArg = ask.Arg{Name: "the name of an outbox", Offers: []ask.Lister{outboxNames}}

func outboxNames(ctx context.Context, t *remote.Target, _ []string) []string {
	doc, _ := remote.Fetch(ctx, t, remote.To(api.ListOutboxes))
	return lists.Map(doc.Outboxes, func(o api.Outbox) string { return o.Name })
}
