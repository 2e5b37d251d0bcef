package api

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A supervisor is called "pod-1/work-9f3a1c2b-60s", and its seventh process "pod-1/work-9f3a1c2b-60s/7". That process's
// workers have this name, or have it before a colon.
//
// A job stores the name of its worker. So the name has the time after which a silent supervisor's jobs are freed: a
// leader knows it even if no node remembers a beat. Without that part they are not freed.

const (
	supervisorMark = "/work-"

	// MaxSupervisorHost is the most bytes before the mark. PHP's workers take a POGOD_WORKER_NAME of up to 100.
	MaxSupervisorHost = 63
	// MostFreeAfter is the longest time after which jobs are freed.
	MostFreeAfter  = 24 * time.Hour
	leastFreeAfter = 20 * time.Second
)

// SupervisorName returns the name of a supervisor. freeAfter is rounded down to seconds; 0 is never.
func SupervisorName(host string, random uint32, freeAfter time.Duration) string {
	name := fmt.Sprintf("%s%s%08x", host, supervisorMark, random)
	if freeAfter > 0 {
		name += fmt.Sprintf("-%ds", freeAfter/time.Second)
	}
	return name
}

// ParseSupervisorName returns the time in a name. ok is false if it is not that of a supervisor.
func ParseSupervisorName(name string) (freeAfter time.Duration, ok bool) {
	at := strings.Index(name, supervisorMark)
	if at < 0 || at > MaxSupervisorHost {
		return 0, false
	}

	digits, after, _ := strings.Cut(name[at+len(supervisorMark):], "-")
	random, _ := strconv.ParseUint(digits, 16, 32) // after an error, the name is not made again
	seconds, _ := strconv.ParseUint(strings.TrimSuffix(after, "s"), 10, 32)
	freeAfter = time.Duration(seconds) * time.Second

	isInBounds := freeAfter == 0 || freeAfter >= leastFreeAfter && freeAfter <= MostFreeAfter
	return freeAfter, isInBounds && name == SupervisorName(name[:at], uint32(random), freeAfter)
}

// ProcessName returns the POGOD_WORKER_NAME of a supervisor's process.
func ProcessName(supervisor string, number uint64) string {
	return supervisor + "/" + strconv.FormatUint(number, 10)
}

// SupervisorOf returns the supervisor and the process of a remote worker. ok is false if it has none.
func SupervisorOf(worker string) (supervisor string, process uint64, ok bool) {
	at := strings.Index(worker, supervisorMark)
	if at < 0 {
		return "", 0, false
	}

	own, rest, _ := strings.Cut(worker[at+1:], "/")
	digits, _, _ := strings.Cut(rest, ":")
	process, err := strconv.ParseUint(digits, 10, 64)
	supervisor = worker[:at+1+len(own)]
	if _, ok = ParseSupervisorName(supervisor); !ok || err != nil {
		return "", 0, false
	}
	return supervisor, process, true
}
