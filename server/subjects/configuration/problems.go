package configuration

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

var (
	definedElsewhere = &subjects.Kind{
		Name: "definitions_differ", Over: "the queues match this node's configuration again", LogsChanges: true,
	}
	restart  = &subjects.Kind{Name: "restart_needed"}
	replaced = &subjects.Kind{Name: "programs_replaced", Over: "the programs on the disk are those that run again"}
	misfit   = &subjects.Kind{Name: "role_misfit"}
)

func (s *subject) problems() (all []subjects.Problem) {
	if text, advice := s.Definitions.Problem(); text != "" {
		all = append(all, subjects.Problem{Kind: definedElsewhere, Text: text, Advice: advice})
	}
	if keys := s.RestartFor(); len(keys) > 0 {
		text := strings.Join(keys, ", ") + " changed in the configuration, which needs a restart"
		all = append(all, subjects.Problem{Kind: restart, Text: text, Advice: "restart the node when convenient"})
	}
	if paths := s.Replaced(); len(paths) > 0 {
		text := fmt.Sprintf("programs were replaced or removed on the disk (%s): the node keeps those "+
			"that it started with", strings.Join(paths, ", "))
		all = append(all, subjects.Problem{Kind: replaced, Text: text, Advice: "restart it to use the new version"})
	}
	if s.Misfit != "" {
		all = append(all, subjects.Problem{Kind: misfit, Text: s.Misfit})
	}
	return append(all, s.ofMachine.Get()...)
}

// machineEvery is how often the machine is checked.
const machineEvery = 10 * time.Second

func (s *subject) checkMachine() {
	if time.Since(s.probed) < machineEvery {
		return
	}
	s.probed = time.Now()

	var all []subjects.Problem
	for _, f := range s.Machine() {
		if f.Level != api.OK {
			s.checks[f.Check] = cmp.Or(s.checks[f.Check], &subjects.Kind{Name: api.OfMachine, About: f.Check})
			all = append(all, subjects.Problem{ // one check may have several findings
				Kind: s.checks[f.Check], Name: f.Text, Level: f.Level, Text: f.Text, Advice: f.Advice,
				Public: `"pogod doctor" has a finding about the ` + f.Check,
			})
		}
	}
	s.ofMachine.Set(all)
}
