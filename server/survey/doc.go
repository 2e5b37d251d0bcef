// Package survey knows the members of a cluster, and their time. It asks them, this node included, for what only they
// know: their reports, their pages, and what their PHP does now. It needs no leader, and waits only a moment for each.
//
// Set the exported fields of a type before its first use. From then on it is safe for concurrent use.
package survey
