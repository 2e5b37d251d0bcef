package workers

import (
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/attempts"
)

// A script may stop waiting for a job, as when its signal handler throws. It then calls its call off, and ignores the
// answer. So the node ends the wait, or takes back what the answer brings. All else that the script has stays its own:
// the jobs that it holds or keeps, and its tied locks.

// calledOff is what is left to do for a call that was called off.
type calledOff struct {
	waited bool                // it has no answer yet
	unseen []*attempts.Attempt // what its answer brings
}

// CallOff calls off the frame before this one, if that was a call of Reserve, Next or Wait.
func (rs *Runners) CallOff(c *link.Conn) {
	var call calledOff
	rs.mu.Lock()
	if res := rs.reservers.byConn[c]; res != nil && res.last.frame == c.Frames-1 {
		call = res.callOff()
	} else if r := rs.loops.byConn[c]; r != nil && r.frame == c.Frames-1 {
		call = r.callOff()
	}
	rs.mu.Unlock()

	if call.waited {
		_ = c.Answer(0, nil) // a connection that is gone needs no answer
	}
	rs.finishUnseen(call.unseen, command.Unstarted, "")
}

// reserveCall is a connection's last call of Reserve.
type reserveCall struct {
	frame      uint64   // see link.Conn.Frames
	brought    []uint64 // the leases of its answer
	wasWorking bool     // reserver.working before that
}

// callOff undoes its last call. Runners.mu is held.
func (res *reserver) callOff() calledOff {
	call := calledOff{waited: res.endCall(res.waiting)}
	for _, lease := range res.last.brought {
		if a := res.held[lease]; a != nil {
			call.unseen = append(call.unseen, a)
		}
	}
	res.working = res.last.wasWorking
	return call
}

// callOff undoes its last call. That call has ended the previous attempt, so an attempt that runs now came with its
// answer. Runners.mu is held.
func (r *runner) callOff() calledOff {
	call := calledOff{waited: r.waiting}
	if r.running != nil {
		call.unseen = []*attempts.Attempt{r.running}
	}
	r.limit.stop()
	r.waiting, r.calledOff = false, true
	return call
}
