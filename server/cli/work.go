package cli

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/dotenv"
	"pogod/server/cli/local"
	"pogod/server/cli/remote"
	"pogod/server/config"
	"pogod/server/work"
)

// workFlags are the flags of "pogod work".
type workFlags struct {
	file          string
	check, reload bool
	workAhead     bool

	processes, maxProcesses                 int
	queues                                  []string
	freeJobsAfter, stopTimeout, idleTimeout time.Duration
}

func workCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "work [-- COMMAND...]",
		Short: "Run remote workers, and scale, restart and end them",
		Long: `work is a supervisor for remote workers in any language. It runs the command after "--",
or those of ` + config.SupervisorFile + `. It stores no job, and needs only POGOD_URL and a POGOD_TOKEN
with the role app. It reads them from the environment, or else from the application's .env.

It adds processes while jobs wait, and restarts those that exit. It kills a process whose
job is cancelled, or is 10 seconds past its time-out. The job of a process that has died
is given back at once. For all that, a worker must call itself by the POGOD_WORKER_NAME
that it is given, as pogod's PHP packages do. What a process has started ends with it.

On SIGTERM, SIGINT, SIGQUIT or SIGHUP, the processes get no further job. Each gets SIGTERM
when its job is done, or 10 seconds before --stop-timeout. Another signal, a second or
more after the first, kills them.

The processes print to standard output, and the supervisor's log is on standard error.
It reads the file again when the link to its release is switched, whenever it starts a
process, and at --reload. New numbers count at once. A new command, env or release
replaces one process, and the others when that has run for 10 seconds. Each finishes its
job. A bad file changes nothing.

--check exits with 1 unless the supervisor runs, answers, and has no command that keeps
crashing. An outage of the nodes does not fail it. --check and --reload ask the supervisor
of --config, or else that of this directory's application, or else all of this user.

The file has these keys. Flags override those of [supervisor].
` + describeSupervisorKeys(),
		Example: `  pogod work -- php artisan queue:work
  pogod work --max-processes 10 --free-jobs-after 1m -- php bin/console messenger:consume async
  pogod work --config /srv/shop/current/` + config.SupervisorFile + `
  pogod work --check`,
	}

	var f workFlags
	defaults, flags := config.NewSupervisor("/", nil), cmd.Flags()
	flags.StringVar(&f.file, "config", "", "the `file` with the commands (default "+config.SupervisorFile+")")
	flags.BoolVar(&f.check, "check", false, "only ask the running supervisor whether it is well")
	flags.BoolVar(&f.reload, "reload", false, "only have the running supervisor read its file again")
	cmd.MarkFlagsMutuallyExclusive("check", "reload")
	flags.IntVar(&f.processes, "processes", 1, "how many `processes` run the command")
	flags.IntVar(&f.maxProcesses, "max-processes", 0, "add processes up to this `number` while jobs wait")
	flags.StringSliceVar(&f.queues, "queues", nil, "the `queues` whose jobs add processes (default: all that it takes)")
	flags.BoolVar(&f.workAhead, "work-ahead", false, "fetch and ack short jobs in batches; see work_ahead")
	flags.DurationVar(&f.freeJobsAfter, "free-jobs-after", 0, "free the jobs if no node hears of this machine for this `time`")
	flags.DurationVar(&f.stopTimeout, "stop-timeout", defaults.StopTimeout, "the `time` that jobs have after SIGTERM")
	flags.DurationVar(&f.idleTimeout, "idle-timeout", defaults.IdleTimeout, "retire a process that is unneeded for this `time`")
	_ = cmd.MarkFlagFilename("config", "toml") // fails only for a flag that does not exist

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 && cmd.ArgsLenAtDash() != 0 {
			return console.Usage(`put "--" before the command, as in: pogod work -- php artisan queue:work`)
		}
		return nil
	}
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return fmt.Errorf(`%w; the worker's own command goes behind "--"`, flagError(cmd, err))
	})
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		dir, err := os.Getwd()
		switch {
		case err != nil:
			return fmt.Errorf("the working directory is not known: %w", err)
		case f.check:
			return work.Check(con.Stdout, f.target(dir))
		case f.reload:
			return work.Reload(con.Stdout, f.target(dir))
		}

		s, err := f.supervisor(cmd, args, dir, f.file)
		if err != nil {
			return err
		}
		if len(args) > 0 {
			if _, err := exec.LookPath(args[0]); err != nil {
				return console.Usage("the command cannot be run: %v", err)
			}
		}
		return supervise(con, s, func() (*config.Supervisor, error) { return f.supervisor(cmd, args, s.Dir, s.File) })
	}
	return cmd
}

func describeSupervisorKeys() string {
	var text strings.Builder
	table := ""
	for _, k := range config.SupervisorKeys() {
		if k.Table != table {
			table = k.Table
			text.WriteString("\n  " + table + "\n")
		}

		line := fmt.Sprintf("    %-16s", k.Name)
		for word := range strings.FieldsSeq(k.Meaning + " Default: " + k.Default + ".") {
			if len(line)+len(word) >= 90 {
				text.WriteString(line + "\n")
				line = strings.Repeat(" ", 20)
			}
			line += " " + word
		}
		text.WriteString(line + "\n")
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// target returns which supervisors a command in dir means.
func (f *workFlags) target(dir string) work.Target {
	isHere := func(name string) bool { return local.Exists(filepath.Join(dir, name)) }
	switch {
	case f.file != "":
		file, _ := filepath.Abs(f.file) // the working directory is known
		return work.Target{File: file}
	case slices.ContainsFunc([]string{config.SupervisorFile, "composer.json", "artisan", "bin/console"}, isHere):
		return work.Target{Dir: dir}
	}
	return work.Target{}
}

// supervisor returns the configuration that the file, the flags and the command give. file may be "".
func (f *workFlags) supervisor(cmd *cobra.Command, args []string, dir, file string) (s *config.Supervisor, err error) {
	changed := cmd.Flags().Changed

	switch {
	case len(args) > 0 && changed("config"):
		return nil, console.Usage("give either a command or --config")
	case len(args) > 0:
		s = config.NewSupervisor(dir, args)
		c := &s.Commands[0]
		c.Processes, c.MaxProcesses, c.Queues = f.processes, f.maxProcesses, f.queues
		c.WorkAhead = f.workAhead
	case slices.ContainsFunc([]string{"processes", "max-processes", "queues", "work-ahead"}, changed):
		return nil, console.Usage(`--processes, --max-processes, --queues and --work-ahead need a command behind "--"; ` +
			"in a file, each [[worker]] has its own")
	case file == "" && !local.Exists(config.SupervisorFile):
		return nil, console.Usage(`there is no %s here: give a command, as in "pogod work -- php artisan queue:work"`,
			config.SupervisorFile)
	default:
		if s, err = config.LoadSupervisor(dir, cmp.Or(file, config.SupervisorFile)); err != nil {
			return nil, err
		}
	}

	override := func(flag string, setting *time.Duration, value time.Duration) {
		if changed(flag) {
			*setting = value
		}
	}
	override("free-jobs-after", &s.FreeJobsAfter, f.freeJobsAfter)
	override("stop-timeout", &s.StopTimeout, f.stopTimeout)
	override("idle-timeout", &s.IdleTimeout, f.idleTimeout)
	if err := s.Complete(); err != nil {
		return nil, console.Usage("%v", err)
	}
	return s, nil
}

func supervise(con *console.Console, s *config.Supervisor, reload func() (*config.Supervisor, error)) error {
	// Containers inherit SIGQUIT as their stop signal from php-fpm. With nohup, SIGHUP stays ignored.
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGQUIT)
	if !signal.Ignored(syscall.SIGHUP) {
		signal.Notify(signals, syscall.SIGHUP)
	}
	defer signal.Stop(signals)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // a reader of the output that is gone must end no job

	debug.SetGCPercent(25) // its heap is tiny, and Go would let garbage grow to 4 MiB

	return work.Run(work.Config{
		Supervisor: s, Reload: reload, Access: accessOf, Release: releaseOf,
		Signals: signals, Output: con.Stdout, Log: con.Stderr,
	})
}

// accessOf reads the .env of the first command, because all must reach the same nodes.
func accessOf(s *config.Supervisor) (work.Access, error) {
	first := &s.Commands[0]
	access, err := remote.OfApplication(first.Directory, variablesOf(first).Get)
	if _, missing := os.Stat(first.Directory); err != nil && missing != nil {
		err = fmt.Errorf("the first command's directory, with its .env, cannot be read: %w", missing)
	}
	return work.Access(access), err
}

// releaseOf returns "" if the release is not known, or if the nodes would refuse its name.
func releaseOf(c *config.Command) api.ReleaseName {
	name, err := variablesOf(c).Get(api.ReleaseEnv)
	if name = strings.TrimSpace(name); name == "" && err == nil {
		name, err = filepath.EvalSymlinks(c.Directory)
	}
	if _, ok := api.ReleaseName(name).Check(); !ok || err != nil {
		return ""
	}
	return api.ReleaseName(name)
}

// variablesOf returns what a command finds, but the supervisor's own POGOD_ variables go before the command's.
func variablesOf(c *config.Command) *dotenv.Variables {
	environment := dotenv.Environment()
	for name, value := range c.Env {
		if environment[name] == "" || !strings.HasPrefix(name, "POGOD_") {
			environment[name] = value
		}
	}
	return dotenv.Read(c.Directory, c.Line+strings.Join(c.Args, " "), environment)
}
