// Package admin is the node's endpoint for people and probes, on fasthttp:
//
//	GET /healthz   200 "ok" while the process lives
//	GET /readyz    200 {"ready":true}, or 503 with the reason. "notes" says what is wrong
//	               with a node that serves all the same
//	GET /status    the document Status
//	               ?consistent=1  with all that was answered before, by whichever
//	                              node; 503 when that cannot be had
//	               ?hash=1        with the hash of the replicated state
//	GET /metrics   the same in Prometheus's text format, and Go's own figures
//
//	GET  /api/v1/cluster/members   {"members":[...]}, each a Member
//	POST /api/v1/cluster/tokens    {"token":"...","expires_at":"..."}: a token with
//	                               which one more node may join; ?worker=1: one that
//	                               never has a vote
//	POST /api/v1/cluster/transfer  {"leader":"..."}, who leads then; ?node= says who shall,
//	                               else the best follower. 409 when that cannot be
//	POST /api/v1/cluster/leave     {"left":"..."}: the node that answers, "", has left and
//	                               ends, or the one of ?node=, which is dead, was removed.
//	                               409 when the rest could not go on; ?force=1 takes risks
//	GET  /api/v1/cluster/clock     a Clock; of a node that is part of no cluster, too
//	POST /api/v1/cluster/clock/reset  sets cluster time back to the clocks; a ClockReset,
//	                               or 409 when it is not ahead of them
//	POST /api/v1/cluster/backup    a backup of the node's state, as bytes; of a node that is
//	                               part of no cluster, too. 503 when two are under way
//	POST /api/v1/php/reload        {"reloaded":true} once new PHP hosts have taken over; 503 when
//	                               one did not start, and the old one goes on. ?node= names
//	                               another member
//	POST /api/v1/config/reload     a Reconfigured; 422 when the configuration is wrong
//
//	GET    /api/v1/queues                           {"queues":[...]}, each as in the status
//	GET    /api/v1/queues/{queue}                   one of them
//	DELETE /api/v1/queues/{queue}                   removes one without jobs that no configuration
//	                                                declares; {"queue":"...","removed":true}
//	GET    /api/v1/queues/{queue}/jobs              a JobPage; ?limit= and ?cursor= as below,
//	                                                ?state= ready, delayed, reserved, failed or completed;
//	                                                ?tag=, ?text=, ?error= and ?before= choose
//	POST   /api/v1/queues/{queue}/jobs              {"payload":"...","delay":seconds} is pushed, with the
//	                                                options that PHP has; {"queue":"...","id":"..."}
//	DELETE /api/v1/queues/{queue}/jobs              deletes all that wait, or those that are chosen as
//	                                                for a page; {"queue":"...","count":3}
//	GET    /api/v1/queues/{queue}/jobs/count        how many that would be; likewise
//	DELETE /api/v1/queues/{queue}/jobs/{id}         deletes one, or asks one that runs to stop; likewise
//	GET    /api/v1/queues/{queue}/jobs/{id}         a ListedJob
//	POST   /api/v1/queues/{queue}/pause             {"queue":"...","paused":true}
//	POST   /api/v1/queues/{queue}/resume            {"queue":"...","paused":false}
//	GET    /api/v1/queues/{queue}/failed            a FailedPage, the newest first
//	                                                ?limit=   1 to 1000, else 100; fewer when they
//	                                                          are large
//	                                                ?cursor=  the next_cursor of the page before
//	                                                ?tag=, ?text=, ?error= and ?before= choose
//	GET    /api/v1/queues/{queue}/failed/reasons    FailedReasons: how many failed for what; likewise
//	DELETE /api/v1/queues/{queue}/failed            deletes all, or those that are chosen
//	                                                likewise; {"queue":"...","count":3}
//	POST   /api/v1/queues/{queue}/failed/retry      makes fresh jobs of all, or those of
//	                                                a Retry; {"queue":"...","count":3}
//	POST   /api/v1/queues/{queue}/failed/{id}/retry makes a fresh job; {"queue":"...","id":"..."}
//	DELETE /api/v1/queues/{queue}/failed/{id}       deletes one; {"queue":"...","count":1}
//
//	GET    /api/v1/schedules                        {"schedules":[...]}, each a Schedule
//	GET    /api/v1/schedules/{schedule}/next        {"schedule":"...","next":[...]}; ?limit= 1 to
//	                                                1000, else 10
//	POST   /api/v1/schedules/{schedule}/run         pushes its job now; {"schedule":"...","id":"..."}
//	GET    /api/v1/schedules/{schedule}/history     {"schedule":"...","runs":[...]}, each a RunDetail
//	POST   /api/v1/schedules/{schedule}/backfill    ?from=&to=; {"schedule":"...","ids":[...]}
//	POST   /api/v1/schedules/{schedule}/pause       {"schedule":"...","paused":true}
//	POST   /api/v1/schedules/{schedule}/resume      {"schedule":"...","paused":false}
//
// There, 404 is an unknown queue, job or schedule. 409 is a job to retry whose unique key is
// taken, or a queue to remove that has jobs or is declared. 413 is a payload that is too large,
// 507 a full queue. 503 means that nothing was changed: the node is shutting down, finds no
// leader, or the leader's disk is full. 504 means that the outcome is unknown. A read shows this
// node's state, which includes every change that it has answered.
//
// HEAD is answered like GET, without a body; ?pretty indents a document. Every
// error is a problem document of RFC 9457 (application/problem+json); its detail
// says what to do. On a node without a cluster members and tokens answer 409, and so does
// /api/v1/php/ on one without PHP.
//
// The package declares what it needs of the node: Source, Service and Cluster. routes.go has
// a row for each method and path.
//
// # Who may ask
//
// On a unix socket whoever can connect may do everything: the file's mode says who. Over TCP
// all but health and readiness takes a token of the role that the path and the method need:
// reading read, changing operate, and the cluster admin (access.go). Where nobody has a
// token, everybody sees health, figures and metrics, and who is on the same machine may do
// everything if Access.Open says so. After ten wrong tokens within a minute from one address,
// the answers to further wrong ones are delayed; a right one never waits. Every request for a
// change is logged.
//
// A web page of anywhere can make a browser ask on loopback, and with a name
// that it rebinds to 127.0.0.1 could read the answer: a listener on loopback
// therefore refuses, with 403, every request whose Host is not localhost or a
// loopback address. What changes something takes Content-Type:
// application/json, which a page of elsewhere cannot send unasked, and refuses
// an Origin that is not of this machine.
//
// # Bounds
//
// Reading a request 10 s, writing an answer 10 s, idle 60 s, headers 8 KiB, body
// 4 KiB and that of a push 16 MiB and 4 KiB, all long bodies together 64 MiB, 256
// connections, 128 of one address, one Status 5 s, one reload or change 2 min. Over them a
// request is refused or its connection closed; nothing waits in a queue. A
// request with both Content-Length and Transfer-Encoding is refused.
//
// Only connections that have proved a role count towards the 256. Beside them there are at most
// 256 others: one more closes the oldest from the address that has the most.
package admin
