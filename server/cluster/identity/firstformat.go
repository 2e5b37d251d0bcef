package identity

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"time"
)

// A pogod of the first format has the same protocols for raft and for joining, and cannot work with a later one. Only
// the name of its protocol between peers tells it apart.
const protoFirstPeer = "pogod-link/1"

var (
	// ErrFirstFormat is returned for a node that runs a pogod of the first format.
	ErrFirstFormat = errors.New("it runs a pogod of the first data format, which cannot work with this one: " +
		"stop all members of that cluster, and start this version on each")
	// ErrProbed is returned by the handshake of a client that only wanted to know which pogod this is.
	ErrProbed = errors.New("a probe")
)

// probeName is the server's name in a probe. Members ask for a node's name, or for none.
const probeName = "probe.pogod.invalid"

// probeTime is as long as a member allows for a handshake.
const probeTime = 5 * time.Second

// refuseFirstFormat returns why a client that asks for protoFirstPeer is refused.
func refuseFirstFormat(h *tls.ClientHelloInfo) error {
	if h.ServerName == probeName {
		return ErrProbed
	}
	return ErrFirstFormat
}

// CheckFormat fails with ErrFirstFormat if such a node listens at addr. It sends nothing but a handshake, and leaves
// other failures to the connection that follows.
func CheckFormat(ctx context.Context, addr string) error {
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	c := config(protoFirstPeer)
	c.ServerName, c.InsecureSkipVerify = probeName, true // the answer can only cause a refusal
	c.VerifyConnection = func(s tls.ConnectionState) error {
		if s.NegotiatedProtocol == protoFirstPeer {
			return ErrFirstFormat
		}
		return ErrProbed
	}

	if _, err := (&tls.Dialer{Config: c}).DialContext(ctx, "tcp", addr); errors.Is(err, ErrFirstFormat) {
		return ErrFirstFormat
	}
	return nil
}

// LacksProtocol reports whether a handshake has failed because the other side does not know the protocol.
func LacksProtocol(err error) bool {
	remote, ok := errors.AsType[*net.OpError](err)
	return ok && strings.Contains(remote.Error(), "no application protocol") // crypto/tls does not export the alert
}
