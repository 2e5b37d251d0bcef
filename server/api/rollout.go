package api

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// GetRollout shows how far a deployment of remote workers has come.
var GetRollout = get[Rollout](v1+"/rollout", Readers|App, Route{
	ID: "getRollout", Tag: "workers", Summary: "Say whether all remote workers run one release",
	Description: "They do if `pending` is 0. `pogod queue await-release` waits for that.",
	Query: []Parameter{
		text("release", "The release, as its workers tell it.").required("v1.42.0"),
		text("queues", "Only the workers of these queues, with commas between them."),
	},
	AppQuery: []string{"release", "queues"}, Problems: []int{400},
})

// ReleaseEnv gives a worker's release a name.
const ReleaseEnv = "POGOD_RELEASE"

const maxReleaseName = 255

// ReleaseName names the code that a remote worker runs.
//
// The worker's POGOD_RELEASE, or else the real directory of its application.
type ReleaseName string

// Check implements Limited.
func (v ReleaseName) Check() (form string, ok bool) {
	ok = len(v) <= maxReleaseName && utf8.ValidString(string(v)) && !strings.ContainsFunc(string(v), isControl)
	return fmt.Sprintf("a text of up to %d bytes, without control characters", maxReleaseName), ok
}

// Bounds implements Bounded.
func (ReleaseName) Bounds() map[string]any { return map[string]any{"maxLength": maxReleaseName} }

// Rollout is the answer of GetRollout.
type Rollout struct {
	Release ReleaseName `json:"release"`
	Current int         `json:"current"` // the workers that run it, and the commands without a process that would
	Pending int         `json:"pending"` // the reasons why a job may still start in another release
	Reasons []string    `json:"reasons"` // the first 100, for people; each names a worker, a supervisor or a node

	Failing []FailingCommand `json:"failing"` // the first 100; each is also a reason
	// The first reason that is a supervisor's refusal of its file.
	Refused string `json:"refused,omitempty"`
}

// FailingCommand is a supervisor's command whose processes keep crashing.
type FailingCommand struct {
	Supervisor string `json:"supervisor"`
	Name       string `json:"name"`
	Running    int    `json:"running"`   // processes
	Crashes    uint64 `json:"crashes"`   // since the supervisor started
	LastExit   string `json:"last_exit"` // such as "SIGSEGV" or "exit code 1"
}

// String names the command and its trouble.
func (c FailingCommand) String() string {
	return fmt.Sprintf("worker %s of %s keeps crashing (%s)", c.Name, c.Supervisor, c.LastExit)
}
