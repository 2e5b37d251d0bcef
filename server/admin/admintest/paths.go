// Package admintest makes the paths of the API for tests.
package admintest

import (
	"net/url"
	"strings"

	"pogod/internal/lists"
	"pogod/server/api"
)

// QueuePath returns the path of a queue, or any below it.
func QueuePath(name string, below ...string) string {
	return strings.Join(append([]string{api.GetQueue.At(name)}, lists.Map(below, url.PathEscape)...), "/")
}

// SchedulePath returns any path below a schedule.
func SchedulePath(name, below string) string {
	return strings.TrimSuffix(api.RunSchedule.At(name), "run") + below
}
