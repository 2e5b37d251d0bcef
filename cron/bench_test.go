package cron_test

import (
	"fmt"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
)

// BenchmarkLeader is a second of a leader with many schedules, of which some are due in it.
func BenchmarkLeader(b *testing.B) {
	for _, due := range []int{0, 10, 1000} {
		b.Run(fmt.Sprintf("schedules=10000/due=%d", due), func(b *testing.B) {
			counter, pushed := uint64(0), 0
			env := &cron.Env{Now: start.UnixMilli(), Counter: &counter}
			env.Queues = pushes(func([]byte) (command.Result, error) {
				pushed++
				return command.Result{Code: command.Accepted}, nil
			})
			all := map[string]string{}
			for i := range 10_000 {
				d := cron.Definition{Cron: "0 3 1 1 *", Timezone: "Europe/Lisbon", Queue: "q"}
				if i < due {
					d.Cron = "* * * * * *"
				}
				all[fmt.Sprint(i)] = d.Encode()
			}
			s, p := cron.NewState(), cron.Planner{}
			if err := s.Define(env, all); err != nil {
				b.Fatal(err)
			}
			second := func() {
				for s.Next() <= env.Now {
					for _, step := range p.Plan(s.Due(env.Now, cron.MaxDue), env.Now, "") {
						if r, err := s.Apply(env, &step.Command); err != nil || r.Code != command.Accepted {
							b.Fatal(r, err)
						}
					}
				}
			}
			second()
			for b.Loop() {
				env.Now += time.Second.Milliseconds()
				second()
			}
			if pushed != due*b.N {
				b.Errorf("%d jobs for %d slots", pushed, due*b.N)
			}
		})
	}
}

// BenchmarkAll is what a status costs.
func BenchmarkAll(b *testing.B) {
	counter, all := uint64(0), map[string]string{}
	for i := range 10_000 {
		all[fmt.Sprint(i)] = (&cron.Definition{Every: time.Hour}).Encode()
	}
	s := cron.NewState()
	if err := s.Define(&cron.Env{Counter: &counter}, all); err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		s.All()
	}
}
