package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) queueReasons() *cobra.Command {
	var which choice
	cmd := &cobra.Command{
		Use:   "reasons QUEUE",
		Short: "Say how many jobs of a queue failed for which reason",
		Long: `reasons groups all failed jobs of a queue by the first line of their reason, the most
frequent first. Reasons that differ in numbers alone are one: the newest is shown, with
its job. A part of a reason chooses its jobs for failed, retry and purge, by --error.`,
		Example: `  pogod queue reasons mail
  pogod queue reasons mail --before 24h --json | jq '.reasons[0]'`,
	}
	p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		body, doc, err := q.reasons(ctx, args[0], which)
		if err != nil {
			return err
		}
		return q.answer(body, doc, func() error {
			if len(doc.Reasons) == 0 {
				_, err := fmt.Fprintln(q.Stdout, q.colours().the(dim, "no failed job"))
				return err
			}
			now := q.now()
			var rows [][]cell
			for _, r := range doc.Reasons {
				reason := dash(cut(clean(r.Reason), 100))
				rows = append(rows, []cell{count(r.Count, red), plain(age(now, &r.OldestAt) + " ago"), plain(age(now, &r.NewestAt) + " ago"), plain(clean(r.NewestID)), plain(reason)})
			}
			table(q.Stdout, q.colours(), []string{">JOBS", ">FIRST", ">LAST", "NEWEST", "REASON"}, rows)
			return nil
		})
	})
	which.flags(cmd)
	return cmd
}

// reasons asks why jobs of a queue failed.
func (q *question) reasons(ctx context.Context, name string, which choice) ([]byte, *admin.FailedReasons, error) {
	query, err := which.query(url.Values{})
	if err != nil {
		return nil, nil, err
	}
	body, err := ask(ctx, q.u, http.MethodGet, admin.QueuePath(name, "failed", "reasons"), query)
	if err != nil {
		return nil, nil, err
	}
	doc := &admin.FailedReasons{}
	if err := json.Unmarshal(body, doc); err != nil || doc.Queue != name {
		return nil, nil, unreadable(q.u, err)
	}
	return body, doc, nil
}
