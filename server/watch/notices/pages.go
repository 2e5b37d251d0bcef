package notices

import (
	"fmt"
	"time"

	"pogod/server/config"
	"pogod/server/web/traffic"
)

// allPages is the subject of the one incident about pages.
const allPages = "pages"

// failingPages finds a run of failed pages in the whole cluster. Its text has no route and no message, because a
// visitor may have chosen their words.
func failingPages(recent *traffic.RecentPages, now time.Time, rules *config.Notices) finding {
	limit := uint64(rules.PageFailures)
	if limit == 0 {
		return finding{}
	}

	failed := recent.Failed
	f := finding{topic: topic{PageFailures, allPages}, since: now, begins: failed >= limit, lasts: 2*failed >= limit}
	f.text = func() string {
		return fmt.Sprintf("%d of %s failed within %s.",
			failed, counted(recent.Requests, "page"), lasting(rules.FailuresWithin))
	}
	return f
}
