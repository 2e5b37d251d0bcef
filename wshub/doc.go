// Package wshub is the WebSocket hub: a Pusher Channels server (protocol 7) for browsers, fed
// by the native functions of PHP and by Pusher's HTTP API. pusher-js, Laravel Echo and the
// server SDKs use it unchanged.
//
// A Hub serves a listener (Serve) or connections that another server has accepted (ServeConn),
// hands events to the sockets that have subscribed to their channels (Publish), and leaves well
// (Drain, Close). With Config.Cluster the hubs of several nodes are one (Join, ServePeer). Events are
// in memory, with a short history for clients that were away; webhooks go through a durable queue.
//
// Every socket belongs to one shard. A shard has two goroutines: one reads from all of its
// sockets by epoll, and is the only one that subscribes, unsubscribes and closes them; the other
// writes the events of all of its channels. A channel numbers its events, so that all of its
// subscribers see one order. DESIGN.md says why.
package wshub
