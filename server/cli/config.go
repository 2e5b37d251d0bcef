package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/scaffold"
	"pogod/server/cli/view"
	"pogod/server/config"
	"pogod/server/config/backupdirs"
	"pogod/server/web/audit"
)

func (p *program) config() *cobra.Command {
	con := p.Console
	cmd := &cobra.Command{
		Use:   "config",
		Short: "Check, show or reload a configuration, or list its keys",
		Long: `These commands read a configuration as "pogod serve" would. Environment variables
override the file, and flags override both. Only reload needs a running node. The other
commands change nothing.

Lists, tables and [node] socket have no variable. A relative path in a variable starts
at the working directory. A misspelt POGOD_ variable is refused. So are durations
without a unit or in months or years, paths with ~ or $HOME (write ${HOME}), and a
memory_limit below 2M other than -1.`,
		Example: `  pogod config check && pogod serve
  pogod config show      every value, and where it comes from
  pogod config docs      every key, with its type, default and bounds`,
	}

	return console.Group(cmd, p.configCheck(), configShowCommand(con), configDocsCommand(con),
		configReloadCommand(con))
}

// configFlags adds the flags of a command whose configuration file may also be given as an
// argument.
func configFlags(cmd *cobra.Command, o *config.Options) {
	local.DataFlags(cmd, o)
	local.AppFlag(cmd, o)
	local.InsecureFlag(cmd, o)

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) > 1:
			return console.Usage(`%s takes one file, but got %q: "%[1]s --help" lists its flags`,
				cmd.CommandPath(), strings.Join(args, " "))
		case len(args) == 1 && o.File != "":
			return console.Usage("the file is named twice, %q and --config %q: name it once", args[0], o.File)
		}
		return nil
	}
	cmd.ValidArgsFunction = cobra.FixedCompletions([]string{"toml"}, cobra.ShellCompDirectiveFilterFileExt)
}

// named is local.OrDefault with a file that may be an argument.
func named(o config.Options, args []string) config.Options {
	if len(args) == 1 {
		o.File = args[0]
	}
	return local.OrDefault(o)
}

// noSuchFile adds advice to the error for a missing file.
func noSuchFile(err error) error {
	if errors.Is(err, fs.ErrNotExist) && !errors.Is(err, config.ErrInvalid) {
		return fmt.Errorf("%w: name a file that exists, or leave it out to read none", err)
	}
	return err
}

// check reads a configuration, and refuses it as a start, a reload and "config check" all do. It may return a
// configuration with its error.
func (p *program) check(o config.Options) (*config.Config, error) {
	o.NoPHP = !p.deps.HasPHP
	c, err := config.Check(o)
	if c != nil {
		err = errors.Join(err, local.CheckInstance(c))
	}
	if err == nil && c.File == "" && c.Web.Enabled && !o.NoPHP {
		err = checkCaddyfiles(c.PHP.App)
	}
	return c, err
}

// checkCaddyfiles keeps a node without a file, which has no rules, from serving what a Caddyfile closes.
func checkCaddyfiles(app string) error {
	open, err := scaffold.ClosedByCaddy(app)
	if len(open) == 0 {
		return err
	}
	return fmt.Errorf("a node without a pogod.toml would serve what Caddy refuses:\n  %s\n"+
		"Write a pogod.toml, with a [[web.rule]] for each", strings.Join(open, "\n  "))
}

// warningsOf returns what a node does not refuse in a configuration, but its operator should know.
func warningsOf(c *config.Config) []string {
	lines := slices.Concat(c.Inert, backupdirs.Warnings(c))
	if err := c.DataAtRisk(); err != nil {
		lines = append(lines, err.Error())
	}
	return lines
}

func (p *program) configCheck() *cobra.Command {
	con := p.Console
	var o config.Options
	cmd := &cobra.Command{
		Use:   "check [FILE]",
		Short: "Check whether a node would start with a configuration",
		Long: `check reads the configuration: FILE, or pogod.toml in the working directory, or only the
defaults. It then checks that these exist on this machine: the application, a document
root that is named, and the scripts of workers and pools that have processes here. The
data directory must be writable or creatable. A new one must not be in a release.

If all is well, it prints one line and exits with 0. Otherwise it says what is wrong,
with file and line, and exits with 1. It opens no port, so you can run it while the node
is running.

check also refuses a [[web.rule]] that is surely misspelt, such as a regex between PHP's
delimiters. A start and a reload refuse all that check refuses.`,
		Example: `  pogod config check
  pogod config check /etc/pogod/pogod.toml
  POGOD_WEB_LISTEN=:80 pogod config check --app /srv/shop/current`,
		RunE: func(cmd *cobra.Command, args []string) error {
			con.Warn(unlistedScripts(cmd.Context(), named(o, args))...)
			c, err := p.check(named(o, args))
			if c != nil {
				con.Warn(warningsOf(c)...)
			}
			if err != nil {
				return noSuchFile(err)
			}

			return con.Printf("%s is good: %s mode, %s, %s, %s\n", origin(c), c.Node.Mode,
				view.Counted(len(c.Queue.Declared), "queue"), view.Counted(len(c.Workers), "worker"),
				view.Counted(len(c.Pools), "pool"))
		},
	}

	configFlags(cmd, &o)
	return cmd
}

// unlistedScripts warns of the scripts that do not run. It needs none of the node's variables and secrets, which the
// upgrade of a package does not have.
func unlistedScripts(ctx context.Context, o config.Options) (lines []string) {
	o.Included = true
	c, err := local.LoadPart(o)
	if err != nil { // the check reports it
		return nil
	}
	for _, w := range audit.Unlisted(ctx, &c.Web) {
		lines = append(lines, w.Text+"; "+w.Advice)
	}
	return lines
}

// origin names what a configuration was read from.
func origin(c *config.Config) string { return cmp.Or(c.File, "the configuration without a file") }

func configShowCommand(con *console.Console) *cobra.Command {
	var o config.Options
	var asJSON, isDraft bool
	cmd := &cobra.Command{
		Use:   "show [FILE]",
		Short: "Show every value of a configuration, and where it comes from",
		Long: `show prints the configuration that a node would run with, as TOML. A comment after each
value says where it comes from: "default", a file and line, an environment variable, or
a flag. Paths are absolute.

In env and ini, secrets are shown as (redacted). These are the values of names such as
PASSWORD or API_KEY, values that came from a ${VARIABLE}, and URLs with a password. A name
counts if it contains pass, pwd, secret, token, key, credential, auth, dsn, salt or private.

With --draft, show reads the file's text from standard input, and ignores this machine's
variables and secret files. A value with a ${VARIABLE} stays as it is written, and is not
checked. Installers use this before they save a file.`,
		Example: `  pogod config show
  pogod config show /etc/pogod/pogod.toml
  pogod config show --json | jq '.settings[] | select(.from != "default")'`,
		RunE: func(_ *cobra.Command, args []string) error {
			explain := config.Explain
			if isDraft {
				explain = draftIn(con.Stdin)
			}
			c, settings, err := explain(named(o, args))
			if err != nil {
				return noSuchFile(err)
			}

			if asJSON {
				return con.PrintJSON(struct {
					File     string           `json:"file"`
					Settings []config.Setting `json:"settings"`
				}{c.File, settings})
			}
			return con.Printf("%s", settingsText(origin(c), settings))
		},
	}

	configFlags(cmd, &o)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document; durations are strings")
	cmd.Flags().BoolVar(&isDraft, "draft", false, "read a configuration for another machine from standard input")
	return cmd
}

// draftIn returns a function like config.Explain that reads a draft from input.
func draftIn(input io.Reader) func(config.Options) (*config.Config, []config.Setting, error) {
	return func(o config.Options) (*config.Config, []config.Setting, error) {
		text, err := io.ReadAll(input)
		if err != nil {
			return nil, nil, err
		}

		o.File = cmp.Or(o.File, config.DefaultFile)
		return config.ExplainDraft(o, text)
	}
}

// sourceColumn is where the sources begin, if the value is not longer.
const sourceColumn = 40

// settingsText writes settings as TOML, with comments.
func settingsText(origin string, settings []config.Setting) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n", origin)

	table, entry := "", 0
	for _, s := range settings {
		if s.Table != table || s.Entry != entry {
			table, entry = s.Table, s.Entry
			fmt.Fprintf(&b, "\n%s\n", config.TableHeader(table))
		}

		line := s.Key + " = " + config.TOML(s.Value)
		if s.Value == "" {
			line = "# " + s.Key + " is not set"
		}
		fmt.Fprintf(&b, "%s # %s\n", terminal.Pad(line, sourceColumn), cmp.Or(s.Where, config.FromDefault))
	}
	return b.String()
}

func configDocsCommand(con *console.Console) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "docs",
		Short: "List every key of the configuration",
		Long: `docs lists every key of the configuration file, with its meaning, type, default and
bounds, and the environment variable that overrides it. A change takes effect at
"pogod config reload", unless the line says that it needs a restart.

All keys of [queue] except auto_create are also allowed in a table [queue.NAME]. A
duration is written as "90s", "1h30m" or "500ms".`,
		Example: `  pogod config docs
  pogod config docs --json | jq -r '.[] | select(.env != "") | .env'`,
		RunE: func(*cobra.Command, []string) error {
			if asJSON {
				return con.PrintJSON(config.Keys())
			}
			return con.Printf("%s", keysText(config.Keys()))
		},
	}

	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document, a list of keys")
	return cmd
}

func keysText(keys []config.Key) string {
	var b strings.Builder
	table := ""
	for _, k := range keys {
		if k.Table != table {
			if table != "" {
				b.WriteByte('\n')
			}
			table = k.Table
			fmt.Fprintln(&b, table)
		}

		fmt.Fprintf(&b, "  %-18s %s\n", k.Name, k.Meaning)
		fmt.Fprintf(&b, "  %-18s %s", "", k.Type)
		if k.Bounds != "" {
			fmt.Fprintf(&b, ", %s", k.Bounds)
		}
		fmt.Fprintf(&b, "; default: %s", k.Default)
		if k.Env != "" {
			fmt.Fprintf(&b, "; $%s", k.Env)
		}
		if k.Effect == config.Restart {
			b.WriteString("; a change needs a restart")
		}
		b.WriteByte('\n')
	}

	return b.String()
}
