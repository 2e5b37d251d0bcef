// Package mesh joins the hubs of a cluster, so that they act as one. A Mesh is the wshub.Broker of one node: it gives
// each channel a home that numbers its events, and shares the members, the history and the reports of webhooks.
//
// Put the result of New into the hub's Config, pass it the connections of other nodes (ServePeer), and call Join.
// Nothing here goes through the Raft log.
//
// An event goes from publish.go to home.go, and on to follow.go. view.go says which node is the home. doubt.go and
// absent.go tell clients of losses, and facts.go and stamps.go keep webhooks true. DESIGN.md gives the reasons, and
// defines the words that the comments use.
package mesh
