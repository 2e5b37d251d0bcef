package link

import (
	"maps"
	"slices"
)

// Calls has the operations that this node serves to PHP and to tools, with the most fields that it reads of each. Its
// greeting carries them, and the extension sends nothing beyond them.
var Calls = map[Op]uint8{
	Push: 4, Ack: 2, Release: 4, Fail: 3, Status: 1,
	Failed: 2, RetryFailed: 2, ForgetFailed: 2, PurgeFailed: 1,
	Next: 1, Ended: 4, Wait: 4, Revision: 1, Accept: 1, AckAsync: 1, Reserve: 2, ReserveMany: 3, SettleMany: 1,
	Dispatch: 3, Await: 2, Abandon: 0, NextTask: 4, TaskEnded: 5,
	Publish: 4, Broadcast: 4, PublishWith: 5,
	PushWith: 4, PushMany: 4, Touch: 3, List: 4, Delete: 2, Clear: 1, Pause: 3, Resume: 2, Postpone: 4,
	ReleaseAs: 5, FailAs: 4, Keep: 1, CallOff: 0, Follow: 2, Watch: 2, ReserveAhead: 2, Fill: 1,
	LockAcquire: 6, LockAbandon: 0, LockRelease: 2, LockForceRelease: 1, LockRefresh: 3, LockGet: 1,
	KVGet: 1, KVSet: 3, KVAdd: 3, KVIncrement: 4, KVDelete: 2, KVExtend: 3, KVClear: 1,
	LockLook: 2, KVGetMany: 1, KVSetMany: 3,
	Steps: 2, KeepStep: 5, Sleep: 4, WaitFor: 4, Signal: 6, RestartFailed: 2,
	PushEach: 2, Outbox: 3, Report: 3, PushChildren: 5, Offspring: 3, AwaitChildren: 4,
}

// callsField encodes Calls for the greeting.
func callsField() (b []byte) {
	for _, op := range slices.Sorted(maps.Keys(Calls)) {
		b = append(b, byte(op), Calls[op])
	}
	return b
}
