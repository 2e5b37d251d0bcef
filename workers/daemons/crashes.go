package daemons

import "time"

const (
	// The pause before a restart doubles with each crash in a row.
	firstPause   = 100 * time.Millisecond
	longestPause = 10 * time.Second

	shortLife   = time.Second // an exit before this is a crash, even with exit code 0
	steadyAfter = time.Minute // a process that runs for this long ends a row of crashes
	manyCrashes = 3           // in a row: the daemon is failing
)

// exit is the end of a process that the node has not asked for, or a failed start.
type exit struct {
	how     string // "SIGSEGV", "exit code 3"
	well    bool   // with exit code 0
	lived   time.Duration
	printed string // the end of its output
}

func (e exit) isCrash() bool { return !e.well || e.lived < shortLife }

// crashes counts those in a row.
type crashes int

func (n crashes) after(e exit) crashes {
	switch {
	case !e.isCrash():
		return 0
	case e.lived >= steadyAfter:
		return 1
	}
	return n + 1
}

// pause returns the wait before the next start.
func (n crashes) pause() time.Duration {
	if n == 0 {
		return 0
	}

	const enoughDoublings = 10 // more could overflow
	return min(firstPause<<min(n-1, enoughDoublings), longestPause)
}
