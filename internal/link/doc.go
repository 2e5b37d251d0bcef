// Package link is the protocol between a node and its local clients: PHP processes, PHP hosts, the
// command line and load generators. It is a small binary protocol over the node's unix socket, and
// the only boundary between PHP and the rest. phpext/ext/link.c implements it in C; keep the two in
// sync.
//
// # Bytes
//
// All integers are little-endian. A client sends frames, each with an operation
// and its fields:
//
//	0        4    5
//	+--------+----+-------------------------+
//	| length | op | field | field | ...     |   length = 1 + the fields' bytes
//	+--------+----+-------------------------+
//
//	a field    +--------+-----------+
//	           | length | bytes ... |         an integer is a field of 8 bytes
//	           +--------+-----------+
//
// and gets, for every operation that has an answer (see Op), one answer:
//
//	0        4        8
//	+--------+--------+-----------+
//	| length |  code  | body ...  |           length = 4 + the body's bytes
//	+--------+--------+-----------+
//
// A frame or an answer is at most MaxFrame long; a longer length, a field that
// runs past its frame, or an operation that the peer does not know closes the
// connection. On one connection a client reads an answer before it sends its
// next request.
//
// The first frame is Hello with the protocol's version; its answer has code 1, or another code and
// an error message.
//
// # Two kinds of connection
//
// A connection of role RolePHP, RoleWorker or RoleTool carries requests. One of role RoleHost is
// the control connection of a PHP host: both sides send frames that have no answer, and the host
// exits when it closes.
//
// # Other users, and HTTP
//
// With Config.Group, other users may connect. These guests may call every PHP function, but RoleHost is refused to
// them, and with it every frame of a control connection. guests.go has their limits.
//
// A long frame waits for the node's memory before it is read (long.go).
//
// A connection that begins with an HTTP request goes to Config.HTTP, under the same limits.
//
// # Operations
//
//	Hello         version, role, name        1, or a code and an error message
//	Push          queue, payload, delay      code and JSON; delay in whole seconds
//	Ack           queue, delivery            code
//	Release       queue, delivery, delay     code; a reason may follow the delay
//	Fail          queue, delivery, reason    code
//	Status        queue ("" for all)         1 and JSON
//	Failed        queue, limit               code and JSON
//	RetryFailed   queue, failed id           code and JSON
//	ForgetFailed  queue, failed id           code and JSON
//	PurgeFailed   queue                      code and JSON
//	PushWith      queue, payload, options    code and JSON, or BadArgument; options are JSON, "" for none
//	PushMany      queue, payloads, options   likewise; payloads is a field of fields
//	Touch         queue, delivery, seconds   code
//	List          queue, state, limit, cursor   code and JSON, or BadArgument
//	Delete        queue, job id              code
//	Clear         queue                      code and JSON
//	Pause         queue, [time], [name]      code and JSON, or BadArgument; time in ms, 0 or left out: until it is
//	                                         resumed; with a name, only the jobs that have it
//	Resume        queue, [name]              likewise
//	Postpone      queue, delivery, time, hold   code, or BadArgument; time in ms; hold is "", "group" or "queue"
//	Next          worker                     1 and a delivery, or 0: leave the loop
//	Wait          worker, wait, take, lease   as Next, or 1 and nothing after wait, in ms; take 0: no
//	                                         job may come; lease: a delivery that was not started, or 0
//	Accept        lease                      1, or 0: the node has taken back what a Wait above 0 brought
//	AckAsync      lease                      none; only for an attempt whose message ends with "ahead":true
//	Fill          queues                     1 and a batch, or 1 and nothing: see "Trays"
//	CallOff                                  none: see "Calls that are given up"
//	Revision      revision                   1, or 0: the caller's host has outdated code
//	Follow        worker, forwards           1; a field of fields, two for each: a queue, and where its jobs go
//	Ended         worker, lease, status, message   1
//	Dispatch      handle, pool, message      none: Await reports any error
//	Await         handle, microseconds       1 and results, or 5 and an error message
//	Abandon                                  none: all handles of this connection are given up
//	NextTask      pool, task, outcome, result              1 and a task, or 0: leave the loop
//	TaskEnded     pool, task, outcome, result, status      1
//	Reserve       queues (one a line), wait  1 and a message, "null" for none; 0 and "null": the
//	                                         node is draining; 6 and an error message; 5 and a warning,
//	                                         or nothing: too many jobs are held; wait in ms
//	ReserveMany   queues, wait, most         as Reserve, with a list of messages in place of one
//	ReserveAhead  queues, in a cluster       as Reserve without a wait, for a script that works ahead; in a cluster
//	                                         it does so only with 1
//	Watch         queues, wait               as Reserve, with "true" in place of a message: a job is ready
//	SettleMany    deliveries                 code and JSON; a field of fields, five for each: Ack, Release, Fail or
//	                                         Postpone, queue, delivery, time in ms, reason
//	ReleaseAs     queue, delivery, payload, reason, time   code; time in ms
//	FailAs        queue, delivery, payload, reason         code
//	Keep          lease                      1: the job of that attempt stays held after the next call; 0: not
//	Publish       app, channel, event, data  a code of the WebSocket functions
//	Broadcast     app, channels, event, data           likewise; channels are a JSON list
//	PublishWith   app, channels, event, data, except   likewise; except is a socket id, "" for none
//
// on a control connection, node to host:
//
//	Begin                                    work may come
//	Interrupt     lease                      stop that attempt, if it still runs
//	TimeOut       lease                      the same, but the script's handler runs first
//	Stopping                                 tell the script's handler that it is to end
//	Wake                                     end the system call that keeps the handler from hearing that
//	Drain                                    accept no new work, exit when idle: no host takes over
//	Retire                                   the same, but another host takes over: its clients
//	                                         have more time to notice
//	Hurry                                    do not wait for idle clients
//	Synced        number                     the node has all that the host sent before that Sync
//	AskStack      number, lease              asks for a StackReply; lease 0: of a script that is in no attempt
//	AskLocking    number                     asks when the running page first asked for a lock, in ns since the boot
//	Down          why                        to the process that speaks HTTP: no PHP process can
//	                                         answer pages, so refuse them; "": one can again
//	Root          path, generation              likewise: the files are there from now on, and PHP
//	                                         processes of older generations get no pages; it answers
//	                                         with Root and the generation
//	Pages         interval                   likewise: send Pages with a PageLoad so often, in ns; 0: no longer
//
// and host to node:
//
//	Ready         PHP's version              the script has asked for work, the listener can be served:
//	                                         what comes next is Begin
//	Output        worker, lease, bytes       what an attempt printed (lease 0: outside one)
//	Sync          number                     asks for Synced
//	Reply         number, JSON               to the question with that number
//	Access        lines                      requests of pages, an AccessLine each
//	Pages         figures                    statistics of the page processes: PageFigures
//	Tally         tally                      pages by route (server/web/traffic), if WebSpec.Tallies asks for them
//
// The three pushes may end with one more field, the origin: "page METHOD URI" or "command SCRIPT".
// Unless it is a page, the node prefers the job that the connection works on.
//
// The body of Next's answer is the lease (8 bytes) and the JSON string that the
// worker's closure gets. The lease is new at every reservation, so it names
// one attempt: an interrupt that comes late finds another lease, or none, and does nothing.
//
// # Trays
//
// A script whose last job has made no call but AckAsync may ask for its next jobs with Fill. It names the queues of its
// ReserveAhead, or "" for its worker's loop. Fill ends the last attempt as those calls do, and never waits. A batch
// consists of fields: those queues, the place of the first note, the ms from the request after which no job may begin,
// and a delivery in each further field, as Next has it. The file of the notes comes with it, by SCM_RIGHTS. Package
// workers/tray has the rest. The node reads the notes before it serves the connection's next frame.
//
// # Locks and values
//
// Each answer is a code and JSON. Times are in ms, and a ttl of 0 is for ever. A field in brackets may be left out.
//
//	LockAcquire       name, owner, ttl, wait, tied, [origin]
//	LockAbandon                                no answer
//	LockRelease       name, owner
//	LockForceRelease  name
//	LockRefresh       name, owner, ttl
//	LockGet           name
//	LockLook          name, marks
//	KVGet             key
//	KVSet, KVAdd      key, value, ttl
//	KVIncrement       key, by, ttl, [limit]
//	KVDelete          key, [expected]
//	KVExtend          key, ttl, [expected]
//	KVClear           prefix
//	KVGetMany         keys                     a field of fields
//	KVSetMany         keys, values, ttl        two fields of fields
//
// # Steps
//
// Each answer is a code and JSON, or BadArgument. Times are in ms.
//
//	Steps          queue, delivery
//	KeepStep       queue, delivery, name, result, pushes   a field of fields, three for each push, as PushMany has them
//	Sleep          queue, delivery, name, time
//	WaitFor        queue, delivery, name, time
//	PushChildren   queue, delivery, name, keys, pushes     keys is a field of fields, one for each push
//	Offspring      queue, delivery, name
//	AwaitChildren  queue, delivery, name, time
//	Signal         queue, job id, unique key, name, value, [origin]   either the id or the key is ""
//	RestartFailed  queue, failed id
//
// # Reports
//
//	Report  queue, delivery, report  the report is JSON, as client.Report has it
//
// # Outboxes
//
// Each answer is a code and JSON, or BadArgument.
//
//	PushEach  pushes, [origin]            as KeepStep has them, each with one payload
//	Outbox    call, arguments, [origin]   the arguments are JSON, which package queue/outbox reads
//
// # Calls that are given up
//
// A script may stop waiting for an answer: its signal handler throws, its time is over, or the node is late. Its jobs,
// tied locks and tasks live with its connection, so that stays open. The call still gets its one answer, which the
// client reads before its next request, and ignores. Only the results in an answer to Await are kept.
//
// A call that waits, or that hands something to its caller, is also cancelled, by a frame without an answer. The node
// then answers at once, if it has not yet. These are the only frames that a client may send before it has an answer.
//
//	LockAcquire                        LockAbandon   a lock that was granted is given back
//	Reserve, ReserveMany, Next, Wait   CallOff       jobs that were delivered go back, and spend no attempt
//	ReserveAhead                       CallOff       likewise
//	Watch                              CallOff       the wait ends
//	Await                              CallOff       the task is cancelled
//
// A call is also cancelled if a signal comes with its answer. After CallOff the client reads the answer at once,
// because a guest must not leave it unread.
//
// CallOff concerns only the frame just before it. The client closes the connection instead if the node does not serve
// CallOff, if the call is NextTask, or if the request was not sent whole.
//
// # Dispatch
//
// The client chooses the handles, unique on its connection, so Dispatch needs no answer. Await
// answers with the result of its handle first, and may add the results of other finished handles.
// Each result has three fields: handle, outcome (see Outcome), result. Each is sent once.
// NextTask's answer has the same body as Next's, with the task's number in place of a lease. That
// number has the highest bit set, so it never equals a lease. NextTask and TaskEnded carry the last
// task's number and how it ended; task 0 means none.
//
// The body of Hello's answer also consists of fields. The first holds the node's pools, with two
// fields for each: name and processes. The second holds the calls that the node serves, with two
// bytes for each: the operation, and the most fields that the node reads. More may follow; a client
// reads those that it knows.
//
// # Versions
//
// A pogo.so stays loaded in php-fpm while its node is upgraded, or goes back. So the last release's
// extension must work with this node, and the other way round as far as that node can:
//
//   - Version and the fields of Hello never change. Released nodes refuse anything else.
//   - An operation keeps its number, its fields, their meaning, and the form of its answer. Only JSON
//     in an answer may get new keys, and the greeting new fields at its end. What needs another
//     answer is a new operation.
//   - A new field goes at the end, and is optional. The node reads it if Fields.More says so, and
//     otherwise does what it did before. The extension sends it only if the script uses the feature.
//   - Each new operation and field goes into Calls, and so into the greeting. The extension does not
//     send a call that the greeting lacks, or one with more fields. The script gets a warning that
//     the node is older, and the result for "no node is reachable"; the connection stays, with the
//     jobs that it holds.
//   - A node never ignores what it does not know, because a push would silently lose an option. It
//     answers BadArgument to an unknown option, and closes the connection for an unknown operation
//     or field.
//
// A node starts its hosts from the programs that it started with, so both ends of a control
// connection have one version.
package link
