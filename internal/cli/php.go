package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/config"
)

// CommandLine is the php command, and the files that connect it to this pogod.
type CommandLine struct {
	Binary    string // the real php
	Extension string // pogo.so, built for it
	// Name is the path that PHP reports as PHP_BINARY: a program that runs php with the extension.
	// Scripts use it to start other PHP processes. "": Binary.
	Name string
}

// errNoPHP is the error of a binary without PHP.
var errNoPHP = errors.New("this binary was built without PHP: build it with \"make build\"")

// php runs PHP's own command line, unless the first argument names one of the subcommands.
func (p *program) php() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "php ARGS...",
		Short: "Run the php command line, connected to the node",
		Long: `php runs the real php command of this build, with the pogo extension loaded and
connected to the node. PHP gets all arguments after "php", the signals and standard
input, and sets the exit code. PHP_BINARY names a php that also has the extension, so
PHP processes that a script starts with it are connected too.

"reload" and "status" are commands of pogod, not scripts. See below.

Put the flags --config and --data before "php". Without them, POGOD_SOCKET names the
node. If it is not set, pogod.toml in the working directory or the defaults do.`,
		Example: `  pogod php artisan migrate
  pogod php -r 'echo pogo_queue_status();'
  pogod --config /etc/pogod/pogod.toml php bin/console messenger:stats`,
		Args:               cobra.ArbitraryArgs,
		DisableFlagParsing: true,
		ValidArgsFunction:  cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault), // scripts
		RunE:               func(_ *cobra.Command, args []string) error { return p.becomePHP(config.Options{}, args) },
	}

	cmd.AddCommand(p.phpReload(), p.phpStatus())
	return cmd
}

// phpArgs splits a command line "[--config FILE] [--data DIR] php ARGS...". ok is false for any
// other. Without this, cobra would look for pogod's flags and commands among PHP's arguments.
func phpArgs(args []string) (o config.Options, rest []string, ok bool) {
	flags := map[string]*string{"--config": &o.File, "--data": &o.Data}
	for len(args) > 0 {
		name, value, joined := strings.Cut(args[0], "=")
		if name == "php" {
			return o, args[1:], !joined
		}
		to, known := flags[name]
		if !known || !joined && len(args) == 1 {
			break
		}

		if args = args[1:]; !joined {
			value, args = args[0], args[1:]
		}
		*to = value
	}
	return o, nil, false
}

// ownPHP reports whether the first argument of php names a command of pogod's.
func ownPHP(root *cobra.Command, args []string) bool {
	php, _, _ := root.Find([]string{"php"}) // it is there
	named := func(own *cobra.Command) bool { return own.Name() == args[0] }
	return len(args) > 0 && slices.ContainsFunc(php.Commands(), named)
}

// socketEnv names the environment variable that tells PHP where the node is.
const socketEnv = "POGOD_SOCKET"

// becomePHP replaces this process by php. It returns only when that fails.
func (p *program) becomePHP(o config.Options, args []string) error {
	php, err := p.PHP()
	if err != nil {
		return err
	}

	socket := os.Getenv(socketEnv)
	if socket == "" || o.File != "" || o.Data != "" {
		c, err := loadPart(orDefault(o))
		if err != nil {
			return err
		}
		socket = c.Node.Socket
	}

	name := cmp.Or(php.Name, php.Binary)
	env := slices.DeleteFunc(os.Environ(), func(kv string) bool {
		return strings.HasPrefix(kv, socketEnv+"=") || strings.HasPrefix(kv, "PHP_BINARY=")
	})
	env = append(env, socketEnv+"="+socket, "PHP_BINARY="+name)

	argv := append([]string{name, "-d", "extension=" + php.Extension}, args...)
	if err := p.exec(php.Binary, argv, env); err != nil {
		return fmt.Errorf("start %s: %w", php.Binary, err)
	}
	return nil
}
