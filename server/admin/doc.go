// Package admin is the node's endpoint for people and probes, on fasthttp: /healthz, /readyz, /status, /metrics, the
// API below /api/v1, and at / the dashboard, which is a client of that API. docs/reference/openapi.yaml describes every
// route.
//
// For queues and schedules, 404 is an unknown queue, job or schedule. 409 is a job to retry whose
// unique key is taken, or a queue to remove that has jobs or is declared. 413 is a payload that is
// too large, 507 a full queue. 503 means that nothing was changed: the node is shutting down, finds
// no leader, or the leader's disk is full. 504 means that the outcome is unknown. A read shows this
// node's state, which includes every change that it has confirmed.
//
// HEAD is answered like GET, without a body; ?pretty indents a document. Every
// error is a problem document of RFC 9457 (application/problem+json); its detail
// says what to do. On a node without a cluster members and tokens answer 409, and so does
// /api/v1/php/ on one without PHP.
//
// The package declares what it needs of the node: Source, Service and Cluster. Each method and path has a row with its
// roles; allRoutes in routes.go gathers them. Views that many ask for are computed once for all (shared.go).
//
// # Who may ask
//
// On a unix socket the file's mode decides who can connect. On the admin socket they may do
// everything, and on the node's socket (AppSocket) they have the role "app". Over TCP
// every path except health, readiness, the dashboard's files and signing in requires a token, or a
// session that was opened with a token or a link (signin.go). It has a role (roles.go): "app" for what the
// PHP functions do, "read" to read, "operate" for both and to change something, and "admin" for a
// POST below /api/v1/cluster/. If no token is
// configured, everybody sees health, status and metrics. With Access.Open, clients on the same
// machine may then do everything. After ten wrong tokens within a minute from one address, the
// answers to further wrong ones are delayed. A right token never waits. Every request for a change
// is logged; the pushes and events of "app" only for debugging. An application may ask for one of its
// users, with at most the role "operate" (passon.go).
//
// Any web page can make a browser send a request to loopback. By rebinding its name to 127.0.0.1,
// it could also read the answer. So a listener on loopback answers 403 if the Host is not localhost or
// a loopback address, except where a token or a session is needed anyway. A change requires
// Content-Type: application/json, which another site's page cannot send without a preflight. It is
// also refused if the browser says that it comes from another origin (crosssite.go).
//
// # Bounds
//
// Reading a request may take 10 s, writing an answer 10 s, a Status 5 s, and a reload or change 2
// min. A connection may be idle for 60 s. Headers may have 8 KiB, a body 4 KiB, the body of a push
// or an event 24 MiB, and all long bodies together 64 MiB. There may be 1,024 connections, 512 of them
// from one address. Beyond these limits a request is refused or its connection is closed; nothing
// waits in a queue. A request with both Content-Length and Transfer-Encoding is refused.
//
// Only connections that have proved a role count towards the 1,024. There may be 512 others as well.
// One more closes the oldest of these from the address that has the most.
package admin
