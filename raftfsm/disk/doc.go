// Package disk tracks the disk of a node's data directory: how much space is left for pushes, how
// long syncs take, and whether it hangs.
package disk
