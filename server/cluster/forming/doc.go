// Package forming lets empty nodes found a cluster or join one, by a secret that all voters share. It only finds out
// where to join, and gets a token there. Package identity does the rest, as for "pogod cluster join".
//
// # Who may ask
//
// Voters derive one Ed25519 key from the secret, and show it on both ends of a TLS connection with the protocol Proto.
// A worker node's credential has the public key, by which it knows a voter, a name, and a MAC of that name. So it can be
// made before the cluster exists, and stays valid after a recovery.
//
// A connection carries one Question and one Answer, each as JSON.
//
// # Founding
//
// A node asks every address that [cluster] join resolves to. If a member answers, it joins. Otherwise all must answer,
// and be exactly as many as expected, so that two halves of too many nodes found nothing. Each then writes the list of
// their ids to founding.json, and shows it in its answers. When all show the same, the first in the list makes the CA.
//
// The whole list is raft's first configuration. So the founder can commit nothing until a majority has taken its
// certificates, and those nodes are never empty again. A node gives up its list only when it has seen that the founder
// has not founded, or is wiped.
//
// The nodes of [cluster] join may all be wiped while other voters live. A member that dials an address and finds an
// empty node calls on it. So a node listens for two seconds before it agrees. It keeps its callers in candidate.json,
// and founds nothing until each is wiped too. A worker node stops them for as long as it calls. A member that
// cannot reach the empty nodes, or has neither secret nor credential, cannot stop them.
//
// An empty node takes a new id at each start, unless it has agreed. So machines from one image do not share one.
//
// # Joining
//
// A voter replaces the voter of its name, and no other: addresses are reused. That voter must have been gone for a
// while, and must be no rival. A rival has the node's name and was running at the same time, so it is another machine.
// Members tell the node its rivals. It keeps them in candidate.json, and repeats them in each Question, so no restart
// and no election loses them. A new name waits while a voter is down.
//
// All that needs a leader. If the wiped voters were the majority, the member says so, and all wait for their data, or
// for "pogod cluster recover".
package forming
