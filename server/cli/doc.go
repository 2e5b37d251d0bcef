// Package cli is the command line of pogod:
//
//	pogod serve      runs the node
//	pogod status     shows what a running node does
//	pogod dashboard  prints a link that signs in to the dashboard
//	pogod queue      shows and changes queues and jobs
//	pogod history    shows what went in and out in the last hour, day or week
//	pogod names      shows the figures of each kind of job
//	pogod cron       shows, runs and pauses schedules
//	pogod lock       shows and releases locks
//	pogod outbox     shows and removes the outboxes of applications
//	pogod ws         asks the WebSocket hub
//	pogod cluster    makes a cluster, and changes its members
//	pogod backup     saves the jobs of a running node
//	pogod restore    starts a new data directory from a backup
//	pogod compact    shrinks the data file
//	pogod config     checks, shows and reloads a configuration
//	pogod admin      makes tokens for the admin endpoint
//	pogod php        runs the php command line, or reloads and shows the PHP hosts
//	pogod certificate shows and replaces the certificates of domains
//	pogod doctor     says what is wrong on this machine
//	pogod notices    tries the webhook for notices
//	pogod version    shows the version and build details
//	pogod web-host   the web server for pages, which the node starts; hidden
//
// A command is in the file of its name: "pogod queue retry" in queueretry.go. The short ones
// are in the file of their group. question.go and client.go ask a running node.
//
// The package parses arguments, reads the configuration, prints, and maps errors to exit codes. The
// server itself comes in through Deps. An error is one line on stderr that says what to do. A
// configuration error also shows the line of the file. No failure prints the usage.
//
// Exit codes are stable:
//
//	0  done
//	1  failed
//	2  usage: an unknown command or flag, or a bad value of one
//	3  no node is reachable, at the admin address or the address to join
package cli
