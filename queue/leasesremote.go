package queue

import "pogod/internal/command"

// RemoteLeases has the jobs that remote workers run.
type RemoteLeases struct {
	list    leaseList
	byLease map[uint64]*Job
	bytes   int      // of their payloads
	ended   []uint64 // by the last command

	takenFrom []string // the workers from which that has taken a job
}

// Len returns how many there are.
func (r *RemoteLeases) Len() int { return len(r.byLease) }

// Has reports whether a lease is held by a remote worker.
func (r *RemoteLeases) Has(lease uint64) bool { return r.byLease[lease] != nil }

// Find returns the delivery with that job and lease, or fails with ErrNotHeld.
func (r *RemoteLeases) Find(id command.JobID, lease uint64) (Delivery, error) {
	j := r.byLease[lease]
	if j == nil || j.ID != id {
		return Delivery{}, ErrNotHeld
	}
	return j.delivery(), nil
}

// All returns the deliveries, oldest lease first.
func (r *RemoteLeases) All() []Delivery { return r.list.appendTo(make([]Delivery, 0, r.Len())) }

// Ended returns the leases that the last command has ended. The next command overwrites them.
func (r *RemoteLeases) Ended() []uint64 { return r.ended }

// TakenFrom returns the workers that have lost a job by the last command, and may still run it. The next command
// overwrites them.
func (r *RemoteLeases) TakenFrom() []string { return r.takenFrom }

// Output returns what the attempt with a lease has reported as its output.
func (r *RemoteLeases) Output(lease uint64) string {
	if j := r.byLease[lease]; j != nil {
		return j.Reported.Output
	}
	return ""
}

// noteTaken is for a job whose lease is about to end without its holder.
func (r *RemoteLeases) noteTaken(j *Job) {
	if name, isRemote := RemoteName(j.Worker); isRemote {
		r.takenFrom = append(r.takenFrom, name)
	}
}

// job returns the one with a lease, or nil.
func (r *RemoteLeases) job(lease uint64) *Job { return r.byLease[lease] }

func (r *RemoteLeases) hasRoomFor(j *Job) bool {
	return r.Len() < MaxRemoteJobs && r.bytes+j.PayloadSize() <= MaxRemoteBytes
}

// roomAhead returns what a tray may take. Trays share half of the limits, and take fewer jobs as they come near that.
func (r *RemoteLeases) roomAhead() (jobs uint64, bytes int) {
	return uint64(max(MaxRemoteJobs/2-r.Len(), 0) / 8), MaxRemoteBytes/2 - r.bytes
}

func (r *RemoteLeases) add(j *Job) {
	r.list.add(j)
	r.byLease[j.Lease] = j
	r.bytes += j.PayloadSize()
}

// end is for a job that has left its leaseList.
func (r *RemoteLeases) end(j *Job) {
	delete(r.byLease, j.Lease)
	r.bytes -= j.PayloadSize()
	r.ended = append(r.ended, j.Lease)
	j.acceptedOffer, j.spared = 0, 0
}

// AcceptedWith returns the delivery that the Ack of this job and lease has accepted, or fails with ErrNotHeld.
func (r *RemoteLeases) AcceptedWith(acked command.JobID, lease uint64) (Delivery, error) {
	for _, j := range r.byLease {
		if j.acceptedOffer == lease && j.ID != acked {
			return j.delivery(), nil
		}
	}
	return Delivery{}, ErrNotHeld
}
