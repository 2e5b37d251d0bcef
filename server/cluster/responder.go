package cluster

import (
	"math"
	"net"
	"slices"

	"pogod/raftfsm"
	"pogod/raftfsm/leader"
)

// responder answers the requests of other members.
type responder struct {
	*thisNode
	services   *Services
	admission  *admission
	membership *Membership
	turns      *turns
}

// answer begins a request, and finishes it on its own goroutine. It blocks the reader while too many requests are
// running. A request that has begun must finish, so it begins only if Close will wait for it.
func (rs *responder) answer(pc *peerConn, f frame) error {
	if !rs.enter() {
		f.share.release()
		return net.ErrClosed
	}
	defer rs.wg.Done() // until then Close waits, so goroutines may be added

	id, body := f.id, fields{b: f.body}
	work := rs.beginRequest(pc, f, &body)
	if err := body.done(); err != nil {
		return err
	}

	select {
	case pc.slots <- struct{}{}:
	case <-pc.quit:
		rs.wg.Go(func() { _, _ = work() }) // it must finish, though nobody reads the answer
		return errLost
	}
	rs.wg.Go(func() { // ended by the entry's outcome: applied, or raft shut down
		a, err := work()
		if err != nil {
			a = failure(err)
		}
		pc.post(appendAnswer(newFrame(opAnswer, 256), a), id)
		<-pc.slots
	})
	return nil
}

// beginRequest decodes a request and returns the part of its work that may wait. The result must not be called if the
// body is malformed.
func (rs *responder) beginRequest(pc *peerConn, f frame, body *fields) func() (answer, error) {
	if !mayAsk(pc.k, f) {
		body.b = nil
		return func() (answer, error) { return answer{}, declined("%v: run it on a voter", errDisposable) }
	}

	lead := rs.services.Leader
	switch f.op {
	case opSubmit:
		return rs.beginSubmit(pc, body, f.share)
	case opTurn:
		wait := rs.turns.ask(rs.ctx, pc.node, int(body.uint(maxFrame)))
		return func() (answer, error) { return answer{}, wait() }
	case opOpenSession:
		number := body.uint(math.MaxUint64)
		return func() (answer, error) { return valueAnswer(lead.OpenSession(pc.node, number)) }
	case opEndSession:
		session := body.uint(math.MaxUint64)
		return func() (answer, error) { return answer{}, lead.EndSession(session) }
	case opReadIndex:
		return func() (answer, error) { return valueAnswer(lead.ReadIndex(rs.ctx)) }
	case opStanding:
		return func() (answer, error) {
			s := rs.services.Standing()
			return answer{value: s.Term, outcome: raftfsm.Outcome{Index: s.Committed}}, nil
		}
	case opResetTime:
		return func() (answer, error) { return resetAnswer(lead.ResetTime(rs.ctx)) }
	case opDefine:
		d := body.define()
		return func() (answer, error) { return answer{}, lead.Redefine(rs.ctx, d.definitions, d.hash, d.base) }

	case opAdmit, opAdmitWorker, opAdmitDisposable:
		p := body.peer()
		p.Worker = f.op != opAdmit
		if f.op == opAdmitDisposable {
			p.Credential = string(body.bytes())
		}
		return func() (answer, error) { return answer{}, rs.admission.admitHere(p) }
	case opReload:
		return func() (answer, error) { return answer{}, rs.services.Reload(rs.ctx) }
	case opUnwanted:
		return rs.beginUnwanted(body)
	case opReport:
		return func() (answer, error) { return textAnswer(rs.services.Report()) }
	case opPages:
		question := body.bytes()
		return func() (answer, error) { return textAnswer(rs.services.Pages(question)) }
	case opInquire:
		question := body.bytes()
		return func() (answer, error) { return textAnswer(rs.services.Inquire(rs.ctx, question)) }
	case opCompare:
		after, trusted := body.comparison()
		return func() (answer, error) { return rs.services.compareHere(after, trusted) }
	case opDigest:
		entry := body.uint(math.MaxUint64)
		return func() (answer, error) { return answer{text: string(rs.services.Digest(entry))}, nil }
	case opTransfer:
		node := string(body.bytes())
		return func() (answer, error) { return answer{}, rs.membership.transferHere(node) }
	case opRemove:
		r := body.removal()
		return func() (answer, error) { return answer{}, rs.membership.removeHere(r, r.Node == pc.node) }
	}

	// An unknown request comes from a newer node, and is declined. Any other unknown frame is malformed.
	if f.id == 0 {
		body.fail("op %d", f.op)
	}
	body.b = nil
	return func() (answer, error) {
		return answer{}, declined("node %s runs an older pogod, which does not know request %d: "+
			"upgrade it to the version of the other nodes first", rs.self, f.op)
	}
}

// beginSubmit is beginRequest for opSubmit.
func (rs *responder) beginSubmit(pc *peerConn, body *fields, held share) func() (answer, error) {
	s := body.submit()
	if body.done() != nil {
		held.release()
		return nil
	}
	if s.credits != nil {
		pc.credits = *s.credits
		rs.services.Leader.SetCredits(*s.credits)
	}

	wait := rs.services.Leader.Submit(s.batch, s.pushes)
	return func() (answer, error) {
		defer held.release()
		return outcome(wait())
	}
}

// beginUnwanted is beginRequest for opUnwanted.
func (rs *responder) beginUnwanted(body *fields) func() (answer, error) {
	var queues []string
	body.list(queuesPerRequest, func() { queues = append(queues, string(body.bytes())) })

	return func() (a answer, _ error) {
		unwanted, known := rs.services.Unwanted(queues)
		if !known {
			return a, declined("node %s is starting", rs.self)
		}
		for i, name := range queues {
			if slices.Contains(unwanted, name) {
				a.value |= 1 << i
			}
		}
		return a, nil
	}
}

func (s *Services) compareHere(after uint64, trusted string) (answer, error) {
	s.Compare(after, trusted)
	return answer{}, nil
}

// comparison reads the body of opCompare.
func (f *fields) comparison() (after uint64, trusted string) {
	after = f.uint(math.MaxUint64)
	return after, string(f.bytes())
}

func valueAnswer(v uint64, err error) (answer, error) { return answer{value: v}, err }

// textAnswer is the answer to a question. Any error declines it.
func textAnswer(text []byte, err error) (answer, error) {
	if err != nil {
		return answer{}, declined("%v", err)
	}
	return answer{text: string(text)}, nil
}

func resetAnswer(r leader.Reset, err error) (answer, error) {
	return answer{value: uint64(r.Back.Milliseconds()), time: r.To.UnixMilli()}, err
}

// outcome is the answer to a batch.
func outcome(o *raftfsm.Outcome, err error) (answer, error) {
	if err == nil {
		err = o.Err
	}
	if err != nil {
		return answer{}, err
	}
	return answer{outcome: *o}, nil
}
