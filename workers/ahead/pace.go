package ahead

import (
	"time"

	"pogod/workers/tray"
)

const (
	// QuickReturn is how soon after it began to settle its job a script must ask again to count as quick: the wait for
	// other workers, one sync of the log, and a little more.
	QuickReturn = 40 * time.Millisecond
	// shortJob is the longest usual time of a script's jobs for which it needs any ahead.
	shortJob = tray.ShortJob
	// horizon is how long the jobs that are reserved ahead should last: a batch in the tray, the next one, and a commit
	// of a slow disk. It is below MaxWaitAhead, or the last of them would go back.
	horizon = 40 * time.Millisecond
	// lateJob is the time of one job after which a script needs none ahead.
	lateJob = 25 * time.Millisecond
	// IdleAfter is how long a script may wait for a job and still need some ahead.
	IdleAfter = 250 * time.Millisecond
)

// Pace says whether a script comes back soon. A script begins a job, settles it, and returns for the next. It is
// expected to do so as fast as it did before, until it is late.
type Pace struct {
	usual   time.Duration // from beginning to returning: a moving average
	isQuick bool          // from settling to returning, last time

	beganAt  time.Time
	returnBy time.Time // zero unless it has settled its job
	lateAt   time.Time // its job, or its wait for one, has then lasted too long for usual to hold
}

// NewPace returns the pace of a script that has run no job yet.
func NewPace() Pace { return Pace{usual: shortJob} }

// Begins records that the script gets a job.
func (p *Pace) Begins(now time.Time) {
	p.beganAt = now
	p.lateAt = now.Add(lateJob)
}

// Settles records that the script begins to settle its job.
func (p *Pace) Settles(now time.Time) { p.returnBy = now.Add(QuickReturn) }

// Returns records that the script asks again. One long job ends its need of jobs ahead, and some dozen short ones bring
// all of it back.
func (p *Pace) Returns(now time.Time) {
	p.usual += (min(now.Sub(p.beganAt), 10*shortJob) - p.usual) / 8
	p.isQuick = now.Before(p.returnBy)
	p.returnBy = time.Time{}
	p.lateAt = now.Add(IdleAfter)
}

// Strays records that the script does something else. It is not expected until it has been quick again.
func (p *Pace) Strays() {
	p.isQuick = false
	p.returnBy = time.Time{}
}

// IsQuick reports whether the script has come straight back after its last job.
func (p *Pace) IsQuick() bool { return p.isQuick }

// IsExpected reports whether the script is about to ask for its next job.
func (p *Pace) IsExpected(now time.Time) bool { return p.isQuick && now.Before(p.returnBy) }

// Needs returns how many further jobs the script is likely to start soon, or 0 unless they are short.
func (p *Pace) Needs(now time.Time) int {
	if p.usual >= shortJob || !now.Before(p.lateAt) {
		return 0
	}
	return int(horizon / max(p.usual, horizon/MaxJobs))
}
