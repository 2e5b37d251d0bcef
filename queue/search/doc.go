// Package search reads many jobs of this node's copy of the state. It does so in read transactions, which block no
// push. Nothing here is replicated, so it may use clocks and locks.
//
// Lister answers in one call, for one queue, however many pages that takes. Searcher works in short slices of time, on
// all queues. It also tallies the reasons of failed jobs.
package search
