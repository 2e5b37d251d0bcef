package schedules

import (
	"time"

	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	scheduleFired = metrics.Counter("cluster_schedule_fired", "Slots of the schedule whose job was pushed.",
		"schedule")
	scheduleMissed = metrics.Counter("cluster_schedule_missed", "Slots of the schedule that had no job.", "schedule")
	scheduleLate   = metrics.Gauge("cluster_schedule_lateness_seconds",
		"How long after its slot the schedule's last job was pushed; absent before the first.", "schedule")
	scheduleNext = metrics.Gauge("cluster_schedule_next_timestamp_seconds",
		"The next slot of the schedule, which is in the past while it is due; "+
			"absent if there is none, or the schedule is paused.", "schedule")
	scheduleRefused = metrics.Gauge("cluster_schedule_refused",
		"1 while the job of a slot that is due cannot be pushed.", "schedule")
	scheduleTroubled = metrics.Gauge("cluster_schedule_troubled_tasks",
		"Its scheduled tasks that fail, hang or are overdue.", "schedule")
	scheduleSkipped = metrics.Counter("cluster_schedule_skipped", "Slots left out for overlap or a unique key.",
		"schedule")
	scheduleFailed = metrics.Counter("cluster_schedule_failed", "Runs that failed with no retry left.", "schedule")
	scheduleTook   = metrics.Gauge("cluster_schedule_duration_seconds", "How long the last run took, if any.",
		"schedule")
	scheduleFailing = metrics.Gauge("cluster_schedule_failing_since_timestamp_seconds",
		"When the first run failed after the last successful one; absent if none has.", "schedule")
	schedulesUncomputable = metrics.Gauge("schedules_uncomputable",
		"Schedules whose slots this node cannot compute. They do not fire while it leads.")
)

func putMetrics(s metrics.Sink, st *api.Status) {
	uncomputable := 0.0
	for _, x := range st.Schedules {
		s.Put(scheduleFired, float64(x.Fired), x.Name)
		s.Put(scheduleMissed, float64(x.Missed), x.Name)
		if x.LastSlot != nil {
			s.Put(scheduleLate, float64(x.LateMS)/1000, x.Name)
		}
		s.Moment(scheduleNext, x.NextAt, time.Second, x.Name)
		s.Put(scheduleRefused, metrics.Flag(x.Refused != ""), x.Name)

		s.Put(scheduleSkipped, float64(x.Skipped), x.Name)
		s.Put(scheduleFailed, float64(x.Failed), x.Name)
		s.Put(scheduleTroubled, float64(x.TroubledTasks), x.Name)
		if x.LastRun != nil {
			s.Put(scheduleTook, float64(x.LastRun.DurationMS)/1000, x.Name)
		}
		s.Moment(scheduleFailing, x.FailingSince, time.Second, x.Name)
		uncomputable += metrics.Flag(x.Uncomputable != "")
	}
	s.Put(schedulesUncomputable, uncomputable)
}
