// Package cli is the command line of pogod.
//
// A large subject has a package below this one, with a file for each command: "pogod queue retry" is in
// queuecmd/retry.go. A small subject has a file here. Package ask makes the commands that call a running node, and
// package local those that work on its files. The tests of all these packages are here, and most run whole commands.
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
