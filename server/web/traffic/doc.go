// Package traffic counts pages by route: how many there were, how many failed, and how long they took.
//
//	PHP host ──► front ─────────────► node ───────────────► any node
//	 outcome     Counter    Tally,     history.Pages  Answer   Survey: the documents of the API
//	                      each second
//
// A page is a request for PHP. It has failed if its status is 5xx, or if a crash or a fatal error cut its answer off.
// Each node counts only its own pages, outside Raft. So a view of the cluster asks all members, and adds up their
// histograms.
//
// # Limits
//
// A Table keeps the 200 busiest routes that pages or scripts have named, and 50 that were guessed from paths. A visitor
// chooses the path, so guessed routes have places of their own and never become labels of metrics. What has no place
// counts as "other", so totals are exact. Errors keeps the last 5 of a route, and 100 in all.
//
// A quantile lies in the same bucket as the true value. A bucket ends at most at 1.5 times its beginning.
package traffic
