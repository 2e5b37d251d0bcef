package cli

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/scaffold"
	"pogod/server/config"
)

type initOptions struct {
	hasPHP          bool // this pogod can run PHP
	dryRun          bool
	remote          bool
	skipUnconverted bool
	noOutbox        bool
	caddyfile       string
	outbox          *string // the connection of Doctrine; nil: no outbox is asked for
}

func initCommand(con *console.Console, hasPHP bool) *cobra.Command {
	o := initOptions{hasPHP: hasPHP}
	var connection string
	cmd := &cobra.Command{
		Use:   "init [DIR]",
		Short: "Prepare a directory for pogod, and say the next command",
		Long: `init looks at DIR, or the working directory, writes what is missing, and says the next
command. It never replaces a file, so you can run it again.

An empty directory gets pogod.toml, a page that pushes a job, and a worker that runs it.
A Symfony or plain PHP application keeps its pages, and gets pogod.toml and a worker.
With Messenger, that worker takes the queues of the transports in config/packages.
Laravel's files come from "artisan pogod:install", and init lists the steps to it. In
each case .gitignore gets a line for the data directory, .pogod. A directory that has a
pogod.toml gets only that line.

With --outbox, a dispatch in Symfony becomes part of Doctrine's transaction. It writes the
setting and a script, and adds the worker "outbox" to pogod.toml, also to one that exists.
If init writes pogod.toml for an application that comes from Doctrine's transport, it does
so without the flag.

WordPress, MediaWiki and DokuWiki get their recipe, and no worker. What .htaccess files
deny becomes rules in the new pogod.toml, and init lists the lines that it leaves out.
If it cannot convert a denial, it names the line and writes nothing.

A denial that depends on a cookie, the host or certain users cannot be converted.
Headers, and filters on queries, user agents or referers, are left out. So are complex
lookaheads and lookbehinds, and the rule may then refuse more than Apache does. pogod
looks for .htaccess among at most 100,000 files and folders, and 5,000 in one folder. A
node applies the denials that it understands, and "pogod doctor" names the others.

If a Caddyfile has the options of Pogo's modules, init converts them into pogod.toml,
with the site's root and worker, and lists the lines that it leaves out. {$NAME} becomes
${NAME}. If a line of any Caddyfile may keep visitors out, such as basic_auth, init names
it and writes nothing. It looks in DIR, and in folders such as frankenphp and docker.

With --remote, the node runs no PHP, and remote workers take its jobs over HTTP. init
writes a pogod.toml with a new token for them, and shows that token once. It refuses a
directory that has a pogod.toml.

If a default port is in use, as by this machine's node, init chooses a free one.`,
		Example: `  pogod init && pogod serve
  pogod init ~/shop --dry-run
  pogod init --outbox=orders
  pogod init --remote`,
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 || len(args) == 1 && args[0] == "" {
				return console.Usage(`%s takes one directory, but got %q: "%[1]s --help" has examples`,
					cmd.CommandPath(), args)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("outbox") {
				if o.noOutbox {
					return console.Usage("give either --outbox or --no-outbox")
				}
				o.outbox = &connection
			}

			if o.remote && (o.outbox != nil || o.noOutbox || o.skipUnconverted || o.caddyfile != "") {
				return console.Usage("--remote prepares no application, so it takes no other flag than --dry-run")
			}
			return prepare(con, append(args, ".")[0], o)
		},
	}

	cmd.Flags().BoolVar(&o.dryRun, "dry-run", false, "say what would be written, and change nothing")
	cmd.Flags().BoolVar(&o.remote, "remote", false, "prepare a node without PHP, for remote workers")
	cmd.Flags().BoolVar(&o.skipUnconverted, "skip-unconverted", false,
		"go on without the denials of .htaccess files or a Caddyfile that cannot become rules")
	cmd.Flags().StringVar(&o.caddyfile, "caddyfile", "", "read this `file`, and no other Caddyfile")
	cmd.Flags().StringVar(&connection, "outbox", "", "in Symfony, add an outbox to this `connection` of Doctrine")
	cmd.Flags().Lookup("outbox").NoOptDefVal = "default"
	cmd.Flags().BoolVar(&o.noOutbox, "no-outbox", false, "add no outbox in place of Doctrine's transport")
	return cmd
}

func prepare(con *console.Console, given string, o initOptions) error {
	dir, err := filepath.Abs(given)
	if err != nil {
		return err
	}

	c, err := configurationIn(dir)
	if err != nil {
		return err
	}
	if o.remote {
		return prepareRemote(con, given, dir, c, o)
	}

	ports := freePorts(c)
	plan, err := look(dir, o, scaffold.Listen{Web: ports.web, Admin: ports.admin, Websocket: ports.websocket})
	if err != nil {
		return err
	}
	if err := admitUnconverted(plan, o); err != nil {
		return err
	}
	if err := planOutbox(plan, o); err != nil {
		return err
	}
	if !o.hasPHP {
		plan.Notes = append(plan.Notes, "This pogod has no PHP, so it runs no page and no worker script. "+
			`For remote workers, run "pogod init --remote" in a directory without a pogod.toml.`)
	}

	if err := carryOut(con, plan, given, o, nextSteps(plan, c, ports)); err != nil {
		return err
	}
	return con.Printf("%s", serverAdvice(plan))
}

func look(dir string, o initOptions, listen scaffold.Listen) (plan *scaffold.Plan, err error) {
	if plan, err = scaffold.LookForPogo(dir, o.caddyfile, listen); plan != nil || err != nil {
		return plan, err
	}
	return scaffold.Look(dir, listen, os.Getenv("APP_ENV"))
}

// carryOut writes a plan, unless this is a dry run, and prints the next steps. given is the directory as it was typed.
func carryOut(con *console.Console, plan *scaffold.Plan, given string, o initOptions, next []string) error {
	if err := plan.Check(); err != nil {
		return err
	}

	dir := plan.Dir
	fmt.Fprintf(con.Stdout, "%s is %s.\n", terminal.Line(dir), plan.Kind)
	for _, change := range plan.Changes {
		if !o.dryRun {
			if err := change.Write(dir); err != nil {
				return fmt.Errorf(`%w: fix that, and run "pogod init" again`, err)
			}
		}
		fmt.Fprintf(con.Stdout, "  %-7s %s\n", verbOf(change), terminal.Line(change.Path))
	}

	switch {
	case len(plan.Changes) == 0:
		fmt.Fprintln(con.Stdout, "There is nothing to write.")
	case o.dryRun:
		fmt.Fprintln(con.Stdout, "This was a dry run: nothing was written.")
		next = []string{"pogod init"}
		if given != "." {
			next[0] += " " + terminal.ShellWord(dir)
		}
		if o.remote {
			next[0] += " --remote"
		}
		if o.outbox != nil {
			next[0] += " --outbox=" + *o.outbox
		}
		if o.noOutbox {
			next[0] += " --no-outbox"
		}
		if o.skipUnconverted {
			next[0] += " --skip-unconverted"
		}
		if o.caddyfile != "" {
			next[0] += " --caddyfile " + terminal.ShellWord(o.caddyfile)
		}
	}
	if given != "." && (!o.dryRun || len(plan.Changes) == 0) {
		next = append([]string{"cd " + terminal.ShellWord(dir)}, next...)
	}

	for _, note := range plan.Notes {
		fmt.Fprintf(con.Stdout, "\n%s\n", note)
	}
	return con.Printf("\nNext:\n  %s\n", strings.Join(next, "\n  "))
}

func planOutbox(plan *scaffold.Plan, o initOptions) error {
	if o.outbox != nil {
		return plan.AddOutbox(*o.outbox)
	}
	if !o.noOutbox {
		plan.KeepTransactions()
	}
	return nil
}

// admitUnconverted fails if the plan leaves open what the former server denies, unless the user has chosen that.
func admitUnconverted(plan *scaffold.Plan, o initOptions) error {
	if plan.Kind == scaffold.Pogo {
		return admitCaddyfile(plan, plan.Unconverted, o)
	}
	open, err := plan.KeepClosed(o.caddyfile)
	return errors.Join(err, admitCaddyfile(plan, open, o), admitHtaccess(plan, o))
}

func admitCaddyfile(plan *scaffold.Plan, open []string, o initOptions) error {
	list := "\n  " + strings.Join(open, "\n  ")
	switch {
	case len(open) == 0:
	case o.skipUnconverted:
		plan.Notes = append(plan.Notes, "Before you serve the site, write a [[web.rule]] or a key for each of these:"+list)
	default:
		return fmt.Errorf("nothing was written, because pogod may not serve and refuse what Caddy does:%s\n"+
			"Change those lines, or run init with --skip-unconverted, and then write a [[web.rule]] or a key for each", list)
	}
	return nil
}

func admitHtaccess(plan *scaffold.Plan, o initOptions) error {
	if len(plan.Unconverted) == 0 {
		return nil
	}

	list := "\n  " + strings.Join(plan.Unconverted, "\n  ")
	if !o.skipUnconverted {
		return fmt.Errorf("nothing was written, because pogod would answer requests that Apache refuses:%s\n"+
			"Change those lines, or run init with --skip-unconverted. It writes each wider rule, and leaves the "+
			"lines with no rule to you", list)
	}
	plan.Notes = append(plan.Notes,
		"Before you serve the site, write a rule for each line with no rule, and check each wider rule:"+list)
	return nil
}

// configurationIn returns what "pogod serve" would run with in dir.
func configurationIn(dir string) (*config.Config, error) {
	o := config.Options{Dir: dir}
	if file := filepath.Join(dir, config.DefaultFile); local.Exists(file) {
		o.File = file
	}
	return local.LoadPart(o)
}

func verbOf(c scaffold.Change) string {
	switch {
	case c.Append:
		return "add to"
	case c.Link != "":
		return "link"
	}
	return "create"
}

// nextSteps returns the commands that lead to a running node, once the plan is written.
func nextSteps(plan *scaffold.Plan, c *config.Config, free ports) (steps []string) {
	if answers(c.Admin.Socket) {
		return []string{"pogod status   # its node is running"}
	}

	if plan.Kind.UsesComposer() && plan.Has("composer.json") && !plan.Has("vendor/autoload.php") {
		steps = append(steps, "composer install")
	}
	if (plan.Kind == scaffold.Laravel || plan.UsesBundle) && !plan.Has("vendor/pogod/pogod") {
		steps = append(steps, packageSteps()...)
	}
	if plan.Kind == scaffold.Laravel && !plan.Has(config.DefaultFile) {
		steps = append(steps, "pogod php artisan pogod:install")
	}
	if plan.OutboxCommand != "" {
		steps = append(steps, plan.OutboxCommand)
	}
	for _, edit := range plan.Edits {
		steps = append(steps, "# "+edit)
	}

	// A new pogod.toml has the free ports in it.
	serve := "pogod serve"
	if plan.Kind == scaffold.Empty { // any other directory may be on a server
		serve = "POGOD_MODE=development " + serve
	}
	if plan.Kind == scaffold.Laravel || plan.Has(config.DefaultFile) {
		serve = free.variables() + serve
	}
	if plan.Kind == scaffold.Pogo { // its address is that of the Caddyfile
		return append(steps, serve)
	}
	_, port, _ := net.SplitHostPort(c.Web.Listen)
	if c.Web.Enabled && port != "0" && c.Web.TLS == (config.TLS{}) && !c.Web.HTTPS.On() {
		serve += "   # then open http://" + cmp.Or(free.web, c.Web.Listen)
	}
	return append(steps, serve)
}

// serverAdvice says how a service runs the application, if this machine has one, and how to check the result.
func serverAdvice(plan *scaffold.Plan) (advice string) {
	if local.Exists(local.MachineFile) && filepath.Dir(local.MachineFile) != plan.Dir {
		advice = fmt.Sprintf(`
To run it as a service, as the user who runs its PHP:
  sudo pogod instance add NAME %s --user USER --start
Or write in %s: [node] include = %s
There, [php] app must name this directory.
`, terminal.ShellWord(plan.Dir), local.MachineFile, config.TOML(filepath.Join(plan.Dir, config.DefaultFile)))
	}
	if plan.UsesBundle {
		advice += "\nOnce the node runs, \"php bin/console pogod:check\" on the server names what is left to do.\n"
	}
	return advice
}
