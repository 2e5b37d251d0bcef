// Package node starts a pogod, connects its parts, and stops it. It opens the parts from the bottom up, and closes them
// from the top down. What a running node does is in other packages: see docs/architecture.md.
//
// Starting:
//
//	serve.go        Serve, and the node with its parts
//	start.go        what is opened in which order; preflight.go, unixgroup.go: what is checked before
//	startas.go      whether it starts alone, as a member, or must find its cluster first (forming.go)
//	clustered.go    the additional parts of a member; copies.go: the old data of a worker node
//	migration.go    what it does with data of the first format; level.go: the feature level
//	waiting.go      what it shows while a start waits; banner.go: what it prints when it serves
//
// Connecting:
//
//	connect.go      who gets whom: definitions, reloads, the status, the admin API
//	php.go          the link, the workers and the PHP hosts; web.go: the listeners of pages
//	websocket.go    the hub; endpoint.go: the admin endpoint; supervisor.go: systemd
//
// Stopping:
//
//	stop.go         how it shuts down; departure.go: how it leaves its cluster
//	restart.go      how it starts itself again, as after its disk has failed; repair.go: when its state differs
package node
