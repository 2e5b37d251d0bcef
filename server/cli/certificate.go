package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) certificate() *cobra.Command {
	return group(&cobra.Command{
		Use:   "certificate",
		Short: "Show and replace the certificates of [web] domains",
		Long: `pogod orders and renews a certificate for each of [web] domains. These commands work at
any node of the cluster. They do not concern the files of a tls key, or the certificates
between nodes.`,
		Example: `  pogod certificate ls
  pogod certificate replace shop.example`,
	}, p.certificateLs(), p.certificateReplace())
}

func (p *program) certificateLs() *cobra.Command {
	return p.asking(&cobra.Command{
		Use:   "ls",
		Short: "List the certificates, and when they are renewed",
		Long: `ls shows the certificate of each domain, when the next one is ordered, and why an order
or a revocation has failed. It also shows domains that only other nodes have, or that were
removed a short time ago.`,
		Example: `  pogod certificate ls
  pogod certificate ls --json | jq '.domains[] | {domain, expires_at}'`,
	}, nil, func(ctx context.Context, q *question, _ []string) error {
		return render(ctx, q, listingDomains(), showDomains)
	})
}

func listingDomains() Call[api.Empty, api.DomainList] {
	return To(api.ListCertificates).Expecting("domains")
}

func showDomains(w io.Writer, doc *api.DomainList, now time.Time, p paint) {
	if len(doc.Domains) == 0 {
		fmt.Fprintln(w, "there are no certificates: [web] domains names none")
		return
	}

	var rows [][]cell
	for _, d := range doc.Domains {
		rows = append(rows, []cell{
			plain(d.Domain), plain(dash(d.Serial)), plain(moment(d.ExpiresAt)), plain(moment(d.NextOrderAt)),
			domainState(&d, now),
		})
	}
	table(w, p, []string{"DOMAIN", "SERIAL", "EXPIRES", "NEXT ORDER", "STATE"}, rows)

	for _, d := range doc.Domains {
		if d.Failure != "" {
			p.line(w, red, "%s: %s", clean(d.Domain), clean(d.Failure))
		}
	}
}

func moment(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format(time.RFC3339)
}

func domainState(d *api.Domain, now time.Time) cell {
	switch {
	case d.Replacing:
		return cell{"being replaced", yellow}
	case d.Revoking > 0:
		return cell{fmt.Sprint(d.Revoking, " to revoke"), yellow}
	case !d.Configured:
		return plain("not on this node")
	case d.Serial == "":
		return cell{"missing", red}
	case now.After(d.ExpiresAt):
		return cell{"expired", red}
	}
	return cell{"valid", green}
}
