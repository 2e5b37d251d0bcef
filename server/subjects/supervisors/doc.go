// Package supervisors is what a node knows of the supervisors of remote workers. Package work is their side, and
// its DESIGN.md has the reasons for both. Nothing here is stored.
//
//	registry.go  the supervisors, with their last beats
//	beats.go     the answer to a beat
//	news.go      what nodes tell each other
//	jobs.go      the jobs that their processes hold
//	watch.go     the look of each second, at which the leader frees the jobs of silent supervisors
//	renewals.go  the leases that it renews for the others
//	list.go      the list for people, the commands that are failing, and the silent supervisors
package supervisors
