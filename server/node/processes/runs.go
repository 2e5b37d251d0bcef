package processes

import (
	"context"
	"maps"

	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/workers"
)

// runWorkers returns a worker for each schedule that this node can run. The leader offers it no others.
func (p *Plan) runWorkers(cfg *config.Config) (all []workers.Worker) {
	for _, s := range cfg.Schedules {
		lacksPHP := s.Command == "" && !p.HasPHP
		if !s.Runs() || s.Processes == 0 || lacksPHP || p.leavesToVoters(&s) {
			continue
		}

		name := definitions.RunQueue(&s)
		worker := workers.Worker{Name: name, Queues: []string{name}, Script: s.Worker, Endless: s.IsEndless()}
		if s.Worker == "" {
			worker.Program = p.program(cfg, &s)
		}
		all = append(all, worker)
	}
	return all
}

func (p *Plan) leavesToVoters(s *config.Schedule) bool { return s.VotersOnly && p.IsWorker }

// program is what is started for each run of a script or a command.
func (p *Plan) program(cfg *config.Config, s *config.Schedule) *workers.Program {
	run := &workers.Program{
		Dir: cfg.PHP.App, Env: assignments(p.runEnv(cfg, s)), Stay: p.stay(s),
		Most: s.Processes, Extra: s.Most() - s.Processes,
	}
	if s.Script != "" {
		run.Args = []string{p.PHP[0], p.PHP[1], s.Script}
	} else {
		// With a trap the shell waits for its program, so the program has time to clean up.
		run.Args = p.shell(`trap "exit 143" TERM; ` + s.Command)
	}
	return run
}

// stay is how a run of the schedule learns whether it may go on. It is nil if the runs must end by themselves.
func (p *Plan) stay(s *config.Schedule) *workers.Stay {
	if !allowsStay(s) {
		return nil
	}

	id, in := s.ID, definitions.RunQueue(s)
	brief := func(ctx context.Context) bool {
		// A schedule counts as failing until a run ends well, so the run after a failure must not stay.
		schedule, _ := p.Schedule(ctx, id) // the run asks again
		return schedule.Paused || !schedule.FailingSince.IsZero() || p.Paused(in)
	}
	return &workers.Stay{Reloads: p.Reloads, Brief: brief, Touch: p.Touch}
}

// allowsStay reports whether a schedule's keys keep their meaning beside a run that does not end.
func allowsStay(s *config.Schedule) bool {
	switch {
	case s.Every == 0 && s.Cron != "* * * * *", len(s.Exclude) > 0: // it would run through the times without a slot
		return false
	case s.Overlap == config.OverlapQueue: // the run that waits would expire, which is a failure
		return s.Expires == 0
	}
	return s.Overlap == config.OverlapSkip // otherwise each slot would stop it, or start another beside it
}

// runEnv returns the environment of runs.
func (p *Plan) runEnv(cfg *config.Config, s *config.Schedule) map[string]string {
	env := p.commandEnv(cfg)
	env["POGO_SCHEDULE"] = s.Name
	if s.AtMostOnce {
		env["POGO_AT_MOST_ONCE"] = "1"
	}
	maps.Copy(env, s.Env)
	return env
}
