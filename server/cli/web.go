package cli

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/config"
	pages "pogod/server/web"
	"pogod/server/web/rules"
)

func webCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "web",
		Short:   "See what the web server does with a URL",
		Long:    "These commands read the configuration and the document root. They need no running node.",
		Example: "  pogod web explain /uploads/photo.php",
	}
	return console.Group(cmd, webExplainCommand(con))
}

func webExplainCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con, Options: config.Options{Included: true}}
	var v visit
	cmd := &cobra.Command{
		Use:   "explain URL",
		Short: "Say what would answer a URL, and by which rules",
		Long: `explain says which file or script would answer a request, or which [[web.rule]] would,
and lists the rules that take part. It sends no request and runs no script. It reads the
configuration as it is now, so a running node agrees after "pogod config reload".

URL may be a path. Its host is then the first of [web] domains, or localhost. Without a
scheme it is https if there are domains or [web] tls. The exit code is 0 whatever the
answer is, unless a rule is misspelt. explain then names it, and exits with 1.`,
		Example: `  pogod web explain https://www.shop.example/cart
  pogod web explain /admin --from 10.1.2.3 --user ann
  pogod web explain /api/orders --method OPTIONS --json`,
		ValidArgsFunction: cobra.NoFileCompletions,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return console.Usage(`%s takes one URL or path, such as "/admin"`, cmd.CommandPath())
			}
			return nil
		},
	}

	explain := func(l *local.Node, args []string) (*explanation, error) { return v.explain(l.Config, args[0]) }
	local.Command(l, cmd, explain, func(l *local.Node, e *explanation) error { return con.Printf("%s", e.text()) })
	local.AppFlag(cmd, &l.Options)
	cmd.Flags().StringVar(&v.method, "method", http.MethodGet, "the `method` of the request")
	cmd.Flags().StringVar(&v.from, "from", "203.0.113.1", "the visitor's `address`, after trusted proxies")
	cmd.Flags().StringVar(&v.user, "user", "", "the `name` of a user who gives the right password")
	return cmd
}

// visit is a request that is only thought of.
type visit struct{ method, from, user string }

// explanation is what "web explain" prints.
type explanation struct {
	Method string `json:"method"`
	URL    string `json:"url"`
	From   string `json:"from"`

	Answer   string `json:"answer"`    // "file", "script", "redirect" or "status"
	Status   int    `json:"status"`    // 0 for a file or a script
	Location string `json:"location"`  // of a redirect
	Path     string `json:"path"`      // of the file or script, under the root
	PathInfo string `json:"path_info"` // what follows the script
	Query    string `json:"query"`     // that the script gets
	Reason   string `json:"reason"`    // of a status that no rule has chosen

	Headers []explainedHeader `json:"headers"`
	Private bool              `json:"private"` // shared caches may not keep the answer
	Rules   []explainedRule   `json:"rules"`
}

type explainedHeader struct {
	Name  string `json:"name"`
	Value string `json:"value"` // "": it is removed
}

type explainedRule struct {
	Number  int    `json:"number"`
	Name    string `json:"name"`
	Where   string `json:"where"`
	Action  string `json:"action"`
	Matched string `json:"matched"`
}

func (v visit) explain(c *config.Config, address string) (*explanation, error) {
	if err := cmp.Or(c.Web.MistakesError(), c.Web.RulesUnknown); err != nil {
		return nil, err
	}
	r, err := v.request(address, &c.Web)
	if err != nil {
		return nil, err
	}
	d, err := decide(c, r, v.user)
	if err != nil {
		return nil, err
	}

	e := &explanation{
		Method: r.Method, URL: r.Host + r.URL.RequestURI(), From: v.from, Private: d.Private,
		Headers: []explainedHeader{}, Rules: []explainedRule{},
	}
	e.setAnswer(d, cmp.Or(d.Rewritten, r.URL).RawQuery)
	for _, edit := range d.EditsFor(e.Status) {
		e.Headers = append(e.Headers, explainedHeader{edit.Name, edit.Value})
	}
	for _, s := range d.Steps {
		rule := c.Web.Rules[s.Rule-1]
		e.Rules = append(e.Rules, explainedRule{s.Rule, rule.Name, rule.Where, string(s.Did), s.Name})
	}
	return e, nil
}

// request returns what a browser would send for an address.
func (v visit) request(address string, w *config.Web) (*http.Request, error) {
	from, err := netip.ParseAddr(v.from)
	if err != nil {
		return nil, console.Usage("--from must be an address, such as 192.0.2.7, not %q", v.from)
	}

	usual := "http"
	if w.HTTPS.On() || w.TLS != (config.TLS{}) {
		usual = "https"
	}
	target, _, _ := strings.Cut(strings.TrimSpace(address), "#")
	if scheme, _, _ := strings.Cut(target, "/"); scheme != "" && !strings.HasSuffix(scheme, ":") {
		target = usual + "://" + target
	}
	u, err := url.ParseRequestURI(target)
	if err != nil || (u.Scheme != "" && u.Host == "") {
		return nil, console.Usage(`%q is neither a URL nor a path that begins with "/"`, address)
	}

	host := "localhost"
	if w.HTTPS.On() {
		host = w.HTTPS.Domains[0]
	}
	u.Path = cmp.Or(u.Path, "/")
	r := &http.Request{
		Method: strings.ToUpper(v.method), Host: cmp.Or(u.Host, host), URL: u,
		RemoteAddr: netip.AddrPortFrom(from, 0).String(),
	}
	if cmp.Or(u.Scheme, usual) == "https" {
		r.TLS = new(tls.ConnectionState)
	}
	return r, nil
}

// decide asks the handler that the front would make of a configuration.
func decide(c *config.Config, r *http.Request, user string) (d *rules.Decision, err error) {
	spec := c.Web.Spec()
	set, err := pages.RulesOf(spec)
	if err != nil {
		return nil, err
	}
	site := pages.NewFor(spec, c.Web.Root, set, nil, nil)
	return pages.Explain(site, c.Web.HTTPS.Domains, r, user), nil
}

func (e *explanation) setAnswer(d *rules.Decision, query string) {
	e.Status = d.Status
	switch {
	case d.Location != "":
		e.Answer, e.Location = "redirect", d.Location
	case d.Status != 0:
		e.Answer = "status"
	case d.Target.Kind == rules.File:
		e.Answer, e.Path = "file", d.Target.Name
	default:
		e.Answer, e.Path = "script", d.Target.Name
		e.PathInfo, e.Query = d.Target.PathInfo, query
	}
	if d.Err != nil {
		e.Reason = d.Err.Error()
	}
}

// deeds say in words what a rule did.
var deeds = map[rules.Action]string{
	rules.Denied: "denies", rules.StoppedPHP: "lets no PHP run for", rules.Redirected: "redirects",
	rules.Rewrote: "rewrites", rules.Answered: "answers", rules.SetHeaders: "sets headers for",
	rules.Admitted: "admits this visitor to", rules.WrongAddress: "does not allow this address for",
	rules.AskedToLogIn: "asks for a password for",
}

func (e *explanation) text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %s from %s\n", e.Method, e.URL, e.From)
	for _, r := range e.Rules {
		name := ""
		if r.Name != "" {
			name = fmt.Sprintf(" %q", r.Name)
		}
		fmt.Fprintf(&b, "  rule %d%s (%s) %s %q\n", r.Number, name, r.Where, deeds[rules.Action(r.Action)], r.Matched)
	}
	if len(e.Rules) == 0 {
		b.WriteString("  no rule applies\n")
	}

	b.WriteString(e.outcome() + "\n")
	for _, h := range e.Headers {
		fmt.Fprintf(&b, "  %s: %s\n", h.Name, cmp.Or(h.Value, "(removed)"))
	}
	if e.Private {
		b.WriteString("  Cache-Control is made private\n")
	}
	return b.String()
}

func (e *explanation) outcome() string {
	switch e.Answer {
	case "file":
		return fmt.Sprintf("The file %q is sent.", e.Path)
	case "redirect":
		return fmt.Sprintf("The answer is a redirect (%d) to %s", e.Status, e.Location)
	case "status":
		return strings.TrimSuffix(fmt.Sprintf("The answer is %d %s: %s", e.Status, http.StatusText(e.Status), e.Reason),
			": ") + "."
	}

	text := fmt.Sprintf("The script %q runs", e.Path)
	if e.PathInfo != "" {
		text += fmt.Sprintf(", with PATH_INFO %q", e.PathInfo)
	}
	if e.Query != "" {
		text += fmt.Sprintf(", with the query %q", e.Query)
	}
	return text + "."
}
