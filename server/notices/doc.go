// Package notices tells a webhook when an incident begins, and when it is over. An incident is a problem of a kind that
// its subject posts. This package knows no subject.
//
// # Once for the cluster
//
// Every node surveys its own copy of the state, and asks the other members. So a new leader knows the recent past. Only
// the leader pushes.
//
// Each notice is a job of the queue pogod-notices, and its payload also has the ledger: all that is open after
// it. So one push both tells of a change and records it, and the newest job says what is open, whether it waits, has
// failed or has completed. The queue keeps completed jobs by number, not by age, so an incident may last for months.
//
// The idempotency key of a push is the number of jobs that the queue had accepted when the ledger was read. Of all
// pushes that follow from one ledger, only the first counts. That covers a deposed leader, and a push whose outcome is
// unknown. Nobody repeats a push: the next check reads the ledger again. None of this needs a feature level.
//
// The post is at least once, as any job is. A receiver recognizes a repeat by id and state.
//
// # Few notices
//
// An incident begins at its limit, and lasts until it has been below half of it for over_after. A node that has not
// watched for long enough to know, as after a start, lets it last (subjects.Fading). Beyond a few incidents of one
// kind, one summary stands for all the others.
package notices
