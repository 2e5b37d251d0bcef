// Package disk tracks the disk of a node's data directory: how much space is left for pushes, and
// how long syncs take.
package disk
