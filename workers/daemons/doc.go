// Package daemons keeps the commands of [[daemon]] running. A daemon never runs twice: each name has one goroutine,
// which starts the next process only when the last one and all its descendants are gone.
//
//	daemons.go  the daemons of a node: their start, a reload, and their stop
//	daemon.go   one of them, through all its processes
//	output.go   what a daemon prints
package daemons
