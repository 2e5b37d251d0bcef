// Package traytest plays the process of a tray, for the tests of its feeders.
package traytest

import "os"

// Process is at one batch.
type Process struct {
	Notes *os.File
	At    int64 // where its next note must land; 0: it has forgotten the batch
}

// Begin reports whether the next job may begin.
func (p *Process) Begin() bool { return p.note('B') }

// Done reports whether the feeder will ack that job.
func (p *Process) Done() bool { return p.note('D') }

// Run begins and finishes up to so many jobs, and returns how many the feeder will ack.
func (p *Process) Run(jobs int) (done int) {
	for done < jobs && p.Begin() && p.Done() {
		done++
	}
	return done
}

func (p *Process) note(kind byte) bool {
	if p.At == 0 {
		return false
	}

	found := []byte{0}
	_, _ = p.Notes.Write([]byte{kind}) // what counts is found below
	_, _ = p.Notes.ReadAt(found, p.At)
	if p.At++; found[0] != kind {
		p.At = 0
	}
	return p.At != 0
}
