package cli

import (
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/admin"
)

func (p *program) queueReasons() *cobra.Command {
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "reasons QUEUE",
		Short: "Count the failed jobs of a queue by reason",
		Long: `reasons groups the failed jobs of a queue by the first line of their reason, the most
frequent first. Reasons that differ only in numbers form one group. Each group shows its
newest reason and job. To select a group's jobs in failed, retry or purge, pass a part
of the reason to --error.`,
		Example: `  pogod queue reasons mail
  pogod queue reasons mail --before 24h --json | jq '.reasons[0]'`,
	}

	return p.choosing(cmd, &which, func(ctx context.Context, q *question, args []string) error {
		query := which.query().Encode()
		return render(ctx, q, onQueue(reading, args[0], "failed", "reasons").with(query), reasons)
	})
}

func reasons(w io.Writer, doc *admin.FailedReasons, now time.Time, p paint) {
	if len(doc.Reasons) == 0 {
		p.line(w, dim, "no failed job")
		return
	}

	var rows [][]cell
	for _, r := range doc.Reasons {
		oldest, newest := plain(age(now, &r.OldestAt)+" ago"), plain(age(now, &r.NewestAt)+" ago")
		rows = append(rows, []cell{count(r.Count, red), oldest, newest, plain(r.NewestID), excerpt(r.Reason, 100)})
	}
	table(w, p, []string{">JOBS", ">FIRST", ">LAST", "NEWEST", "REASON"}, rows)
}
