package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func certificateCommand(con *console.Console) *cobra.Command {
	return console.Group(&cobra.Command{
		Use:   "certificate",
		Short: "Show and replace the certificates of [web] domains",
		Long: `pogod orders and renews a certificate for each of [web] domains. These commands work at
any node of the cluster. They do not concern the files of a tls key, or the certificates
between nodes.`,
		Example: `  pogod certificate ls
  pogod certificate replace shop.example`,
	}, certificateLsCommand(con), certificateReplaceCommand(con))
}

func certificateLsCommand(con *console.Console) *cobra.Command {
	return ask.Command(con, &cobra.Command{
		Use:   "ls",
		Short: "List the certificates, and when they are renewed",
		Long: `ls shows the certificate of each domain, when the next one is ordered, and why an order
or a revocation has failed. It also shows domains that only other nodes have, or that were
removed a short time ago.`,
		Example: `  pogod certificate ls
  pogod certificate ls --json | jq '.domains[] | {domain, expires_at}'`,
	}, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		return ask.Render(ctx, q, listingDomains(), showDomains)
	})
}

func listingDomains() remote.Call[api.Empty, api.DomainList] {
	return remote.To(api.ListCertificates).Expecting("domains")
}

func showDomains(w io.Writer, doc *api.DomainList, now time.Time, p view.Paint) {
	if len(doc.Domains) == 0 {
		fmt.Fprintln(w, "there are no certificates: [web] domains names none")
		return
	}

	var rows [][]view.Cell
	for _, d := range doc.Domains {
		rows = append(rows, []view.Cell{
			view.Plain(d.Domain), view.Plain(view.Dash(d.Serial)), view.Plain(moment(d.ExpiresAt)),
			view.Plain(moment(d.NextOrderAt)),
			domainState(&d, now),
		})
	}
	view.Table(w, p, []string{"DOMAIN", "SERIAL", "EXPIRES", "NEXT ORDER", "STATE"}, rows)

	for _, d := range doc.Domains {
		if d.Failure != "" {
			p.Line(w, view.Red, "%s: %s", terminal.Line(d.Domain), terminal.Line(d.Failure))
		}
	}
}

func moment(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format(time.RFC3339)
}

func domainState(d *api.Domain, now time.Time) view.Cell {
	switch {
	case d.Replacing:
		return view.Styled("being replaced", view.Yellow)
	case d.Revoking > 0:
		return view.Styled(fmt.Sprint(d.Revoking, " to revoke"), view.Yellow)
	case !d.Configured:
		return view.Plain("not on this node")
	case d.Serial == "":
		return view.Styled("missing", view.Red)
	case now.After(d.ExpiresAt):
		return view.Styled("expired", view.Red)
	}
	return view.Styled("valid", view.Green)
}
