// Package identity holds what makes a node a member of exactly one cluster: the cluster's private
// certificate authority (CA), the node's own certificate, the TLS configurations that use both, and
// the protocol with which a new node joins.
//
// # Files
//
// A data directory belongs to a cluster when it has the folder cluster/ (mode 0700):
//
//	ca.pem         the CA's certificate, ECDSA P-256, 20 years
//	ca-key.pem     the CA's key
//	node.pem       this node's certificate, 3 years
//	node-key.pem   this node's key: made here, never sent
//	cluster.json   {"id": the cluster's id, 16 hexadecimal digits,
//	                "joined": true unless this node began the cluster,
//	                "worker": true if it joined as a worker,
//	                "keyless": true if it is a disposable node, which has no ca-key.pem,
//	                "founders": the ids of the first voters, if they founded the cluster together}
//
// Each file has mode 0600, and a key that its group or others can read is refused. Init and Join
// write all files to cluster.tmp/, sync them, and rename the folder. So after a crash the folder is
// complete or missing, and the next attempt removes any leftovers. (peers.json, with the members'
// addresses, belongs to server/cluster.)
//
// # Certificates
//
// A node's certificate has one name, "<node id>.<cluster id>.pogod". It contains no addresses, so
// they may change. The dialing side asks for one node and refuses any other. The accepting side
// reads the peer's id from its certificate. Both refuse a certificate that the cluster's CA did not
// sign.
//
// All certificates are valid from a year before the cluster was created. A node renews its own
// certificate, with the same key, when a year is left, or a third of its life if that is less. So a
// node whose clock is wrong by a year, either way, neither refuses others nor is refused. Refresh
// does the renewal, and also loads a certificate that someone has put into the files. New
// connections then use it. A node whose certificate expired while it was down renews it when it
// starts. The CA's own certificate is not renewed: a cluster lives for 20 years.
//
// A connection uses TLS 1.3, and names exactly one ALPN protocol. ProtoRaft, ProtoPeer, ProtoState
// and ProtoHub are for members. ProtoJoin needs no client certificate, and can only be used to
// join. Sessions are never resumed, so every connection is fully verified. That happens only when
// it is made, so expiry breaks no connection, and renewal needs no new one.
//
// # Joining
//
// Tokens.Issue makes a token at a member, "pogod1_" and base64url of
//
//	0                                32               48
//	+--------------------------------+----------------+
//	| sha256 of the CA's public key  | secret, random |
//	+--------------------------------+----------------+
//
// The first part, the pin, tells the new node which CA to trust before it sends anything. A node
// that does not show that CA, and a certificate signed by it, gets no byte of the request. The
// second part tells the member whom to trust. A token admits one node, within 15 minutes, and only
// at the node that made it. That node keeps a hash of the secret, only in memory.
//
// The connection carries one request and one answer, within 15 seconds in total. Each is a
// little-endian length of four bytes, followed by JSON (joinRequest, at most 64 KiB; joinAnswer, at
// most 1 MiB).
//
// # Who has the CA's key
//
// A joining node gets the CA's key, so that any member can invite the next one and no member is
// special. So anyone who reads a member's data directory, or gets an unused token within its 15
// minutes, can make certificates for any node of the cluster. And a node cannot be shut out by
// revoking its certificate. Members trust each other fully; the CA keeps strangers and other
// clusters out.
//
// The exception is a disposable node, whose token was given for a credential (package forming). It
// gets no key, its certificate names the credential, and a voter renews that over ProtoRenewal.
package identity
