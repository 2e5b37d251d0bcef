package doctor

import (
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// Thresholds of warnings.
const (
	fewFiles     = 4096
	fewProcesses = 1024
)

// built is a time before this program existed.
var built = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// machine checks the limits, the user and the clock that a node started like this process would have.
func (p *checker) machine() {
	var files, processes unix.Rlimit
	if unix.Getrlimit(unix.RLIMIT_NOFILE, &files) == nil { // Go's runtime raises the soft limit to the hard one
		if files.Max < fewFiles {
			p.warn("open files", "set LimitNOFILE=65536 in the unit, or run \"ulimit -Hn 65536\" before the start",
				"a process may open %d at once: each connection and each PHP host needs at least one", files.Max)
		} else {
			p.ok("open files", "a process may open %d at once", files.Max)
		}
	}

	if unix.Getrlimit(unix.RLIMIT_NPROC, &processes) == nil && processes.Cur < fewProcesses && os.Geteuid() != 0 {
		p.warn("threads", "set LimitNPROC= in the unit, or raise \"ulimit -u\" before the start",
			"this user may have %d processes and threads", processes.Cur)
	}
	if os.Geteuid() == 0 && !p.hasOwnUser() {
		p.warn("user", "run the node as a separate user: set User= in the unit",
			"this is root: a node started like this runs all PHP code as root")
	}
	p.clock(time.Now())
}

// hasOwnUser reports whether the data directory belongs to a user other than root, as whom the node runs.
func (p *checker) hasOwnUser() bool {
	var st unix.Stat_t
	return p.cfg != nil && unix.Stat(p.cfg.Node.DataDir, &st) == nil && st.Uid != 0
}

func (p *checker) clockIsSet(now time.Time) bool {
	if now.Before(built) {
		p.problem("clock", "set the clock, and synchronize it with NTP",
			"the clock says %s: delayed jobs and time-outs depend on it", now.Format(time.DateTime))
	}
	return !now.Before(built)
}

func (p *checker) clock(now time.Time) {
	const check = "clock"
	if !p.clockIsSet(now) {
		return
	}

	var x unix.Timex
	if _, err := unix.Adjtimex(&x); err == nil && x.Status&unix.STA_UNSYNC != 0 {
		p.warn(check, "run chrony or systemd-timesyncd, here or on the machine that hosts this one",
			"the kernel says that NTP does not synchronize it: delayed jobs and time-outs depend on it")
		return
	}
	p.ok(check, "%s", now.UTC().Format(time.RFC3339))
}
