// Package tasks is the node's side of pogo_dispatch. Dispatch serves each [[pool]]: it hands tasks from
// one PHP process to another, on this node and in memory, and their results back.
//
//	dispatch.go  a task is accepted, waits, and is given to a runner
//	await.go     its caller waits for the result, or gives up
//	end.go       it ends, or its runner does
//	leave.go     pools change, processes retire, the node shuts down
//	status.go    the status of the pools
package tasks
