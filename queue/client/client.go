package client

import (
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue/search"
)

// Client has the parts of a node's access to the queues.
type Client struct {
	*Replica
	*Pusher
	*Attempts
	*Operator
	*Retrier
	*Stepper
	*Statistics
	*search.Lister

	Outboxes *Outboxes
	Remote   *Remote
	Reports  *ReportWriter
	Handles  *Handles
	Parents  *Parents
	Laravel  *Laravel
}

// New returns a client that proposes to p, and reads from r.
func New(p Proposer, r Reader) *Client {
	replica := &Replica{
		Reader:   r,
		Now:      func() int64 { return clock.System().Now().UnixMilli() },
		Features: func() *command.Features { return command.At(command.MaxLevel()) },
		proposer: p,
	}
	refused := newUnreported()
	lister := search.NewLister(replica)
	retrier := &Retrier{replica: replica}
	statistics := &Statistics{replica: replica, refused: refused}
	pusher := &Pusher{IsTimeoutChosen: func(string) bool { return false }, replica: replica, refused: refused}
	reports := &ReportWriter{Clock: clock.System(), replica: replica, unwritten: map[uint64]*command.Command{}}
	attempts := &Attempts{replica: replica, reports: reports, refused: refused, running: map[uint64]*attempt{}}
	stepper := &Stepper{replica: replica, pusher: pusher, attempts: attempts}
	operator := &Operator{replica: replica, statistics: statistics, lister: lister}

	return &Client{
		Replica:    replica,
		Pusher:     pusher,
		Attempts:   attempts,
		Stepper:    stepper,
		Parents:    &Parents{stepper},
		Operator:   operator,
		Laravel:    &Laravel{Clock: clock.System(), replica: replica, operator: operator, retrier: retrier},
		Retrier:    retrier,
		Statistics: statistics,
		Lister:     lister,
		Remote:     &Remote{replica: replica, reports: reports},
		Reports:    reports,
		Handles:    &Handles{IsCutOff: func() bool { return false }, replica: replica},
		Outboxes:   &Outboxes{IsCutOff: func() bool { return false }, replica: replica, pusher: pusher},
	}
}
