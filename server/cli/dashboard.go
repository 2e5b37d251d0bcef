package cli

import (
	"context"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// dashboardLink is the JSON of dashboard.
type dashboardLink struct {
	URL       string     `json:"url"`
	Role      string     `json:"role"`       // "": nobody needs to sign in
	ExpiresAt *time.Time `json:"expires_at"` // of the link; null likewise
}

func dashboardCommand(con *console.Console) *cobra.Command {
	var role, base string
	cmd := &cobra.Command{
		Use:   "dashboard",
		Short: "Print a link that signs in to the dashboard",
		Long: `dashboard prints a link to the dashboard of a running node. The link works once, within 5
minutes, and only at that node. It signs a browser in for 12 hours, or until the node
restarts. The node logs the changes made there under your name. In development mode on
loopback nobody needs to sign in, and the link is the plain address.

On the node's machine the command needs no token. The link has the role "operate", or
"read" if --role or your token says so. Behind a proxy or a tunnel, --url gives the
address by which the browser reaches [admin] listen. If that is the address of a view,
the link leads there.

A proxy may serve the dashboard under a prefix, which it strips; the address must end in
"/". Without TLS the proxy must keep Host.`,
		Example: `  pogod dashboard
  pogod dashboard --role read
  pogod dashboard --url https://ops.example.com/pogod/
  pogod dashboard --url localhost:9000   after ssh -L 9000:127.0.0.1:8082`,
	}

	cmd.Flags().StringVar(&role, "role", "", "`role` of the link: read or operate (default: the highest you have)")
	cmd.Flags().StringVar(&base, "url", "", "the dashboard's `URL`, as the browser reaches it")
	console.CompleteFlag(cmd, "role", "read", "operate")

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		page, fragment, err := dashboardURL(base)
		if err != nil {
			return err
		}
		link, err := newLink(ctx, q.Node, strings.ToLower(role))
		if err != nil {
			return err
		}

		// Only the node knows its port and its certificate. But an address that has worked from here is better.
		switch {
		case page != "":
		case q.Node.Socket == "" && (cmd.Flags().Changed("admin") || os.Getenv(remote.AdminEnv) != ""):
			page = pageAt(*q.Node.URL)
		default:
			page = terminal.Line(link.Dashboard)
		}

		doc := linkTo(page, fragment, &link)
		if err := q.Report(doc, "%s\n", doc.URL); err != nil || q.JSON {
			return err
		}

		explainLink(con, &link)
		if base == "" && q.Node.Socket != "" {
			explainReach(con, &link)
		}
		return nil
	})
	cmd.Flags().Lookup("json").Usage = "print a JSON document with url, role and expires_at"
	return cmd
}

// dashboardURL reads --url. fragment is what follows its "#/". Both are "" for "".
func dashboardURL(base string) (page, fragment string, err error) {
	if base == "" {
		return "", "", nil
	}
	u, err := remote.AdminURL(strings.TrimSpace(base))
	if err != nil {
		return "", "", console.Usage("--url must be a URL, as https://ops.example.com/pogod/, not %q", base)
	}

	fragment = strings.TrimPrefix(u.EscapedFragment(), "/")
	if strings.HasPrefix(fragment, "sign-in") { // an earlier link
		fragment = ""
	}
	return pageAt(*u), fragment, nil
}

// linkTo returns the link that leads to a view of a page, after it has signed in if that is needed.
func linkTo(page, fragment string, link *api.Link) dashboardLink {
	switch {
	case link.Open && fragment == "":
		return dashboardLink{URL: page}
	case link.Open:
		return dashboardLink{URL: page + "#/" + fragment}
	}

	signIn := url.Values{"code": {link.Code}}
	remote.SetGiven(signIn, "view", fragment)
	return dashboardLink{page + "#/sign-in?" + signIn.Encode(), link.Role, &link.ExpiresAt}
}

// pageAt returns the URL of the dashboard at an endpoint. The page's relative addresses need the last slash.
func pageAt(u url.URL) string {
	u.User, u.RawQuery, u.ForceQuery, u.Fragment = nil, "", false, ""
	return strings.TrimRight(u.String(), "/") + "/"
}

// newLink asks a node for a link with a role, or with the highest possible one for "".
func newLink(ctx context.Context, node *remote.Target, role string) (api.Link, error) {
	c := remote.To(api.CreateSignInLink).Expecting("code")
	switch role {
	case "":
	case "read", "operate":
		c = c.With("role=" + role)
	default:
		return api.Link{}, console.Usage("--role must be read or operate, not %q", role)
	}

	return remote.Fetch(ctx, node, c)
}

// explainLink says what a link gives. It writes to standard error, so that a pipe gets only the link.
func explainLink(con *console.Console, link *api.Link) {
	if link.Open {
		fmt.Fprintln(con.Stderr, "In development mode everybody on this machine may do everything, without signing in.")
		return
	}
	fmt.Fprintf(con.Stderr, "This link works once, within 5 minutes, and gives the role %s.\n",
		terminal.Line(link.Role))
}

// explainReach says how a browser on another machine reaches the node.
func explainReach(con *console.Console, link *api.Link) {
	at, err := netip.ParseAddrPort(link.Listen)
	switch {
	case err != nil:
	case at.Addr().IsLoopback():
		host, err := os.Hostname()
		if err != nil {
			host = "HOST"
		}
		fmt.Fprintf(con.Stderr, "The node listens on loopback. On another machine, first run: ssh -N -L %s:%[1]s %s\n",
			at, terminal.Line(host))
	case at.Addr().IsUnspecified():
		fmt.Fprintln(con.Stderr,
			"The node listens on all addresses. If the browser needs another name, give it with --url.")
	}
}
