// Package command is the codec of the log: what a node asks of the state machine,
// how a node's commands travel to the leader as one numbered batch, and how the
// leader writes that batch, stamped with the time, as one log entry.
//
// # Bytes
//
// Package tagged encodes the fields. Each has a tag, and zero values are left out. So an option
// that a later version adds does not change the bytes of entries that do not use it.
//
//	entry     version (1) | CRC32C of the rest (4, little-endian) | head | batch | commands of the leader
//	head      uvarint length | fields: 1 time, 2 lag
//	batch     uvarint length (0: none) | CRC32C of the rest (4, little-endian) | head | commands of one session
//	  head    uvarint length | fields: 1 session, 2 number, 3 watermark
//	command   op (1) | uvarint length | fields
//
// The leader does not decode a batch: it checks it (CheckBatch) and copies the node's
// bytes. Its own commands (Reserve for the jobs of that very batch, Tick, Define, sessions)
// follow.
//
// # Commands
//
//	op              fields
//	OpenSession     node, number           ends the node's earlier session
//	EndSession      session                its reservations are free at once, unless they outlive it
//	Define          definitions, hash      of the queues and schedules, from the leader's configuration
//	Tick            time, delay            promote delayed jobs, free lost leases, delete what has expired;
//	                                       a lease that began by that time spends no attempt;
//	                                       a remote lease that has ended gets that delay more
//	Reserve         session, queue, worker, count
//	SetTime         time                   sets cluster time, forward or back, and moves leases with it
//	SetLevel        number                 commands up to that feature level may come from here on
//	Fire            number, from, to       pushes the job of a schedule's slot, if that is still the next one
//	Skip            number, from, to, count, reason  likewise moves on, without a job; count slots were missed
//	Compare                                each node hashes its state as it is after this entry
//	Compared        payload                what that has shown, which is stored as it is
//	Push            queue, payload, delay, options, origin
//	                outbox, key, number, after  if set: once for that key, read in that round, after that other key
//	                lock                   if set: the job and that lock, or neither
//	PushMany        queue, items, delay, options, origin, each  all of the payloads, or none
//	Accept          queue, job, lease, worker, delay  turns an offer into a remote lease; delay is a default time-out
//	AcceptAhead     key, count, worker, delay  gives remote leases to jobs of the first such queue that has any
//	Touch           queue, job, lease, delay  the attempt may run this long from now on; 0: its whole time-out
//	Report          queue, job, lease, time, progress, output  what an attempt had said by that time;
//	                                       each command that settles may have a progress too
//	Ack             queue, job, lease, output, result
//	                worker, key, delay  if set: it accepts that remote worker's next job, from the queues in key
//	Release         queue, job, lease, delay, reason, cause, output, payload (a new one), step
//	Fail            queue, job, lease, reason, output, payload (a new one), step
//	KeepStep        queue, job, lease, step, payload, pushes  keeps a result, with all of the pushes or not at all
//	Sleep           queue, job, lease, step, delay, output  a Postpone that is kept as a step
//	WaitFor         queue, job, lease, step, delay, output  likewise, but a signal of that name ends it
//	AwaitChildren   queue, job, lease, step, delay, output  likewise, but the end of that step's last child does
//	PushChildren    queue, job, lease, step, items, pushes  pushes all children of a step or none; items are their keys
//	Signal          queue, job or key, step, payload, origin, version  key is the job's unique key
//	SweepOutbox     outbox, worker, payload  that sweeper has the outbox for a while; payload is its report
//	ForgetReceipts  outbox, to             those up to that place, and a new round begins
//	RemoveOutbox    outbox                 with its receipts; answers whether more is left
//	RetryFailed     queue, job, from start
//	ForgetFailed    queue, job
//	PurgeFailed     queue                  answers whether more is left
//	Count           queue, three counters  of what never reached the log
//	Pause           queue, delay, key      nothing is reserved from it, or from the group key; delay 0: until Resume
//	                text                   if set: only the jobs with that name
//	Resume          queue, key, text
//	Postpone        queue, job, lease, delay, output, holds  back to its place, with no attempt spent
//	SetLimits       queue, payload, delay  payload is a queue.Override, and delay how long it lasts; 0 ends it
//	Clear           queue, from            deletes waiting jobs; answers where to resume
//	Delete          queue, job, version    a running job is asked to stop
//	DeleteMany      queue, items, states, to  deletes the listed jobs in those states, unless changed after to
//	RetryAll        queue, reason, tag, text, delay, from, to  reads up to 1,000 failed jobs; answers where to resume
//	RetryMany       queue, items, from start  retries the listed jobs that are failed
//	Rerun           queue, job             retries a completed job whose payload was kept whole
//	Correct         queue, job, payload, from start  retries a failed or completed job with that payload
//	PromoteMany     queue, items, spares waits, job, version, to  makes the listed jobs ready that are delayed
//	RemoveQueue     queue                  only if it has no jobs and no configuration declares it
//	PauseSchedule   number                 it has no slots until it is resumed
//	ResumeSchedule  number
//	RunSchedule     queue, number, from    one more job of a schedule, for that slot; 0: for now
//	                to                     if set: only while that slot is missed, and this is the next
//	ReportTasks     key, items             changes of the scheduled tasks of the schedule with that id
//	Lock            key, payload, delay, number, origin, flags  payload is the owner, and number a ticket
//	                lease                  if set: it ends with that remote lease
//	Unlock          key, payload, number, count, flags  only the holder with that ticket or fence (count), unless 0
//	ExtendLock      key, payload, delay, flags  a new time to live; 0: for ever
//	                lease                  if set: it no longer ends with that remote lease
//	SetValue        key, payload, delay, flags
//	Increment       key, count, to, delay, flags  count is added, and to is the limit, both in two's complement
//	DeleteValue     key, payload, flags
//	ExtendValue     key, payload, delay, flags
//	ClearValues     key                    deletes values with that prefix; answers whether more is left
//	Read            count                  a node that has applied it may read; count tries have found their locks held
//	SetSecret       key, payload, number   only if the vault has that revision; no payload deletes the key
//	NoteBackup      payload, delay         payload describes the last good backup, and delay is its age
//	Once            payload, number, from, count, flags  the next count commands are that call of the client payload;
//	                                       from is a checksum of its request
//	                time                   if set: it is a repeat, whose first try was sent then
//
// Numbers of commands and of fields are append-only. A node that finds an unknown command or field
// in the log stops, because it must not guess. So the leader accepts none, and none above the
// cluster's feature level (see Features).
package command
