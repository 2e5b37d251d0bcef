//go:build !race

package raftfsm_test

import (
	"fmt"
	"reflect"
	"strings"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
)

// step is an entry of a generated log, or the restore of a backup.
type step struct {
	restores bool   // the cluster begins anew from a backup; the step has no entry
	luck     uint64 // a random number, which decides what happens to the replicas

	term   uint64
	time   int64
	lag    command.Lag
	batch  command.Batch // there is none if its Number is 0
	leader []byte        // the leader's own commands

	level   uint64 // of the cluster, before the step
	outcome *raftfsm.Outcome
}

func (s *step) entry() command.Entry {
	e := command.Entry{Time: s.time, Lag: s.lag, Commands: s.leader}
	if s.batch.Number > 0 {
		e.Batch = command.AppendBatch(nil, s.batch)
	}
	return e
}

// answered is a command of a step, with its result.
type answered struct {
	command.Command
	encoded []byte
	result  command.Result
}

// answers returns the commands of the step that have a result.
func (s *step) answers() []answered {
	if s.outcome == nil {
		return nil
	}
	return append(answersTo(s.batch.Commands, s.outcome.Results), answersTo(s.leader, s.outcome.Leader)...)
}

func answersTo(commands []byte, results []command.Result) (all []answered) {
	for _, r := range results {
		a := answered{result: r}
		rest, err := a.Decode(commands)
		if err != nil { // a fuzzed batch has the number of an earlier one, and got its results
			break
		}
		a.encoded = commands[:len(commands)-len(rest)]
		all = append(all, a)
		commands = rest
	}
	return all
}

// describeSteps prints a log for people.
func describeSteps(log []step) string {
	const mostCommands = 20 // of one step
	var b strings.Builder
	for _, s := range log {
		if s.restores {
			fmt.Fprintln(&b, "a backup is restored")
			continue
		}

		fmt.Fprintf(&b, "at %d ms, level %d, term %d, lag %d, batch %d/%d\n",
			s.time-firstTime, s.level, s.term, s.lag, s.batch.Session, s.batch.Number)
		answers := s.answers()
		for _, a := range answers[:min(len(answers), mostCommands)] {
			_, name := command.Describe(command.AppendEntry(nil, command.Entry{Commands: a.encoded}))
			fmt.Fprintf(&b, "    %s: %s => %s\n", name, describeFields(a.Command), describeFields(a.result))
		}
		if len(answers) > mostCommands {
			fmt.Fprintf(&b, "    and %d more\n", len(answers)-mostCommands)
		}
	}
	return b.String()
}

// describeFields prints the fields of a struct that are set.
func describeFields(record any) string {
	var set []string
	for field, value := range reflect.ValueOf(record).Fields() {
		if !value.IsZero() {
			set = append(set, fmt.Sprintf("%s=%.2000s", field.Name, describeField(field.Name, value.Interface())))
		}
	}
	return "{" + strings.Join(set, " ") + "}"
}

func describeField(name string, value any) string {
	switch name {
	case "Definitions":
		return describeDefinitions(value.([]byte))
	case "Options":
		o, err := command.DecodeOptions(fmt.Appendf(nil, "%s", value))
		if err != nil {
			return err.Error()
		}
		return describeFields(*o)
	}

	switch v := value.(type) {
	case []byte:
		return fmt.Sprintf("%dB", len(v))
	case string:
		return fmt.Sprintf("%q", v)
	}
	return fmt.Sprintf("%+v", value)
}

func describeDefinitions(encoded []byte) string {
	d, err := queue.DecodeDefinitions(encoded)
	if err != nil {
		return err.Error()
	}

	named := map[string]string{"(default)": describeFields(d.Default)}
	for name, def := range d.Queues {
		named[name] = describeFields(def)
	}
	for id, encoded := range d.Schedules {
		def, _ := cron.Decode(encoded) // the generator has checked it
		named[id] = describeFields(def)
	}
	return fmt.Sprint("AutoCreate=", d.AutoCreate, " ", named)
}
