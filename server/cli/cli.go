package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"syscall"

	"github.com/spf13/cobra"

	"pogod/server/cli/clustercmd"
	"pogod/server/cli/console"
	"pogod/server/cli/croncmd"
	"pogod/server/cli/datacmd"
	"pogod/server/cli/queuecmd"
	"pogod/server/cli/statuscmd"
	"pogod/server/config"
	"pogod/server/node/programs"
)

// Exit codes of Execute.
const (
	ExitDone        = 0
	ExitFailed      = 1
	ExitUsage       = 2
	ExitUnreachable = 3
)

// Deps is what the commands need from the rest of the program.
type Deps struct {
	// Version of pogod, such as "0.1.0". Default "dev".
	Version string
	// Serve runs the node with this configuration until a signal to stop ends the context. It
	// returns nil after a clean shutdown. To see a second signal, it must use os/signal itself.
	// again reads and checks the same configuration each time it is called. nil: this binary has no
	// server.
	Serve func(ctx context.Context, c *config.Config, again func() (*config.Config, error)) error
	// WebHost runs the HTTP server for pages. No signal ends its context, because it exits with its
	// node. nil: this binary has no server.
	WebHost func(ctx context.Context) error
	// HasPHP says whether the program that runs PHP was found.
	HasPHP bool
	// PHP finds the php command line of this build. nil: there is none.
	PHP func() (CommandLine, error)
	// Manual has the pages of the manual, by their paths in the repository. nil: this binary has none.
	Manual fs.FS
	// Stdin gives payloads and confirmations. Default os.Stdin.
	Stdin io.Reader
	// Stdout receives the output of commands. Default os.Stdout.
	Stdout io.Writer
	// Stderr receives errors and warnings. Default os.Stderr.
	Stderr io.Writer
}

// program has the commands that need more than a console: those that run the server or PHP.
type program struct {
	*console.Console
	deps Deps
	exec func(path string, argv, env []string) error // replaces this process
}

func newProgram(d Deps) *program {
	if !d.HasPHP || d.PHP == nil {
		d.PHP = func() (CommandLine, error) { return CommandLine{}, errNoPHP }
	}
	con := console.New(cmp.Or(d.Version, "dev"), d.Stdin, d.Stdout, d.Stderr)
	return &program{Console: con, deps: d, exec: syscall.Exec}
}

// Execute runs the command line (without the program's name) and returns the
// exit code.
func Execute(d Deps, args []string) int {
	return newProgram(d).execute(context.Background(), args)
}

func (p *program) execute(ctx context.Context, args []string) int {
	var err error
	if len(args) > 0 && args[0] == programs.PHPPlain {
		err = p.becomePlainPHP(args[1:])
	} else if o, rest, ok := phpArgs(args); ok && !ownPHP(p.php(), rest) {
		err = p.becomePHP(o, rest)
	} else {
		root := p.root()
		root.SetArgs(args)
		err = root.ExecuteContext(ctx)
	}
	if err == nil {
		return ExitDone
	}

	p.Warn(err.Error())
	switch {
	case errors.Is(err, console.ErrUsage):
		return ExitUsage
	case errors.Is(err, console.ErrUnreachable):
		return ExitUnreachable
	}
	return ExitFailed
}

func (p *program) root() *cobra.Command {
	root := &cobra.Command{
		Use:   "pogod",
		Short: "A durable job queue for PHP that needs no other server",
		Long: `pogod is a durable job queue for PHP. It can also run your workers, schedules and pages.
Without a configuration file it runs as a single node, with its data in ./.pogod.

A command finds its node by the same --config and --data as "pogod serve". Without them,
and with no pogod.toml or .pogod in the working directory, it uses /etc/pogod/pogod.toml.
In the application of an instance (see "pogod instance"), it uses that instance's file.
--admin names a node by its address or socket instead. The token comes from --token or
--token-file, or else from POGOD_TOKEN, or else from POGOD_TOKEN_FILE. With a token and
--config, a command asks at that file's [admin] listen, and accepts only the certificate
that the file names. POGOD_URL is for applications: commands ignore it.

An error is one line on standard error. The exit code is 0 when done, 1 when the node
refuses or does not answer a change, 2 for a wrong command line, and 3 when no node is
reachable. Output has colours only on a terminal, and never with NO_COLOR.

"pogod help docs/README.md" prints the manual's index, and other pages are named likewise.
The files are also in /usr/share/doc/pogod, or after "make install" in PREFIX/share/doc/pogod.
PREFIX is /usr/local unless you have chosen another.`,
		Example: `  pogod init             prepare this directory
  pogod serve            serve the application in this directory
  pogod status --watch   see its queues and workers at work`,
		SilenceUsage:  true,
		SilenceErrors: true,
	}

	root.SetOut(p.Stdout)
	root.SetErr(p.Stderr)
	root.SetFlagErrorFunc(flagError)

	con := p.Console
	console.Group(root,
		initCommand(con, p.deps.HasPHP), dashboardCommand(con), lockCommand(con), outboxCommand(con), webCommand(con),
		certificateCommand(con), wsCommand(con), p.config(), adminCommand(con), composerPackageCommand(con),
		benchCommand(con), noticesCommand(con), clustercmd.Command(con), croncmd.Command(con),
		datacmd.BackupCommand(con), datacmd.RestoreCommand(con), datacmd.CompactCommand(con),
		datacmd.MigrateCommand(con), p.serve(), p.php(), p.doctor(), p.version(), p.webHost(), queuecmd.Command(con),
		statuscmd.Command(con), statuscmd.HistoryCommand(con), statuscmd.NamesCommand(con),
		statuscmd.PagesCommand(con), instanceCommand(con), workCommand(con),
	)
	p.addVersionFlag(root)
	p.addHelp(root)
	readAsTyped(root)
	return root
}
