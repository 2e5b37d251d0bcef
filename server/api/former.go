package api

import (
	"encoding/json"
	"slices"
	"strings"
)

// Members that have another name today, or none. Programs for earlier releases still read them.

// MarshalJSON adds "threads".
func (w Web) MarshalJSON() ([]byte, error) {
	type plain Web // without this method
	return json.Marshal(struct {
		plain
		Threads int `json:"threads"`
	}{plain(w), w.Processes})
}

// formerRunner has the former fields of a Worker and a Pool.
type formerRunner struct {
	Threads int    `json:"threads"` // Processes
	Host    string `json:"host"`    // the Name of its Host; "" when its processes come from outside
}

func newFormerRunner(kind, name string, processes int) formerRunner {
	switch {
	case processes == 0:
		return formerRunner{}
	case strings.Contains(name, "/"): // the worker of a schedule has the name of its host
		return formerRunner{processes, name}
	}
	return formerRunner{processes, kind + "/" + name}
}

// MarshalJSON adds "threads" and "host".
func (w Worker) MarshalJSON() ([]byte, error) {
	type plain Worker // without this method
	return json.Marshal(struct {
		plain
		formerRunner
	}{plain(w), newFormerRunner("worker", w.Name, w.Processes)})
}

// MarshalJSON adds "threads" and "host".
func (p Pool) MarshalJSON() ([]byte, error) {
	type plain Pool // without this method
	return json.Marshal(struct {
		plain
		formerRunner
	}{plain(p), newFormerRunner("pool", p.Name, p.Processes)})
}

// MarshalJSON adds "pid" and "state", from when a host was one process.
func (h Host) MarshalJSON() ([]byte, error) {
	type plain Host // without this method
	return json.Marshal(struct {
		plain
		Process
	}{plain(h), h.foremost()})
}

// foremost returns the process that stands for the host: the first of those that are nearest to taking work.
func (h Host) foremost() Process {
	for _, state := range []string{"ready", "starting", "draining"} {
		if i := slices.IndexFunc(h.Running, func(p Process) bool { return p.State == state }); i >= 0 {
			return h.Running[i]
		}
	}

	switch {
	case h.Processes == 0:
		return Process{State: "stopped"}
	case h.Restarts == 0:
		return Process{State: "starting"}
	}
	return Process{State: "waiting to restart"}
}
