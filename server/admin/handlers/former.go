package handlers

import (
	"cmp"
	"encoding/json"

	"pogod/server/admin/call"
	"pogod/server/api"
)

// What programs for earlier releases may still ask for. It is in no reference.

// suspect is a former state of jobs. No job has it, because a crash affects only the job that ran.
const suspect = "suspect"

func asksForSuspects(c *call.Call) bool {
	states := c.HTTP.QueryArgs().PeekMulti("state")
	return len(states) == 1 && string(states[0]) == suspect
}

func (h jobs) suspects(c *call.Call) (api.JobPage, error) {
	var limit uint64
	_, err := h.status.Queue(c.Ctx, c.Name)
	page := api.JobPage{Queue: c.Name, State: suspect, Jobs: []api.ListedJob{}}
	return page, cmp.Or(readLimit(c, &limit), refused(c.Subject, err))
}

// isFormerNoFilter reports whether a member of a retry's body is "error":"", which has always meant all jobs.
// The filters that came later must not be empty.
func isFormerNoFilter(key string, raw json.RawMessage) bool {
	return key == "error" && string(raw) == `""`
}
