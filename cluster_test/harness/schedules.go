package harness

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"
)

// The schedules that fire under faults, and how their leaders are killed.
const (
	Schedules   = 50
	Scheduled   = "ticks" // the queue of their jobs
	KilledEvery = 5 * time.Second
	DownFor     = time.Second
)

// Schedule is a schedule as a configuration declares it.
func Schedule(name, keys string) string {
	return fmt.Sprintf("\n[[schedule]]\nname = %q\n%s\n", name, keys)
}

// ScheduleDoc is a schedule as the admin endpoint lists it.
type ScheduleDoc struct {
	Name     string
	Queue    string
	Paused   bool
	Fired    uint64
	LastSlot time.Time `json:"last_slot"`
}

// Schedules lists them.
func (n *Node) Schedules(t *testing.T) []ScheduleDoc {
	t.Helper()
	status, body := n.Ask("GET", "/api/v1/schedules", "")
	var doc struct{ Schedules []ScheduleDoc }
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		t.Fatalf("%d %v: %s", status, err, body)
	}
	return doc.Schedules
}
