package config

import (
	"errors"
	"strings"
	"time"
)

// MaxDaemons is the largest number of [[daemon]] tables.
const MaxDaemons = 100

// Daemon is one [[daemon]]: a command that the node keeps running.
type Daemon struct {
	Name        string
	Command     string
	Directory   string // need not exist
	Env         map[string]string
	StopSignal  string // its name without SIG
	StopTimeout time.Duration
	StdinOpen   bool
}

// daemon decodes one [[daemon]].
func (d *decoder) daemon(v *value) error {
	if len(d.cfg.Daemons) == MaxDaemons {
		return fault(v.at, "there may be at most %d [[daemon]] tables", MaxDaemons)
	}
	daemon := appendNew(&d.cfg.Daemons)
	if err := d.table(listEntry(daemonTable, len(d.cfg.Daemons), daemon.keys()), v); err != nil {
		return err
	}

	switch {
	case daemon.Name == "":
		return fault(v.at, `[[daemon]] must have a name, such as name = "pulse"`)
	case daemon.Command == "":
		return fault(v.at, `[[daemon]] must have a command, such as command = "php artisan pulse:check"`)
	}
	return d.unique(v.spanOf("name"), "[[daemon]] name", daemon.Name, "a name")
}

// stopSignal takes the names that supervisor does, with or without SIG.
func stopSignal(to *string) field {
	r := oneOf("TERM", "INT", "QUIT", "HUP", "USR1", "USR2", "KILL")
	return newField(to, "TERM", "string", r.words, func(d *decoder, key string, v *value) error {
		*to = strings.TrimPrefix(strings.ToUpper(strings.TrimSpace(v.text)), "SIG")
		return d.refuse(key, v, r.check(*to))
	}).only(kindString, "a string in quotes")
}

func checkCommand(line string) error {
	switch {
	case strings.TrimSpace(line) == "":
		return errors.New("must not be empty")
	case strings.ContainsRune(line, 0):
		return errors.New("must have no NUL character")
	}
	return nil
}
