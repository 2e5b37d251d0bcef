// Package cli is the command line of pogod:
//
//	pogod serve      runs the node
//	pogod status     shows what a running node does
//	pogod queue      shows and changes queues and jobs
//	pogod cron       shows, runs and pauses schedules
//	pogod ws         asks the WebSocket hub
//	pogod cluster    makes a cluster, and changes its members
//	pogod backup     saves the jobs of a running node
//	pogod restore    starts a new data directory from a backup
//	pogod compact    shrinks the data file
//	pogod config     checks, shows and reloads a configuration
//	pogod admin      makes tokens for the admin endpoint
//	pogod php        becomes the php command line, or reloads and shows the PHP hosts
//	pogod doctor     says what is wrong on this machine
//	pogod version    says how this binary was made
//	pogod web-host   the web server of pages, which the node starts; hidden
//
// A command is in the file of its name: "pogod queue retry" in queueretry.go. The short ones
// are in the file of their group. question.go and client.go ask a running node.
//
// It parses arguments, reads the configuration, prints, and maps errors to exit
// codes; what the server does comes in through Deps. An error is one line on
// stderr, which says what to do (one of the configuration is followed by the
// line in question); no failure prints the usage.
//
// Exit codes are stable:
//
//	0  done
//	1  failed
//	2  usage: an unknown command or flag, or a bad value of one
//	3  no node is reachable, or none at the address to join at
package cli
