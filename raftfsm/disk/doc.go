// Package disk is what a node knows of the disk under its data directory: how much space is
// left for pushes, and how long syncs take.
package disk
