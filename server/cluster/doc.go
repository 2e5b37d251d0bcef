// Package cluster is a node's port to the other nodes: one TCP port with mutual TLS (package
// identity). Raft talks over it, nodes forward requests to the leader, and new nodes join.
// DESIGN.md gives the reasons for the design.
//
// # The port
//
// ALPN says what an accepted connection carries. Raft's messages go to a raft.NetworkTransport,
// peer connections are served here, and Identity.Admit answers joining nodes. In raft, a node's
// address is its id; the peer table has the network address. Before raft's first message, each side
// sends 8 bytes, the dialer first: the last opening that it knows of the other node. See
// stream.exchangeOpenings.
//
// Each side staples 25 bytes to its certificate, in the place of an OCSP response: a random number
// of its process, the nanoseconds since it opened its port, its opening, and the feature level that
// it knows. Release 0.7 leaves out the level.
//
// # Peer connections
//
// Each node dials one connection to every other node that it knows, and sends its requests on it.
// The other node answers on the same connection, and sends its own requests on the connection that
// it has dialed. All integers are little-endian:
//
//	0        4    5            13
//	+--------+----+------------+----------+
//	| length | op | request id | body ... |    length = 9 + the body's bytes, at most 64 MiB
//	+--------+----+------------+----------+
//
// A body is a sequence of fields. Numbers are uvarints; bytes and lists follow their length. The
// request id is 0 for a frame that gets no answer.
//
//	op              body
//	hello         1 version (1 byte), applied, feature level, list of peers    each side's first frame
//	ping          2 applied, sent                          each side, at first and every 500 ms
//	pong          3 applied, sent, wall, tight (0 or 1)    sent is the ping's; tight: its disk is nearly full
//	peers         4 list of peers                          whenever it has changed
//	offer         5 credits
//	answer        6 class, text, value, time, index, status, last, list of results
//	objection     7 clone (0 or 1), opening                in place of the hello, to a second holder of an id
//	disk          8 sync, pending, long, large, median     disk.Latency in nanoseconds; with each pong to the dialer
//	submit       16 list of (queue, count), batch, and credits or nothing
//	open session 17 number                                 the node is that of the certificate
//	end session  18 session
//	read index   19
//	admit        20 peer
//	reset time   21
//	define       22 definitions, hash, hash of the definitions that they replace
//	transfer     23 node id, or nothing for the best follower
//	remove       24 node id, check, force (0 or 1)
//	admit worker 25 peer
//	reload       26                                        the PHP hosts of the node that is asked, whoever leads
//	unwanted     27 list of at most 64 queues              value has a bit for each that the node takes no jobs from
//	report       28                                        text is what the node says about itself, as JSON
//	admit disposable 29 peer, the name of its credential
//	compare      30 entry, node id or nothing              asks for a comparison after that entry, trusting that node
//	digest       31 entry                                  text is how far the node is with hashing its state, as JSON
//	pages        32 question                               text is about the node's pages; both as in server/web/traffic
//	inquire      33 question, as JSON                      text is what the node's PHP does now, as JSON
//	turn         34 bytes                                  answered when that batch should be sent; 0 ends the turn
//	standing     35                                        value is the node's term, index what it has committed as leader
//
//	applied   the index of the last applied entry
//	wall      the sender's clock, unix microseconds
//	peer      id, address, version, name; the greatest version is that of a node that was removed,
//	          and its name may then be "until@" and the unix time at which it is forgotten
//	credits   session, applied, follows (0 or 1), list of workers, and nothing or for each: ahead, batches (0 or 1)
//	worker      name, free, list of queues
//	class     0 no error, 1 surely not done, 2 session refused, 3 other, 4 that node cannot join,
//	          5 time was not set back, 6 the leader has no disk space for pushes, 7 declined, 8 batch refused
//
// A frame above the cluster's feature level is not sent (command.Features), but for an objection, which
// goes only to a process that has stapled its number.
// A request with an unknown op comes from a newer node, and is declined. Any other malformed frame
// closes the connection, with a line in the log. So do two seconds of silence in either direction.
//
// # Fetching a data file
//
// A node whose data file is unusable asks the members for theirs, before raft and the peer
// connections start (DataFiles.Fetch). The other side writes the output of Services.SendState and
// closes. Two seconds of silence end a transfer.
//
// # Nodes of earlier releases
//
// A node below command.Floor has the same protocols, but must get no entry: it could not apply them all, and they would
// change its data. So its request to join and its hello are refused, and with them raft and the hub (checkFloor).
//
// A member of the first format would admit this node, and remove the one at its address. So before a node joins or
// fetches a data file, it offers that release's peer protocol, and stops if that is accepted.
package cluster
