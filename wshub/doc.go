// Package wshub is the WebSocket hub: a Pusher Channels server (protocol 7) for browsers, fed
// by the native functions of PHP and by Pusher's HTTP API. pusher-js, Laravel Echo and the
// server SDKs use it unchanged.
//
// A Hub serves a listener (Serve), or connections that another server has accepted (ServeConn). It sends events to
// the subscribers of their channels (Publish), and shuts down gracefully (Drain, Close). Events stay in memory,
// with a short history for clients that were away. Webhooks go through a durable queue.
//
// The hub knows only its own sockets. The order of events and the members of a channel are a Broker's business: a
// single node has its own, and with package mesh the hubs of several nodes act as one.
//
// Every socket belongs to one shard, which has two goroutines. The reader reads all of the shard's sockets with
// epoll. Only the reader subscribes, unsubscribes and closes them. The other goroutine, fan-out, writes the events. A
// channel numbers its events, so that all of its subscribers see the same order.
//
// DESIGN.md gives the reasons, and defines the words that the comments use.
package wshub
