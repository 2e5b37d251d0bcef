package doctor

import (
	"fmt"
	"time"

	"pogod/server/api"
)

// ofSchedules warns about the schedules that are paused, fail, or have missed a slot.
func ofSchedules(all []api.Schedule) (found []Finding) {
	for i := range all {
		s := &all[i]
		text, advice := troubleOf(s)
		if text == "" {
			continue
		}

		if len(found) == mostNamed {
			more := Finding{Check: "schedules", Level: Warning, Text: "more schedules need attention"}
			more.Advice = `"pogod cron ls" shows all`
			return append(found, more)
		}
		found = append(found, Finding{Check: "schedule " + s.Name, Level: Warning, Text: text, Advice: advice})
	}
	return found
}

// troubleOf returns "" for a schedule that works.
func troubleOf(s *api.Schedule) (text, advice string) {
	switch {
	case s.Paused:
		return "it is paused, so it starts no run", `"pogod cron resume ` + s.Name + `" fires it again`
	case s.FailingSince != nil:
		return "it has been failing since " + s.FailingSince.Format(time.RFC3339),
			`"pogod cron history ` + s.Name + `" says why`
	case s.TroubledTasks > 0:
		return fmt.Sprintf("of its scheduled tasks, %d fail, hang or are overdue", s.TroubledTasks),
			`"pogod cron tasks" says which`
	case s.BackfillFrom != nil && isBehind(s):
		return fmt.Sprintf("it has missed its run of %s: %s", s.BackfillFrom.Format(time.RFC3339), s.MissedReason),
			`if that work is still needed, run "pogod cron backfill ` + s.Name + ` --missed"`
	}
	return "", ""
}

// isBehind is false once a later slot has fired. Most schedules then have made up for the missed ones.
func isBehind(s *api.Schedule) bool { return s.LastSlot == nil || s.LastSlot.Before(*s.BackfillFrom) }
