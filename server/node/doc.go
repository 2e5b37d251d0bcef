// Package node starts a pogod, connects its parts, and stops it. It opens the parts from the bottom up, and closes them
// from the top down. What a running node does is in other packages: see docs/architecture.md.
//
// Start reading at Serve.
package node
