// Package admin is the node's endpoint for people and probes, on fasthttp: health, status, metrics, the HTTP API below
// /api/v1, and at / the dashboard.
//
// This package is HTTP alone: connections, tokens, sessions, bodies and the audit log. Package api declares each route
// with its roles and limits, the guard here enforces them, and the subjects do the work.
//
// Every error is a problem document of RFC 9457 (application/problem+json), whose detail says what to do.
//
// # Who may ask
//
// On a unix socket the file's mode decides who can connect. On the admin socket they may do
// everything, and on the node's socket (AppSocket) they have the role "app". Over TCP
// every path except health, readiness, the dashboard's files and signing in requires a token, or a
// session that was opened with a token or a link (signin.go). It has a role: "app" for what the
// PHP functions do, "read" to read, "operate" for both and to change something, and "admin" for a
// POST below /api/v1/cluster/. If no token is
// configured, everybody sees health, status and metrics, unless Access.Closed is set. What PHP has
// printed needs a role. With Access.Open and no token, clients on the same
// machine may do everything. After ten wrong tokens within a minute from one address, the
// answers to further wrong ones are delayed. A right token never waits. Every request for a change
// is logged; the pushes, signals, events, locks and values of an application only for debugging. An application
// may ask for one of its users, with at most the role "operate" (passon.go).
//
// Any web page can make a browser send a request to loopback. By rebinding its name to 127.0.0.1,
// it could also read the answer. So a listener on loopback answers 403 if the Host is not localhost or
// a loopback address, except where a token or a session is needed anyway. A change requires
// Content-Type: application/json, or a token if it has no body. Another site's page can send neither without a
// preflight. A change is also refused if the browser says that it comes from another origin (crosssite.go).
//
// # Bounds
//
// Reading a request may take 10 s, writing an answer 10 s, a Status 5 s, and a reload or change 2
// min. A connection may be idle for 60 s by default. Headers may have 8 KiB, a body 4 KiB, the body of a push,
// a signal or an event 24 MiB. Beyond these limits a request is refused or its connection is closed.
// So is one with both Content-Length and Transfer-Encoding.
// Long bodies and answers wait for the node's memory.Budget.
//
// A request waits for a lock for at most 20 s, and 256 may do so at once. They stop when the node begins to.
//
// rooms.go limits the connections that have proved a role. There may be 512 others as well.
// One more closes the oldest of these from the address that has the most.
package admin
