package workers

import (
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/attempts"
)

// A script may stop waiting for a job, as when its signal handler throws. The script then cancels its waiting call
// with link.CallOff, and ignores the answer. The node ends the wait, or takes back the jobs in the answer. The script
// keeps its other jobs and its tied locks.

// cancelledCall is what is left to do after a script has cancelled a call.
type cancelledCall struct {
	waited bool                // it has no answer yet
	unseen []*attempts.Attempt // the jobs in its answer, which the script ignores
}

// CallOff cancels the call in the connection's previous frame, if that was Reserve, Next or Wait.
func (rs *Runners) CallOff(c *link.Conn) {
	var call cancelledCall
	rs.mu.Lock()
	if res := rs.reservers.byConn[c]; res != nil && res.last.frame == c.Frames-1 {
		call = res.cancelCall()
	} else if r := rs.loops.byConn[c]; r != nil && r.frame == c.Frames-1 {
		call = r.cancelCall()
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

// cancelCall undoes the last call. Runners.mu is held.
func (res *reserver) cancelCall() cancelledCall {
	call := cancelledCall{waited: res.endCall(res.waiting)}
	for _, lease := range res.last.brought {
		if a := res.held[lease]; a != nil {
			call.unseen = append(call.unseen, a)
		}
	}
	res.working = res.last.wasWorking
	return call
}

// cancelCall undoes the last call. That call has ended the previous attempt, so an attempt that runs now came with its
// answer. Runners.mu is held.
func (r *runner) cancelCall() cancelledCall {
	call := cancelledCall{waited: r.waiting}
	if r.running != nil {
		call.unseen = []*attempts.Attempt{r.running}
	}
	r.limit.stop()
	r.waiting = false
	r.cancelled = true
	return call
}
