package config

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"pogod/internal/deployment"
	"pogod/internal/lists"
	"pogod/internal/parse"
)

// SupervisorFile is the usual name of the file of "pogod work".
const SupervisorFile = "pogod-work.toml"

// The limits of a supervisor.
const (
	MaxCommands = 100
	maxQueuesOf = 64 // a command; no remote worker takes more

	// A silent supervisor's jobs stay for at least this, which leaves it the time to find another node.
	leastFreeAfter, mostFreeAfter = 20 * time.Second, 24 * time.Hour
)

const supervisorTable = "[supervisor]"

// Supervisor is the configuration of "pogod work".
type Supervisor struct {
	FreeJobsAfter time.Duration // 0: never
	StopTimeout   time.Duration
	IdleTimeout   time.Duration
	HangTimeout   time.Duration // 0: never
	Commands      []Command
	Budgets       Budgets

	Dir  string // where the application is; absolute, and symbolic links in it are not followed
	File string // in Dir; "": the command line has the command
}

// Command is one [[worker]] of a Supervisor.
type Command struct {
	Name         string
	Line         string   // for /bin/sh
	Args         []string // in place of Line; no file has them
	Directory    string   // may be relative to Supervisor.Dir, until Complete
	Env          map[string]string
	Queues       []string // none: those that its processes are seen to take
	Processes    int
	MaxProcesses int    // 0: as Processes
	Budget       string // "": none
	WorkAhead    bool
}

func (s *Supervisor) keys() []key {
	return []key{
		row("free_jobs_after", duration(&s.FreeJobsAfter, 0, lasting(0, mostFreeAfter)), Restart,
			"If no node hears of this machine for so long, its jobs go to other workers. A job may then run twice at "+
				"once. At least 20s; with 0s, they wait for the end of their leases. A change needs a restart."),
		row("stop_timeout", duration(&s.StopTimeout, time.Hour, lasting(0, 24*time.Hour)), Live,
			"How long jobs may go on after SIGTERM. Their processes are killed then."),
		row("idle_timeout", duration(&s.IdleTimeout, 30*time.Second, lasting(100*time.Millisecond, 24*time.Hour)), Live,
			"With max_processes: how long a process must be unneeded before it is retired."),
		row("hang_timeout", duration(&s.HangTimeout, 5*time.Minute, lasting(0, 24*time.Hour)), Live,
			"A PHP worker that does nothing for so long, outside a job and while jobs wait, is replaced. 0s: never."),
	}
}

func (c *Command) keys() []key {
	return []key{
		row("name", text(&c.Name, defaultName, aUniqueName), Live, "Its name in the dashboard, notices and the log."),
		row("command", text(&c.Line, "", must("a line for /bin/sh", checkCommand)), Live,
			"The command of one worker. It must stay in the foreground."),
		row("directory", text(&c.Directory, ".", aPath).within("a directory, relative to the file"), Live,
			"Where the command starts. Links in it are followed anew at each start."),
		row("env", environment(&c.Env), Live, "Variables added to the environment of the command."),
		row("queues", texts(&c.Queues, nil, `["high", "default"]`, checkWatchedQueues).within("at most 64, each once").
			byDefault("those that its processes are seen to take"), Live,
			"With max_processes: the queues or patterns whose jobs add processes. The command must take them itself."),
		row("processes", integer(&c.Processes, 1, between(0, MaxProcesses)), Live,
			"How many processes run the command. 0 needs queues, and max_processes or a budget."),
		row("max_processes", integer(&c.MaxProcesses, 0, between(1, MaxProcesses)).optional("as processes"), Live,
			"Processes are added up to this number while jobs wait, and retired when they are idle."),
		budgetRow(&c.Budget, Live),
		row("work_ahead", boolean(&c.WorkAhead, false), Live,
			"Short jobs of PHP wait neither for the network nor for the disk. If this machine dies or is cut off, "+
				"more jobs spend an attempt."),
	}
}

func checkWatchedQueues(names []string) error {
	if len(names) > maxQueuesOf {
		return fmt.Errorf("must name at most %d queues", maxQueuesOf)
	}
	return eachOnce("queue", names, parse.CheckName)
}

// supervisorSchema returns one table of each kind, with its defaults.
func supervisorSchema() []table {
	return []table{
		listEntry(supervisorTable, 0, new(Supervisor).keys()), listEntry(workerTable, 1, new(Command).keys()),
		(&Budget{Name: anyBudget}).table(Live),
	}
}

// SupervisorKeys is Keys for the file of "pogod work".
func SupervisorKeys() []Key { return describe(supervisorSchema()) }

// NewSupervisor returns the defaults, with one command for these arguments. dir must be absolute.
func NewSupervisor(dir string, args []string) *Supervisor {
	s := &Supervisor{Dir: dir, Commands: make([]Command, 1)}
	setDefaults(slices.Concat(s.keys(), s.Commands[0].keys()))
	s.Commands[0].Args = args
	return s
}

// LoadSupervisor reads a file, whose path may be relative to dir. Call Complete before you use the result.
func LoadSupervisor(dir, file string) (*Supervisor, error) {
	path := resolve(dir, file)
	data, err := read(path)
	if err != nil {
		return nil, fmt.Errorf("the configuration cannot be read: %w", err)
	}

	s := &Supervisor{Dir: filepath.Dir(path), File: path}
	setDefaults(s.keys())
	d := &decoder{
		options: Options{Env: os.LookupEnv}, doc: &document{name: file, dir: s.Dir, data: data}, cfg: &Config{},
		sources: map[place]source{}, names: map[[2]string]bool{},
	}
	if err := d.supervisor(s); err != nil {
		return nil, err
	}
	return s, nil
}

func (d *decoder) supervisor(s *Supervisor) error {
	root, err := parseTOML(d.doc)
	if err != nil {
		return err
	}
	if err := d.expand(root); err != nil {
		return err
	}

	for _, e := range root.entries {
		switch {
		case e.key == "supervisor" && e.val.kind == kindTable:
			err = d.supervisorTable(table{header: supervisorTable, keys: s.keys()}, e.val)
			if wrong := checkFreeAfter(s.FreeJobsAfter); err == nil && wrong != nil {
				err = fault(e.val.spanOf("free_jobs_after"), "%s free_jobs_after %v", supervisorTable, wrong)
			}
		case e.key == "worker" && e.val.isTables():
			err = e.val.each(func(v *value) error { return d.command(s, v) })
		case e.key == "worker":
			err = fault(e.at, `"worker" is a list of tables: write %s`, workerTable)
		case e.key == "budget":
			err = d.budgets(&s.Budgets, e, d.supervisorTable)
		default:
			err = fault(e.at, `%q does not belong here: the file of "pogod work" has only %s, %s and [budget.NAME], `+
				"and is not the node's pogod.toml", e.key, supervisorTable, workerTable)
		}
		if err != nil {
			return err
		}
	}

	if len(s.Commands) == 0 {
		return fault(span{doc: d.doc}, `there is no %s: add one, with command = "php artisan queue:work"`, workerTable)
	}

	taken := map[string]int{}
	for i := range s.Commands {
		c := &s.Commands[i]
		if err := d.joinBudget(s.Budgets, taken, i+1, c.Budget, c.Processes, &c.MaxProcesses); err != nil {
			return err
		}
	}
	return nil
}

// supervisorTable is table, but does not refer an unknown key to a section of the node's file.
func (d *decoder) supervisorTable(t table, v *value) error {
	known := lists.Map(t.keys, func(k key) string { return k.name })
	for _, e := range v.entries {
		if !slices.Contains(known, e.key) {
			return fault(e.at, "unknown key %q in %s: %s", e.key, t.header, hint(e.key, known, "the keys are"))
		}
	}
	return d.table(t, v)
}

func (d *decoder) command(s *Supervisor, v *value) error {
	if len(s.Commands) == MaxCommands {
		return fault(v.at, "there may be at most %d %s tables", MaxCommands, workerTable)
	}
	c := appendNew(&s.Commands)
	if err := d.supervisorTable(listEntry(workerTable, len(s.Commands), c.keys()), v); err != nil {
		return err
	}

	switch {
	case c.Line == "":
		return fault(v.at, `%s must have a command, such as command = "php artisan queue:work"`, workerTable)
	case c.Processes == 0 && !c.mayHaveNone():
		return fault(v.spanOf("processes"), "%s processes = 0 needs max_processes, "+
			"and the queues whose jobs start the first process", workerTable)
	case c.Most() < c.Processes:
		return fault(v.spanOf("max_processes"), "%s max_processes must be at least processes (%d)", workerTable, c.Processes)
	}
	return d.unique(v.spanOf("name"), workerTable+" name", c.Name, "a name")
}

func (c *Command) mayHaveNone() bool {
	return (c.MaxProcesses > 0 || c.Budget != "") && len(c.Queues) > 0
}

// Has reports whether a command has that name.
func (s *Supervisor) Has(name string) bool {
	return slices.ContainsFunc(s.Commands, func(c Command) bool { return c.Name == name })
}

// Most returns how many processes the command may have.
func (c *Command) Most() int { return cmp.Or(c.MaxProcesses, c.Processes) }

// Most returns how many processes all commands may have together.
func (s *Supervisor) Most() (total int) {
	byBudget := map[string]int{}
	for i := range s.Commands {
		byBudget[s.Commands[i].Budget] += min(s.Commands[i].Most(), MaxProcesses+1)
	}
	for name, most := range byBudget {
		total += min(most, cmp.Or(s.Budgets.Of(name), most))
	}
	return total
}

func checkFreeAfter(after time.Duration) error {
	if after != 0 && (after < leastFreeAfter || after > mostFreeAfter) {
		return errors.New("must be from 20s to 24h, or 0s for never")
	}
	return nil
}

// Complete checks the settings, and makes all paths absolute. In a release, they lead through its link.
func (s *Supervisor) Complete() (err error) {
	if err := s.check(); err != nil {
		return err
	}

	const stays = "so the workers would stay there after a deployment"
	if s.Dir, err = deployment.Follow(s.Dir); err != nil {
		return fmt.Errorf("%w, %s: write --config LINK/%s, or start in LINK with PWD=LINK", err, stays, SupervisorFile)
	}
	if s.File != "" {
		s.File = filepath.Join(s.Dir, filepath.Base(s.File))
	}
	for i := range s.Commands {
		c := &s.Commands[i]
		if c.Directory, err = deployment.Follow(resolve(s.Dir, c.Directory)); err != nil {
			return fmt.Errorf("%w, %s: write the link into the directory of %s %q", err, stays, workerTable, c.Name)
		}
	}
	return nil
}

// check refuses what the flags may have set wrongly, and what concerns all commands together. It names the flags.
func (s *Supervisor) check() error {
	if err := checkFreeAfter(s.FreeJobsAfter); err != nil {
		return fmt.Errorf("--free-jobs-after %w", err)
	}
	if s.StopTimeout < 0 || s.IdleTimeout <= 0 {
		return errors.New("--stop-timeout must not be negative, and --idle-timeout must be above 0s")
	}

	queues := 0
	for i := range s.Commands {
		c := &s.Commands[i]
		if c.Processes < 0 || c.Most() < c.Processes {
			return errors.New("--processes must not be negative, and --max-processes must be at least that")
		}
		if c.Processes == 0 && !c.mayHaveNone() {
			return errors.New("--processes 0 needs --max-processes, and the --queues whose jobs start the first process")
		}
		if err := checkWatchedQueues(c.Queues); err != nil {
			return fmt.Errorf("--queues %w", err)
		}
		queues += len(c.Queues)
	}

	if s.Most() > MaxProcesses || queues > MaxProcesses {
		return fmt.Errorf("one supervisor may have %d processes in all, and name as many queues", MaxProcesses)
	}
	return nil
}
