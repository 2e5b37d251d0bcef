package scaffold

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"pogod/server/config"
)

const (
	outboxScript   = "outbox-worker.php"
	doctrineBundle = "doctrine/doctrine-bundle"
	fallbackKey    = "outbox_fallback"
)

//go:embed files/outbox-worker.php
var outboxWorker string

var (
	connectionName = regexp.MustCompile(`^[\w.]+$`)
	outboxSetting  = regexp.MustCompile(`(?m)^[^#\n]*\boutbox\b`)
)

const sweeperTable = `
[[worker]]
name = "outbox" # takes no job: it pushes the messages that were left behind in the outbox
script = "` + outboxScript + `"
processes = 1
queues = ["pogod-outbox"]
`

// OfferOutbox adds a note for a Symfony application that could have an outbox, and has none.
func (p *Plan) OfferOutbox() {
	if p.UsesBundle && p.requires(doctrineBundle) && !p.Has(outboxScript) {
		p.Notes = append(p.Notes, `A dispatch is not part of Doctrine's transaction. To make it so, run `+
			`"pogod init --outbox".`)
	}
}

// AddOutbox plans the outbox of a Symfony application, for a connection of Doctrine: the setting, and the sweeper with
// its script. What exists stays as it is.
func (p *Plan) AddOutbox(connection string) error {
	if err := p.checkOutbox(connection); err != nil {
		return err
	}

	p.addOutbox([]string{connection})
	return nil
}

func (p *Plan) addOutbox(connections []string) {
	p.setOutbox(connections)
	p.create(outboxScript, strings.ReplaceAll(outboxWorker, usualKernel, p.kernelClass()))
	p.addSweeper()

	table := "php bin/console pogod:outbox --setup"
	if p.requires("doctrine/doctrine-migrations-bundle") && p.requires("doctrine/orm") {
		table = "php bin/console doctrine:migrations:diff && php bin/console doctrine:migrations:migrate"
	}
	p.note("Create the outbox's table before the next dispatch:\n  %s", table)
}

func (p *Plan) checkOutbox(connection string) error {
	switch {
	case p.Kind == Laravel:
		return errors.New(`--outbox is for Symfony: in Laravel, "artisan pogod:install" offers the outbox`)
	case p.Kind == Empty: // as after "--outbox orders", which names a directory
		return fmt.Errorf("--outbox needs an application in %q: to name a connection, write --outbox=NAME", p.Dir)
	case !p.UsesBundle:
		return errors.New("--outbox needs Symfony 6.4 or later, with symfony/messenger and symfony/runtime")
	case !p.requires(doctrineBundle):
		return errors.New(`--outbox needs Doctrine: run "composer require ` + doctrineBundle + `" first`)
	case !p.requires("pogod/pogod"): // without the bundle, Symfony would refuse the setting
		return errors.New(`--outbox needs the package pogod/pogod: "pogod init" says how to install it`)
	case !connectionName.MatchString(connection):
		return fmt.Errorf(`--outbox takes one connection of Doctrine, such as "default", not %q`, connection)
	}
	return nil
}

func (p *Plan) requires(name string) bool {
	_, ok := p.packages()[name]
	return ok
}

// setOutbox plans a file with the setting, unless one of pogod's files has it.
func (p *Plan) setOutbox(connections []string) {
	for _, pattern := range []string{packagesDir + "/*", packagesDir + "/*/*"} {
		files, _ := fs.Glob(os.DirFS(p.Dir), pattern) // the patterns are right
		for _, file := range files {
			if strings.Contains(file, "pogod") && outboxSetting.MatchString(textOf(p.Dir, file)) {
				p.Notes = append(p.Notes, file+" names the outbox's connection already, and stays as it is.")
				return
			}
		}
	}

	file := packagesDir + "/pogod.yaml"
	if p.Has(file) {
		file = packagesDir + "/pogod_outbox.yaml"
	}

	names := "'" + strings.Join(connections, "', '") + "'"
	if len(connections) > 1 {
		names = "[" + names + "]"
	}
	text := "pogod:\n    outbox: " + names + " # a dispatch is part of this connection's transaction\n"
	text += "    " + fallbackKey + ": true # without the table, a message waits for the commit in memory\n"
	p.create(file, text)
}

// addSweeper plans the sweeper's [[worker]], unless pogod.toml has it. The configuration stays the last change.
func (p *Plan) addSweeper() {
	sweeps := func(w config.Worker) bool {
		return strings.HasSuffix(w.Script, outboxScript) || w.Name == "outbox"
	}
	if c, err := p.draft(""); err == nil && slices.ContainsFunc(c.Workers, sweeps) {
		return
	}

	change := Change{Path: config.DefaultFile, Append: true}
	if i := slices.IndexFunc(p.Changes, Change.configures); i >= 0 {
		change = p.Changes[i]
		p.Changes = slices.Delete(p.Changes, i, i+1)
	} else if _, err := p.draft(sweeperTable); err != nil {
		p.note("Add to the workers in %s, where a node would refuse it in this form:%s", change.Path, sweeperTable)
		return
	}
	change.Text += sweeperTable
	p.Changes = append(p.Changes, change)
}
