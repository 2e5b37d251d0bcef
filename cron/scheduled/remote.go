package scheduled

import (
	"math"
	"strings"
	"time"
)

// A remote scheduler is one that pogod does not start, such as schedule:run under cron. It takes the place of a
// schedule, and exists while it has tasks. It has no jobs and no session, and may run on several machines at once. So
// only its own reports end its runs.

// remotePrefix begins the name of a remote scheduler, which is also its id. No [[schedule]] has a '/' in either.
const remotePrefix = "remote/"

// Remote returns the schedule of the remote scheduler that has given itself this name.
func Remote(name string) string { return remotePrefix + name }

func isRemote(schedule string) bool { return strings.HasPrefix(schedule, remotePrefix) }

// longestRemoteWork is how long a remote run without an end excuses other tasks. Its process may have been killed.
const longestRemoteWork = time.Hour

// describe is World.Schedule, also for a remote scheduler.
func (s *State) describe(schedule string) (name string, paused, ok bool) {
	if isRemote(schedule) {
		return schedule, false, s.world.HasRemoteSchedulers()
	}
	return s.world.Schedule(schedule)
}

// Due returns when the next Tick is due, or math.MaxInt64. A remote scheduler that has stopped writes no entries.
// Without Ticks, that would look like an outage of a quiet cluster, and no task would become overdue.
func (s *State) Due() int64 {
	for schedule := range s.bySchedule {
		if isRemote(schedule) {
			return s.world.Now() + shortestOutage.Milliseconds()/2
		}
	}
	return math.MaxInt64
}
