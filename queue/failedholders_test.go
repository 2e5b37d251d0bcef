package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// oneKey is a queue whose jobs all have the same unique key.
type oneKey struct {
	*queuetest.Machine
	session uint64
}

func newOneKey(t *testing.T) oneKey {
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Hour})
	return oneKey{m, m.OpenSession()}
}

func keyedPush(o command.Options) command.Command {
	o.UniqueKey = "k"
	return command.Command{Op: command.Push, Queue: "q", Options: o.Encode()}
}

func (k oneKey) push(o command.Options) command.JobID { return k.Apply(new(keyedPush(o))).Job }

func (k oneKey) next() *queue.Delivery { return &k.Reserve("q", k.session, 1)[0] }

// run pushes a job, and settles it.
func (k oneKey) run(how command.Op) command.JobID {
	id := k.push(command.Options{})
	k.Apply(queuetest.Settle(how, k.next()))
	return id
}

func (k oneKey) on(op command.Op, id command.JobID) command.JobID {
	return k.Apply(&command.Command{Op: op, Queue: "q", Job: id}).Job
}

// reached returns the job that a signal by the key reaches.
func (k oneKey) reached() command.JobID {
	return k.Apply(&command.Command{Op: command.Signal, Queue: "q", Key: "k", Step: "go", Payload: []byte("1")}).Job
}

func TestAKeyLeadsToAFailedJobOnlyUntilALaterJobHasHadIt(t *testing.T) {
	t.Parallel()
	var none command.JobID
	for name, then := range map[string]func(k oneKey, old command.JobID) (want command.JobID){
		"nothing happens":   func(_ oneKey, old command.JobID) command.JobID { return old },
		"a later job waits": func(k oneKey, _ command.JobID) command.JobID { return k.push(command.Options{}) },
		"a later job fails": func(k oneKey, _ command.JobID) command.JobID { return k.run(command.Fail) },
		"a later job completes": func(k oneKey, _ command.JobID) command.JobID {
			k.run(command.Ack)
			return none
		},
		"a later job is deleted": func(k oneKey, _ command.JobID) command.JobID {
			k.on(command.Delete, k.push(command.Options{}))
			return none
		},
		"a later job expires": func(k oneKey, _ command.JobID) command.JobID {
			later := k.push(command.Options{Expires: time.Second})
			k.Tick(k.Now + 1000)
			return later
		},
		"a later failed job is forgotten": func(k oneKey, _ command.JobID) command.JobID {
			k.on(command.ForgetFailed, k.run(command.Fail))
			return none
		},
		"a later failed job is retried, and completes": func(k oneKey, _ command.JobID) command.JobID {
			k.on(command.RetryFailed, k.run(command.Fail))
			k.Apply(queuetest.Settle(command.Ack, k.next()))
			return none
		},
		"it is forgotten before a later failed job": func(k oneKey, old command.JobID) command.JobID {
			later := k.run(command.Fail)
			k.on(command.ForgetFailed, old)
			return later
		},
		"it is retried after a later job has failed, and completes": func(k oneKey, old command.JobID) command.JobID {
			k.run(command.Fail)
			k.on(command.RetryFailed, old)
			k.Apply(queuetest.Settle(command.Ack, k.next()))
			return none
		},
		"it is retried, and fails again": func(k oneKey, old command.JobID) command.JobID {
			retried := k.on(command.RetryFailed, old)
			k.Apply(queuetest.Settle(command.Fail, k.next()))
			return retried
		},
	} {
		k := newOneKey(t)
		want := then(k, k.run(command.Fail))
		k.Restart()
		if got := k.reached(); got != want {
			t.Errorf("%s: the signal reaches %s, want %s", name, got, want)
		}
		k.Check()
	}
}

func TestAJobThatHasLostItsKeyDoesNotGetItBackByFailing(t *testing.T) {
	t.Parallel()
	for name, takeKey := range map[string]func(k oneKey, first *queue.Delivery){
		"to the child of a step": func(k oneKey, first *queue.Delivery) {
			k.Apply(stepWith(k.Machine, first, "s", keyedPush(command.Options{})))
		},
		"after unique_for": func(k oneKey, _ *queue.Delivery) {
			k.Now += 1000
			k.push(command.Options{})
		},
	} {
		k := newOneKey(t)
		k.push(command.Options{UniqueFor: time.Second})
		first := k.next()
		takeKey(k, first)
		k.Apply(queuetest.Settle(command.Ack, k.next()))
		k.Apply(queuetest.Settle(command.Fail, first))

		if got := k.reached(); got != (command.JobID{}) {
			t.Errorf("%s: the signal reaches %s", name, got)
		}
		k.Check()
	}
}

func TestAJobThatHasFailedAtLevel3IsFoundUntilLevel4SeesALaterOne(t *testing.T) {
	t.Parallel()
	var none command.JobID
	for name, then := range map[string]func(k oneKey, older, newer command.JobID) (want command.JobID){
		"nothing happens": func(_ oneKey, _, newer command.JobID) command.JobID { return newer },
		"a later job completes": func(k oneKey, _, _ command.JobID) command.JobID {
			k.run(command.Ack)
			return none
		},
		"a later job of level 3 completes": func(k oneKey, _, _ command.JobID) command.JobID {
			k.Level = 3
			k.push(command.Options{})
			k.Level = 4
			k.Apply(queuetest.Settle(command.Ack, k.next()))
			return none
		},
		"a later job fails, and is forgotten": func(k oneKey, _, _ command.JobID) command.JobID {
			k.on(command.ForgetFailed, k.run(command.Fail))
			return none
		},
		"the newer is forgotten": func(k oneKey, _, newer command.JobID) command.JobID {
			k.on(command.ForgetFailed, newer)
			return none
		},
		"the older is forgotten": func(k oneKey, older, newer command.JobID) command.JobID {
			k.on(command.ForgetFailed, older)
			return newer
		},
		"the newer is retried, and completes": func(k oneKey, _, newer command.JobID) command.JobID {
			k.on(command.RetryFailed, newer)
			k.Apply(queuetest.Settle(command.Ack, k.next()))
			return none
		},
	} {
		k := newOneKey(t)
		k.Level = 3
		older, newer := k.run(command.Fail), k.run(command.Fail)
		k.Level = 4
		want := then(k, older, newer)
		k.Restart()
		if got := k.reached(); got != want {
			t.Errorf("%s: the signal reaches %s, want %s", name, got, want)
		}
		k.Check()
	}
}
