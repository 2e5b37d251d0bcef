// Package phpext is the PHP host: a process that runs one script of an application at a time, on
// FrankenPHP, for jobs or pages. The node starts it, tells it what to run (link.HostSpec), and
// talks to it over the control connection. The queue functions and the deliveries travel directly
// between PHP and the node (package ext).
//
//	host.go       the host's life: start, control connection, drain
//	jobs.go       the script of a worker or a pool: one long request, started again when it ends
//	output.go     what jobs print, by attempt, to the node
//	questions.go  tells the node what the script does now
//	slow.go       logs the stack of a slow page or task
//	pages.go      pages, from package relay
//	deadline.go   stops a script of pages for which no client waits
//	inbox.go      leaves a page where PHP's thread finds it
//	webworker.go  the script that answers pages in worker mode: how it starts and ends
//
// This package has the build tag php. Package functions, which answers their calls, and packages
// front, relay and web, which serve HTTP, do not.
package phpext
