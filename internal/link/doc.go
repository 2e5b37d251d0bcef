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
// connection. On one connection a client waits for an answer before it sends its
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
// # Operations
//
//	Hello         version, role, name        1, or a code and an error message
//	Push          queue, payload, delay      code and JSON; delay in whole seconds
//	Ack           queue, delivery            code
//	Release       queue, delivery, delay     code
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
//	Clear         queue                      code and JSON; so are Pause and Resume
//	Next          worker                     1 and a delivery, or 0: leave the loop
//	Ended         worker, lease, status, message   1
//	Dispatch      handle, pool, message      none: Await reports any error
//	Await         handle, microseconds       1 and results, or 5 and an error message
//	Abandon                                  none: all handles of this connection are given up
//	NextTask      pool, task, outcome, result              1 and a task, or 0: leave the loop
//	TaskEnded     pool, task, outcome, result, status      1
//	Reserve       queues (one a line), wait  1 and a message, "null" for none; 0 and "null": the
//	                                         node is draining; 6 and an error message; wait in ms
//	Publish       app, channel, event, data  a code of the WebSocket functions
//	Broadcast     app, channels, event, data           likewise; channels are a JSON list
//	PublishWith   app, channels, event, data, except   likewise; except is a socket id, "" for none
//
// on a control connection, node to host:
//
//	Begin                                    work may come
//	Interrupt     lease                      stop that attempt, if it still runs
//	Drain                                    accept no new work, exit when idle: no host takes over
//	Retire                                   the same, but another host takes over: its clients
//	                                         have more time to notice
//	Hurry                                    do not wait for idle clients
//	Synced        number                     the node has all that the host sent before that Sync
//	Down          why                        to the process that speaks HTTP: no PHP process can
//	                                         answer pages, so refuse them; "": one can again
//	Root          path, generation              likewise: the files are there from now on, and PHP
//	                                         processes of older generations get no pages; it answers
//	                                         with Root and the generation
//
// and host to node:
//
//	Ready         PHP's version              the script has asked for work, the listener can be served:
//	                                         what comes next is Begin
//	Output        worker, lease, bytes       what an attempt printed (lease 0: outside one)
//	Sync          number                     asks for Synced
//	Access        lines                      requests of pages, an AccessLine each
//	Pages         figures                    statistics of the page processes: PageFigures
//
// The body of Next's answer is the lease (8 bytes) and the JSON string that the
// worker's closure gets. The lease is new at every reservation, so it names
// one attempt: an interrupt that comes late finds another lease, or none, and does nothing.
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
// fields for each: name and processes. More may follow; a client reads those that it knows.
package link
