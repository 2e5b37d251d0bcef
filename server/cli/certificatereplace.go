package cli

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/config"
)

const (
	// replaceTries is how often a request is sent whose fate is not known.
	replaceTries = 20
	replacePause = 500 * time.Millisecond // between two tries, and between two looks
)

// replacing is one run of "pogod certificate replace".
type replacing struct {
	*ask.Question
	all, revoke bool
	wait        time.Duration
}

func certificateReplaceCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "replace [DOMAIN...]",
		Short: "Order certificates with new keys, as after a leak",
		Long: `replace has the cluster order a certificate with a new key for each domain. The old one
is served until the new one is there, so no request fails.

Use --revoke if others may have the keys. Once the new certificate is in use, the cluster
revokes the old one, earlier ones that are still valid, and any that an unfinished order
has brought. The account at the authority gets a new key too.

The command waits until the cluster has stored the result. Each node begins to serve the
new certificate about a second after it is stored, which may be after the command ends.

It exits with 1 if an order or a revocation fails, or the time of --wait is over. The
request is stored, so the cluster goes on all the same: "pogod certificate ls" shows how
far it is. Authorities issue only a few certificates a week for one name, so do not
repeat the command without need.

Revoking begins five seconds after the new certificate is there, and covers up to nine
earlier ones. A node that is cut off from the others keeps serving the old one.
Certificates of a former acme_directory are not revoked, so replace them if you go back
to it.`,
		Example: `  pogod certificate replace shop.example
  pogod certificate replace --all --revoke`,
	}

	var r replacing
	cmd.Flags().BoolVar(&r.all, "all", false, "replace those of all domains of the node, or else of the cluster")
	cmd.Flags().BoolVar(&r.revoke, "revoke", false, "the keys have leaked: revoke their certificates afterwards")
	cmd.Flags().DurationVar(&r.wait, "wait", 10*time.Minute, "the longest `time` to wait; 0s only stores the request")

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, args []string) error {
		r.Question = q
		return r.run(ctx, args)
	})
	cmd.Args = func(_ *cobra.Command, args []string) error {
		switch {
		case r.all == (len(args) > 0):
			return console.Usage(`%s takes either domains or --all: "pogod certificate ls" lists them`,
				cmd.CommandPath())
		case r.wait < 0:
			return console.Usage("--wait must not be below 0")
		}
		return nil
	}
	return cmd
}

func (r *replacing) run(ctx context.Context, args []string) error {
	names, err := r.choose(ctx, args)
	if err != nil {
		return err
	}

	var doc api.DomainList
	for i, name := range names {
		d, err := r.request(ctx, name)
		if err != nil && i > 0 {
			return fmt.Errorf("%w. Requests are stored for %s", err, strings.Join(names[:i], ", "))
		}
		if err != nil {
			return err
		}
		doc.Domains = append(doc.Domains, d)
	}

	r.await(ctx, doc.Domains)
	return r.conclude(doc)
}

// choose returns the domains to replace. It checks all before any is changed.
func (r *replacing) choose(ctx context.Context, args []string) (names []string, err error) {
	doc, err := remote.Fetch(ctx, r.Node, listingDomains())
	if err != nil {
		return nil, err
	}
	if r.all {
		return r.chooseAll(doc.Domains)
	}

	for _, arg := range args {
		name, err := config.DomainName(arg)
		if err != nil {
			return nil, console.Usage(
				`%q is not a name such as "shop.example": "pogod certificate ls" lists the domains`, arg)
		}
		if domainIn(doc.Domains, name) == nil {
			return nil, fmt.Errorf(
				`there is no domain %s, so nothing was changed: "pogod certificate ls" lists them`, name)
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names, nil
}

// chooseAll leaves out what the node does not have, unless it has no domains: perhaps no node would replace that.
func (r *replacing) chooseAll(all []api.Domain) ([]string, error) {
	var own, others []string
	for _, d := range all {
		if d.Configured {
			own = append(own, d.Domain)
		} else {
			others = append(others, d.Domain)
		}
	}

	switch {
	case len(all) == 0:
		return nil, errors.New("there is nothing to replace: [web] domains names none")
	case len(own) == 0:
		return others, nil
	case len(others) > 0:
		r.Warn(terminal.Line("this node does not have " + strings.Join(others,
			", ") + ": name them to replace them too"))
	}
	return own, nil
}

func domainIn(all []api.Domain, name string) *api.Domain {
	if i := slices.IndexFunc(all, func(d api.Domain) bool { return d.Domain == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

// request stores one request. Its id makes a repeat harmless, so it outlasts an election and a lost answer.
func (r *replacing) request(ctx context.Context, name string) (d api.Domain, err error) {
	c := remote.To(api.ReplaceCertificate).Within(2*remote.ShortTimeout).About("domain", name)
	c = c.Sending(api.Replacement{Domain: name, Revoke: r.revoke, ID: rand.Text()})

	ctx, cancel := context.WithTimeout(ctx, remote.LongTimeout)
	defer cancel()
	var first error
	for range replaceTries {
		d, err = remote.Fetch(ctx, r.Node, c)
		if err == nil || remote.IsFinal(err) {
			return d, err
		}
		first = cmp.Or(first, err) // a later one would hide that the request may have arrived
		if !wake.Wait(ctx, time.After(replacePause)) {
			break
		}
	}
	return d, first
}

func isReplaced(d api.Domain) bool { return !d.Replacing && d.Revoking == 0 }

// isUnderWay is false once waiting is of no use.
func isUnderWay(d api.Domain) bool { return !isReplaced(d) && d.Failure == "" && !d.Held }

// await keeps the domains up to date while any is under way. A node that does not answer may be restarting.
func (r *replacing) await(ctx context.Context, domains []api.Domain) {
	ctx, cancel := context.WithTimeout(ctx, r.wait)
	defer cancel()
	progress := r.NewLine()
	defer progress.End()

	for slices.ContainsFunc(domains, isUnderWay) && wake.Wait(ctx, time.After(replacePause)) {
		progress.Write("waiting for the authority")
		now, _ := remote.Fetch(ctx, r.Node, listingDomains())
		for i, last := range domains {
			if d := domainIn(now.Domains, last.Domain); d != nil && !predates(*d, last) {
				domains[i] = *d
			}
		}
	}
}

// predates reports whether d is from a node that does not know the request yet, as one behind a balancer may be.
func predates(d, last api.Domain) bool {
	return last.Replacing && !d.Replacing && d.Serial == last.Serial
}

// conclude says what is done, and fails for what is not.
func (r *replacing) conclude(doc api.DomainList) error {
	var done strings.Builder
	var open []string
	for _, d := range doc.Domains {
		switch {
		case r.wait == 0:
			fmt.Fprintf(&done, "%s will get a new key\n", terminal.Line(d.Domain))
		case !isReplaced(d):
			open = append(open, whyOpen(d))
		case r.revoke:
			fmt.Fprintf(&done, "%s, and the old ones are revoked\n", newCertificate(d))
		default:
			fmt.Fprintln(&done, newCertificate(d))
		}
	}

	if err := r.Report(doc, "%s", done.String()); err != nil || len(open) == 0 {
		return err
	}
	return fmt.Errorf(`%s. The cluster goes on: see "pogod certificate ls"`, terminal.Line(strings.Join(open, "; ")))
}

func newCertificate(d api.Domain) string {
	return fmt.Sprintf("%s has a new key: its certificate %s expires at %s",
		terminal.Line(d.Domain), terminal.Line(d.Serial), moment(d.ExpiresAt))
}

func whyOpen(d api.Domain) string {
	text := d.Domain + " still has its old key"
	if !d.Replacing {
		text = d.Domain + " has a new key, but not all old certificates are revoked"
	}
	if d.Held {
		text += ", and the authority wants no order before " + moment(d.NextOrderAt)
	}
	if d.Failure != "" {
		text += ": " + d.Failure
	}
	return text
}
