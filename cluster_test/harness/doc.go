// Package harness runs nodes as users do, puts them under load from another process, and checks the load's record
// against the guarantees of the queue. Its paths are relative to a package of tests beside it.
//
// A [Node] is one process, and a [Cluster] is three, each in a network of its own ([LAN]). Their unix sockets are
// files, so a test reaches them from outside. A [FaultyDisk] fails or is slow, and a [Disk] loses its power.
// A [SlowDisk] does both.
//
// Only faults, and handlers that are told to be slow, wait for a fixed time. All else waits for a signal.
//
// # The load and its record
//
// The load is the test binary, started again so that it outlives every node. Each producer and consumer has its own
// connection, and makes one call at a time. A job's payload holds its [Plan], and follows from the number of the push,
// so any change to it is seen. In a cluster a producer moves on if its node is gone, or has certainly taken nothing. A
// consumer waits for its node.
//
// The record has an [Event] for each call, written before it is sent, and one for each answer. Only what is synced is
// checked. A [Trial] kills one node under this load, round after round.
//
// # What the checker allows
//
// The kinds of violation are the constants of [Kind]. A job must not be delivered after an accepted ack or fail, while
// another delivery is held, or beyond max_attempts. Any other repeat needs a reason: a release, an unsettled attempt, a
// time-out, the death of its node, or a settling call with an unknown outcome. A fault excuses this much:
//
//   - If a node was unheard for long enough that its session may have ended, its deliveries may be repeated and their
//     settling refused. This excuses nothing on the other two nodes, if they can do without it.
//   - A node that wakes up may still start the job that it was about to start.
//   - A node whose disk has failed answers 5, and its connections end.
//   - A node that repairs itself counts as unheard, and its connections end.
//   - A wiped node returns as a new one. Its deliveries may be settled until its old session ends.
//   - In other cases, code 5 for a settling call is excused only if the call took all of push_timeout, or if
//     another kind of call came first.
//   - A slow disk, slow reads, a transfer and a short stop excuse nothing. But if nothing at all was accepted for
//     push_timeout, a job may have lost an attempt that the load never saw.
//   - A clone or a namesake excuses nothing. The pause or the kill that goes with it is a fault of its own.
//
// "Held twice" is never excused. This package's own tests have a small history for each violation, which must be found,
// and for each allowed case, which must pass.
//
// # The fast way
//
// A node with FastWay gets more jobs, in bursts. A worker with work_ahead takes half of them, and acks without waiting.
// The others are reserved and settled in batches. They meet all the checks above, and two more:
//
//   - An async ack counts as accepted, unless its node was killed, failed or lost its session while it owed the ack. It
//     owes it for at most push_timeout, and only until it accepts a later call of the same connection. A single
//     node's kill excuses only the acks after a connection's last delivery, which the node may not have heard.
//   - An attempt that no consumer saw needs such a fault, of any node, while the job waited. A graceful stop is none.
//
// # Locks and counters
//
// A [KeyCaller] makes the calls, and [CheckKeys] judges them key by key: with porcupine, and again without its models.
// Each answer has the store's clock, so expiry is exact and no fault excuses anything. A command whose outcome is
// unknown may be applied once, at any later time. If it takes a lock, that may be given back at any time.
//
// # Limits
//
// [CheckLimits] judges what consumers saw, and reads nothing that a limit keeps. Ids and leases are steps of one
// counter, and an id has the cluster time of its push. So they say what came first and how much time lay between, and
// no fault excuses anything. A lease counts only for as long as an accepted call proves that it existed.
//
// [CheckAside] judges pauses by name and replacing pushes by the same counter.
//
// # Steps
//
// [CheckSteps] judges a record that handlers in Go and in PHP, and the senders of signals, append to. A step's result
// is the lease that ran it, and its child carries that result. So every result names its attempt, and the ids of the
// children say how much cluster time a sleep or a wait took. No fault excuses anything. A step may run any number of
// times until it is kept. A signal whose outcome is unknown may have arrived or not.
//
// # Remote workers
//
// A [RemoteChecker] judges their leases, attempts and tied locks. A lease holds until its worker or the operator sends
// a call that ends it, or until its time is over. No fault of a node excuses anything. A worker repeats each accept
// until it knows the outcome, so it sees every attempt, and the number of each must follow from the one before. The
// exception is an accept that was repeated for longer than the shortest lease lasts.
//
// # Supervisors
//
// [CheckSupervised] judges the processes of "pogod work", which are the test binary too. Each holds a file's lock while
// it runs a job, so the next attempt knows for certain whether it runs beside another. A relay in front of each node
// notes which supervisors it hears. A fault excuses a freed job only as far as that record shows a silence.
package harness
