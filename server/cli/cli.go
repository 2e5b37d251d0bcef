package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/typed"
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

// ErrUsage is returned when the command line itself is wrong.
var ErrUsage = errors.New("wrong usage")

// ErrUnreachable is returned when no node answers at the admin address.
var ErrUnreachable = errors.New("no node is reachable")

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
	// Stdin gives payloads and confirmations. Default os.Stdin.
	Stdin io.Reader
	// Stdout receives the output of commands. Default os.Stdout.
	Stdout io.Writer
	// Stderr receives errors and warnings. Default os.Stderr.
	Stderr io.Writer
}

// program is Deps with its defaults, and what tests replace.
type program struct {
	Deps
	now    func() time.Time
	tick   func() (ticks <-chan time.Time, stop func()) // each second
	screen func(io.Writer) bool                         // whether the writer is a terminal
	exec   func(path string, argv, env []string) error  // replaces this process
}

func newProgram(d Deps) *program {
	d.Version = cmp.Or(d.Version, "dev")
	d.Stdin = cmp.Or[io.Reader](d.Stdin, os.Stdin)
	d.Stdout = cmp.Or[io.Writer](d.Stdout, os.Stdout)
	d.Stderr = cmp.Or[io.Writer](d.Stderr, os.Stderr)

	if !d.HasPHP || d.PHP == nil {
		d.PHP = func() (CommandLine, error) { return CommandLine{}, errNoPHP }
	}

	tick := func() (<-chan time.Time, func()) {
		t := time.NewTicker(time.Second)
		return t.C, t.Stop
	}
	return &program{Deps: d, now: time.Now, screen: isTerminal, exec: syscall.Exec, tick: tick}
}

// printf writes to standard output.
func (p *program) printf(format string, args ...any) error {
	_, err := fmt.Fprintf(p.Stdout, format, args...)
	return err
}

// warn writes lines to standard error, each after the program's name.
func (p *program) warn(lines ...string) {
	for _, line := range lines {
		fmt.Fprintln(p.Stderr, "pogod:", line)
	}
}

// print writes a JSON document to standard output.
func (p *program) print(v any) error {
	e := json.NewEncoder(p.Stdout)
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// Execute runs the command line (without the program's name) and returns the
// exit code.
func Execute(d Deps, args []string) int {
	return newProgram(d).execute(context.Background(), args)
}

func (p *program) execute(ctx context.Context, args []string) int {
	root := p.root()
	var err error
	if len(args) > 0 && args[0] == programs.PHPPlain {
		err = p.becomePlainPHP(args[1:])
	} else if o, rest, ok := phpArgs(args); ok && !ownPHP(root, rest) {
		err = p.becomePHP(o, rest)
	} else {
		root.SetArgs(args)
		err = root.ExecuteContext(ctx)
	}
	if err == nil {
		return ExitDone
	}

	p.warn(err.Error())
	switch {
	case errors.Is(err, ErrUsage):
		return ExitUsage
	case errors.Is(err, ErrUnreachable):
		return ExitUnreachable
	}
	return ExitFailed
}

// fault is an error with its own message, which hides the message of the error that it wraps.
type fault struct {
	text string
	is   error
}

func (f *fault) Error() string { return f.text }
func (f *fault) Unwrap() error { return f.is }

func usage(format string, args ...any) error {
	return &fault{fmt.Sprintf(format, args...), ErrUsage}
}

func noNode(format string, args ...any) error {
	return &fault{fmt.Sprintf(format, args...), ErrUnreachable}
}

func (p *program) root() *cobra.Command {
	root := &cobra.Command{
		Use:   "pogod",
		Short: "A server for PHP applications, with a durable job queue",
		Long: `pogod runs a PHP application and its jobs. It replaces a queue server, a worker
supervisor and a web server. Without a configuration file it runs as a single node in
development mode, with its data in ./.pogod.

A command finds its node by the same --config and --data as "pogod serve". Without them,
and with no pogod.toml or .pogod in the working directory, it uses /etc/pogod/pogod.toml.
--admin names a node by its address or socket instead. The token comes from --token or
--token-file, or else from POGOD_TOKEN, or else from POGOD_TOKEN_FILE. With a token and
--config, a command asks at that file's [admin] listen, and accepts only the certificate
that the file names.

An error is one line on standard error. The exit code is 0 when done, 1 when the node
refuses or does not answer a change, 2 for a wrong command line, and 3 when no node is
reachable. Output has colours only on a terminal, and never with NO_COLOR.`,
		Example: `  pogod init             prepare this directory
  pogod serve            serve the application in this directory
  pogod status --watch   see its queues and workers at work`,
		SilenceUsage:  true,
		SilenceErrors: true,
	}

	root.SetOut(p.Stdout)
	root.SetErr(p.Stderr)
	root.SetFlagErrorFunc(flagError)

	group(root, p.init(), p.serve(), p.status(), p.dashboard(), p.queue(), p.history(), p.names(), p.cron(), p.lock(),
		p.outbox(), p.web(), p.pages(), p.certificate(), p.ws(), p.cluster(), p.backup(), p.restore(), p.compact(),
		p.migrate(), p.config(), p.admin(), p.php(), p.composerPackage(), p.doctor(), p.bench(), p.notices(),
		p.version(), p.webHost())
	readAsTyped(root)
	return root
}

// group makes cmd a command that only has these subcommands. It checks its arguments itself, so that
// an unknown subcommand is an error of one line.
func group(cmd *cobra.Command, subcommands ...*cobra.Command) *cobra.Command {
	for _, sub := range subcommands {
		if sub.Args == nil { // by default a command has no arguments
			sub.Args, sub.ValidArgsFunction = noArgs, cobra.NoFileCompletions
		}
		cmd.AddCommand(sub)
	}

	cmd.ValidArgsFunction = cobra.NoFileCompletions
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		_, path, _ := strings.Cut(cmd.CommandPath()+" ", " ") // without the program's name
		if similar := similarCommand(cmd, args[0]); similar != "" {
			return usage("there is no command %q: did you mean %q?", path+args[0], path+similar)
		}
		return usage(`there is no command %q: "%s --help" lists them`, path+args[0], cmd.CommandPath())
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	return cmd
}

// similarCommand returns the subcommand that an unknown word probably means, or "".
func similarCommand(cmd *cobra.Command, word string) string {
	var names []string
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}

	synonym := map[string]string{"list": "ls", "unpause": "resume", "rm": "delete"}[word]
	if slices.Contains(names, synonym) {
		return synonym
	}
	return typed.Nearest(word, names)
}

// noArgs refuses positional arguments.
func noArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usage(`%s takes no argument, but got %q: "%[1]s --help" lists its flags`,
			cmd.CommandPath(), strings.Join(args, " "))
	}
	return nil
}

// interruptible returns a context that SIGINT and SIGTERM end.
func interruptible(ctx context.Context) (context.Context, context.CancelFunc) {
	return signal.NotifyContext(ctx, syscall.SIGINT, syscall.SIGTERM)
}
