// Package status says how a running node is: whether it is ready, what its status document shows, and which notes it
// has. A note is a problem of a node that still serves. The package reads the node's parts, and changes none of them.
//
// Each subject has a type with its part of the status and its notes. Document and Notes put those together.
//
// Set the exported fields of a type before its first use. From then on it is safe for concurrent use, except for Watch.
package status
