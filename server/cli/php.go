package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/cli/local"
	"pogod/server/cli/statuscmd"
	"pogod/server/config"
	"pogod/server/node/programs"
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
node, or else pogod.toml in the working directory. If neither does, PHP uses the nearest
storage/.pogod or .pogod, and without one this machine's node, /run/pogod/pogod.sock. An
application that has an instance (see "pogod instance") reaches only that node.`,
		Example: `  pogod php artisan migrate
  pogod php -r 'echo pogo_queue_status();'
  pogod --config /etc/pogod/pogod.toml php bin/console messenger:stats`,
		Args:               cobra.ArbitraryArgs,
		DisableFlagParsing: true,
		ValidArgsFunction:  cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault), // scripts
		RunE:               func(_ *cobra.Command, args []string) error { return p.becomePHP(config.Options{}, args) },
	}

	cmd.AddCommand(phpReloadCommand(p.Console), statuscmd.PHPCommand(p.Console))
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
func ownPHP(php *cobra.Command, args []string) bool {
	named := func(own *cobra.Command) bool { return own.Name() == args[0] }
	return len(args) > 0 && slices.ContainsFunc(php.Commands(), named)
}

// socketEnv names the environment variable that tells PHP where the node is.
const socketEnv = "POGOD_SOCKET"

// becomePHP replaces this process by php. It returns only when that fails.
func (p *program) becomePHP(o config.Options, args []string) error {
	if _, err := p.deps.PHP(); err != nil { // this matters more than a fault in the configuration
		return err
	}
	if os.Getenv(socketEnv) != "" && o.File == "" && o.Data == "" {
		return p.execPHP(args, nil)
	}

	env, err := configuredEnv(o)
	if err != nil {
		return err
	}
	return p.execPHP(args, env)
}

// configuredEnv returns nodeEnv for the configuration that the flags name. It returns nothing where
// that names no node, or cannot be read by this user. The extension then finds the node, as in any php.
func configuredEnv(flags config.Options) ([]string, error) {
	unnamed := flags.File == "" && flags.Data == ""
	if unnamed && local.InstanceHere() != "" {
		return nil, nil // a pogod.toml in a release may be meant for any node
	}

	c, err := local.LoadPart(local.OrDefault(flags))
	forbidden := errors.Is(err, fs.ErrPermission)
	service, isService := local.ServiceOf(flags.File)
	switch {
	case forbidden && isService:
		return []string{socketEnv + "=" + service.Socket}, nil
	case forbidden && unnamed:
		return nil, nil
	case err != nil:
		return nil, err
	}

	data := c.Node.DataDir
	isOfProject := filepath.Base(data) == config.DataDirName && c.Node.Socket == filepath.Join(data, "pogod.sock")
	if unnamed && isOfProject && !local.Exists(data) { // no node has run here
		return nil, nil
	}
	return nodeEnv(c), nil
}

// becomePlainPHP is becomePHP for a caller that takes it for the php command. That caller may have cleared the
// environment, or be a user who cannot read the configuration. PHP starts in any case.
func (p *program) becomePlainPHP(args []string) error {
	if os.Getenv(socketEnv) != "" {
		return p.execPHP(args, nil)
	}
	if socket := programs.AncestorsVariable(socketEnv); socket != "" {
		return p.execPHP(args, []string{socketEnv + "=" + socket})
	}
	env, _ := configuredEnv(config.Options{}) // after an error, the extension looks for the node
	return p.execPHP(args, env)
}

// nodeEnv returns the variables that connect PHP, and the php that it finds in PATH, to the node of a configuration.
func nodeEnv(c *config.Config) []string {
	env := []string{socketEnv + "=" + c.Node.Socket}
	if _, err := os.Stat(c.Node.Socket); err != nil {
		return env // the launcher of a node that has stopped may name programs that are gone
	}
	if path, err := (programs.Bin{Data: c.Node.DataDir, App: c.PHP.App}).FirstIn(os.Getenv("PATH")); err == nil {
		env = append(env, "PATH="+path)
	}
	return env
}

// execPHP replaces this process by php. set overrides variables of the environment.
func (p *program) execPHP(args, set []string) error {
	php, err := p.deps.PHP()
	if err != nil {
		return err
	}

	name := cmp.Or(php.Name, php.Binary)
	env := os.Environ()
	for _, variable := range append(set, "PHP_BINARY="+name) {
		key, _, _ := strings.Cut(variable, "=")
		env = slices.DeleteFunc(env, func(kv string) bool { return strings.HasPrefix(kv, key+"=") })
		env = append(env, variable)
	}

	argv := append([]string{name, "-d", "extension=" + php.Extension}, args...)
	if err := p.exec(php.Binary, argv, env); err != nil {
		return fmt.Errorf("start %s: %w", php.Binary, err)
	}
	return nil
}
