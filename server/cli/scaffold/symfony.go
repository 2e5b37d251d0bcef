package scaffold

import (
	_ "embed"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pogod/server/config"
)

const (
	bundleClass = `Pogod\Symfony\PogodSymfonyBundle`
	bundlesFile = "config/bundles.php"
	usualKernel = `App\Kernel`
)

var (
	//go:embed files/messenger-worker.php
	messengerWorker string
	//go:embed files/symfony-scheduler.toml
	symfonyScheduler string
)

// beforeBundle matches the versions of Symfony that the bundle does not support.
var beforeBundle = regexp.MustCompile(`^v?([2-5]|6\.[0-3])\.`)

// symfonyJobs plans how a Symfony application runs its jobs, and what is left for the user to edit.
func (p *Plan) symfonyJobs() jobs {
	packages := p.packages()
	has := func(name string) bool { _, ok := packages[name]; return ok }

	plain := plainJobs()
	switch {
	case !p.Has(bundlesFile) || beforeBundle.MatchString(packages["symfony/framework-bundle"]):
		plain.note = "pogod's bundle needs Symfony 6.4 or later. Pages run as they are. Push with pogo_queue_push(), " +
			"and handle the jobs in " + workerScript + "."
		return plain
	case !has("symfony/messenger"), !has("symfony/runtime") && !p.Has("vendor/autoload_runtime.php"):
		plain.note = workerScript + ` handles the jobs of pogo_queue_push(). For Messenger, run "composer require ` +
			`symfony/messenger symfony/runtime", remove that script and pogod.toml, and run "pogod init" again.`
		return plain
	}

	p.UsesBundle = true
	flexWillAdd := has("symfony/flex") && !has("pogod/pogod")
	if !flexWillAdd && !strings.Contains(p.read(bundlesFile), bundleClass) {
		p.Edits = append(p.Edits, "add to "+bundlesFile+": "+bundleClass+"::class => ['all' => true],")
	}

	p.setIfNew("pogod_steps.yaml", strictSteps)
	p.setIfNew("pogod_log.yaml", jobLog)
	p.setIfNew("pogod_work.yaml", consumeAhead)

	j := jobs{
		script: strings.ReplaceAll(messengerWorker, usualKernel, p.kernelClass()),
		tables: messengerTables(p.messengerQueues()),
	}
	if has("symfony/scheduler") {
		j.tables += "\n" + strings.TrimLeft(symfonyScheduler, "\n")
	}

	if p.Has(workerScript) && !strings.Contains(p.read(workerScript), `Pogod\Symfony\Worker`) {
		p.Notes = append(p.Notes, workerScript+" is not the bundle's script, and stays as it is. For Messenger, "+
			`rename it and pogod.toml, and run "pogod init" again.`)
	}
	return j
}

const strictSteps = `when@test:
    pogod:
        steps_strict: true # a step must flush and commit its own changes
`

const jobLog = `pogod:
    # From this level on, a job's page shows what it has logged; false: nothing.
    job_log: info
`

const consumeAhead = `parameters:
    # Short messages of messenger:consume do not wait for the disk while its node runs alone.
    env(POGOD_WORK_AHEAD): auto
`

// setIfNew plans a file of the bundle's configuration, for a new installation that has the bundle.
func (p *Plan) setIfNew(name, text string) {
	file := packagesDir + "/" + name
	if p.Has(config.DefaultFile) || p.Has(file) || !p.hasBundle() {
		return
	}
	p.create(file, text)
}

func messengerTables(q queues) string {
	text := `
[queue]
auto_create = true
max_payload_bytes = 15_000_000 # a mail has its attachments in it
`
	for _, name := range q.parked {
		text += "\n" + config.TableHeader("[queue."+name+"]") +
			"\nparked = true # a failure transport: its messages wait for messenger:failed:retry\n"
	}

	var differences string
	for _, environment := range slices.Sorted(maps.Keys(q.elsewhere)) {
		differences += "# " + needs(environment, q.elsewhere[environment]) + "\n"
	}
	worker := `[[worker]]
script = "` + workerScript + `"
queues = ` + config.TOML(q.served) + ` # of Messenger's transports, the most urgent first
memory_limit = "-1" # as on the command line
` + workAhead + "\n"

	switch {
	case len(q.served) > 0:
		return text + "\n" + differences + worker
	case differences != "":
		return text + "\n" + differences + "# " + strings.Replace(worker, "\n", "\n# ", strings.Count(worker, "\n")-1)
	}
	return text
}

// read returns a file's text, or "" if it cannot be read.
func (p *Plan) read(path string) string {
	text, _ := os.ReadFile(filepath.Join(p.Dir, path))
	return string(text)
}

// packages returns the application's Composer packages by name, with the versions of those that are locked.
func (p *Plan) packages() map[string]string {
	var doc struct {
		Require, Provide map[string]string
		Packages         []struct{ Name, Version string }
	}
	for _, file := range []string{"composer.json", "composer.lock"} {
		_ = json.Unmarshal([]byte(p.read(file)), &doc) // Composer reports a broken file
	}

	all := map[string]string{}
	for _, named := range []map[string]string{doc.Require, doc.Provide} {
		for name := range named {
			all[name] = ""
		}
	}
	for _, locked := range doc.Packages {
		all[locked.Name] = locked.Version
	}
	return all
}

var (
	newKernel = regexp.MustCompile(`\bnew\s+([\w\\]*Kernel)\s*\(`)
	useClass  = regexp.MustCompile(`\buse\s+\\?((?:\w+\\)*(\w+))(?:\s+as\s+(\w+))?\s*;`)
)

// kernelClass returns the full name of the class that bin/console boots.
func (p *Plan) kernelClass() string {
	console := p.read("bin/console")
	made := newKernel.FindStringSubmatch(console)
	if made == nil {
		return usualKernel
	}

	for _, use := range useClass.FindAllStringSubmatch(console, -1) {
		if full, short, alias := use[1], use[2], use[3]; alias == made[1] || alias == "" && short == made[1] {
			return full
		}
	}
	return made[1]
}
