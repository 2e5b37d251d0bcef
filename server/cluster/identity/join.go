package identity

import (
	"cmp"
	"context"
	"crypto"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/internal/unauthenticated"
)

const (
	joinTime  = 15 * time.Second // for the whole exchange, at each end
	admitTime = 10 * time.Second // for the cluster's part, so that a failure can still be reported
)

// AdmitFunc makes a node a member, and returns the known peers.
type AdmitFunc = func(ctx context.Context, p Peer) ([]Peer, error)

// Admit answers a connection of ProtoJoin. It checks the token, signs the certificate, calls admit, and sends the node
// what a member needs. Errors are sent to the node and returned. The caller closes the connection.
//
// admit has 10 seconds. It must be idempotent: if the answer is lost, the node is a member without a certificate, and
// joins again with the same id and a new token. A token is used up only when admit succeeds.
func (i *Identity) Admit(ctx context.Context, conn net.Conn, t *Tokens, admit AdmitFunc) error {
	// The answer contains the CA's key, so it must not go over any other kind of connection.
	c, ok := conn.(interface{ ConnectionState() tls.ConnectionState })
	if !ok || c.ConnectionState().NegotiatedProtocol != ProtoJoin {
		return errors.New("the connection does not use the protocol " + ProtoJoin)
	}
	ctx, cancel := context.WithTimeout(ctx, joinTime)
	defer cancel()
	defer cutOff(ctx, conn)()

	a, err := i.answer(ctx, conn, t, admit)
	if err != nil {
		_ = writeMessage(conn, &joinAnswer{Error: err.Error()}) // the node may be gone
		return err
	}
	if err := writeMessage(conn, a); err != nil {
		return fmt.Errorf("the answer was lost; the node must join again, with a new token: %w", err)
	}
	return nil
}

func (i *Identity) answer(ctx context.Context, conn net.Conn, t *Tokens, admit AdmitFunc) (*joinAnswer, error) {
	b, err := readMessage(conn, maxRequest)
	if err != nil {
		return nil, fmt.Errorf("read the request to join: %w", err)
	}
	r, err := decodeRequest(b)
	if err != nil {
		return nil, err
	}

	k, err := t.claim(r.Secret)
	if err != nil {
		if t.failures.Add(unauthenticated.NetworkOf(conn.RemoteAddr()), t.now()) {
			unauthenticated.Hold(ctx)
		}
		return nil, err
	}
	admitted := false
	defer func() { t.release(k, admitted) }()

	if r.Node == i.Node {
		return nil, fmt.Errorf("node %s cannot join itself: the data directory was copied from it; "+
			"start with an empty one", r.Node)
	}
	pub, err := publicKey(r.CSR)
	if err != nil {
		return nil, err
	}

	// All that can fail comes before admit.
	p := k.admits
	p.ID, p.Address, p.Level = r.Node, r.Address, r.Level
	leaf, err := i.ca.signAs(p.ID, p.Credential, pub)
	if err != nil {
		return nil, err
	}
	a := &joinAnswer{Cluster: i.Cluster, Certificate: leaf.Raw, CA: i.ca.cert.Raw, Worker: p.Worker}
	if p.Credential == "" {
		if a.CAKey, err = x509.MarshalPKCS8PrivateKey(i.ca.key); err != nil {
			return nil, err
		}
	}
	if slices.Contains(i.Founders, p.ID) {
		a.Founders = i.Founders
	}

	admitCtx, cancel := context.WithTimeout(ctx, admitTime)
	defer cancel()
	if a.Peers, err = admit(admitCtx, p); err != nil {
		return nil, fmt.Errorf("the cluster did not admit node %s: %w", r.Node, err)
	}
	admitted = true
	return a, nil
}

// Join adds the node to the cluster of the member at addr, with a token from that member. advertise
// is the address at which the members can reach this node. It returns the known members. It fails
// with ErrExists if the node is in a cluster, ErrHasData if the directory holds a node's jobs, and
// ErrForeign if addr is not in the token's cluster. A node that got no answer can join again, with
// a new token.
func Join(ctx context.Context, dir *datadir.Dir, addr, token, advertise string) (*Identity, []Peer, error) {
	wanted, secret, err := parseToken(token)
	if err != nil {
		return nil, nil, err
	}
	if err := errors.Join(checkAddress(addr), checkAddress(advertise)); err != nil {
		return nil, nil, err
	}

	// This comes first, so that a directory that cannot be written does not use up the token.
	tmp, err := prepareJoin(dir)
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = os.RemoveAll(tmp) }() // on success it has been renamed

	key, err := newKey()
	if err != nil {
		return nil, nil, err
	}
	csr, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
	if err != nil {
		return nil, nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, joinTime)
	defer cancel()
	if err := CheckFormat(ctx, addr); err != nil { // it would admit this node, and perhaps remove a member for it
		return nil, nil, fmt.Errorf("the node at %s was not asked, and nothing has changed: %w", addr, err)
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = conn.Close() }()
	if err := checkReach(advertise, conn.LocalAddr()); err != nil {
		return nil, nil, err
	}

	a, err := ask(ctx, conn, wanted, &joinRequest{
		Version: joinVersion, Node: dir.NodeID(), Secret: secret, CSR: csr, Address: advertise,
		Level: command.MaxLevel(),
	})
	if err != nil {
		return nil, nil, fmt.Errorf("join at %s: %w", addr, err)
	}
	i, err := a.identity(wanted, key)
	if err == nil && i.Node != dir.NodeID() {
		err = fmt.Errorf("it is for node %s, not for node %s", i.Node, dir.NodeID())
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the answer of %s is wrong: %w", addr, err)
	}

	i.Joined, i.Worker, i.Founders = true, a.Worker, a.Founders
	if err := i.store(dir, tmp); err != nil {
		return nil, nil, err
	}
	return i, a.Peers, nil
}

// prepareJoin checks that the directory can become a new member's, and stages the cluster's folder.
func prepareJoin(dir *datadir.Dir) (tmp string, err error) {
	if err := putAway(dir); err != nil {
		return "", err
	}
	if err := Vacant(dir); err != nil {
		return "", err
	}
	return stage(dir)
}

// Vacant fails with ErrExists or ErrHasData unless the directory can become a new member's. It gets a new id if its
// old one may be that of a node elsewhere, or of one that has voted.
func Vacant(dir *datadir.Dir) error {
	if err := cmp.Or(joinable(dir), empty(dir)); err != nil || dir.Refused() == nil && dir.LogID() == "" {
		return err
	}
	return dir.Renew()
}

// empty refuses a directory with the data of a node that has run.
func empty(dir *datadir.Dir) error {
	for _, name := range []string{"state.db", "log"} { // as raftfsm names them
		if _, err := os.Lstat(dir.File(name)); !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("%w: %s is there; name another directory, "+
				"or move this one away if its jobs are not needed", ErrHasData, dir.File(name))
		}
	}
	return nil
}

// ask is the joining node's side of a connection. It sends the request only to a member whose CA
// has the wanted pin.
func ask(ctx context.Context, conn net.Conn, wanted [sha256.Size]byte, r *joinRequest) (*joinAnswer, error) {
	defer cutOff(ctx, conn)()
	c := config(ProtoJoin)
	c.InsecureSkipVerify = true // VerifyConnection checks the pin instead: this node has no CA yet
	c.VerifyConnection = func(s tls.ConnectionState) error {
		if err := carries(s, ProtoJoin); err != nil {
			return err
		}
		return pinned(s.PeerCertificates, wanted)
	}

	t := tls.Client(conn, c)
	if err := t.HandshakeContext(ctx); err != nil {
		if _, ok := errors.AsType[tls.RecordHeaderError](err); ok {
			return nil, fmt.Errorf("this is not a cluster port (see [cluster] listen of the node there): %w", err)
		}
		return nil, err
	}

	if err := writeMessage(t, r); err != nil {
		return nil, fmt.Errorf("send the request: %w", err)
	}
	b, err := readMessage(t, maxAnswer)
	if err != nil {
		return nil, fmt.Errorf("no complete answer arrived, so the token may be used up; join again with a new one: %w",
			noEOF(err))
	}

	var a joinAnswer
	if err := json.Unmarshal(b, &a); err != nil {
		return nil, fmt.Errorf("the answer is damaged; join again with a new token: %w", err)
	}
	if a.Error != "" {
		return nil, errors.New(a.Error)
	}
	return &a, nil
}

// pinned checks that the certificates include the CA with that pin, and that this CA signed the first one.
func pinned(shown []*x509.Certificate, wanted [sha256.Size]byte) error {
	for _, c := range shown {
		if c.IsCA && pin(c) == wanted {
			return verifyLeaf(c, shown[0])
		}
	}
	return fmt.Errorf("%w: the token is from another cluster; use a token from the node that you join", ErrForeign)
}

// identity checks the member's answer, and builds the node's identity from it.
func (a *joinAnswer) identity(wanted [sha256.Size]byte, key crypto.Signer) (*Identity, error) {
	ca := &authority{cluster: a.Cluster}
	var err error
	if ca.cert, err = x509.ParseCertificate(a.CA); err != nil {
		return nil, err
	}
	if pin(ca.cert) != wanted {
		return nil, errors.New("the CA does not match the token")
	}
	leaf, err := x509.ParseCertificate(a.Certificate)
	if err == nil && credentialIn(leaf) == "" {
		ca.key, err = parseKey(a.CAKey)
	}
	if err != nil {
		return nil, err
	}
	return assemble(ca, leaf, key)
}

// cutOff interrupts reads and writes on the connection when ctx ends. The returned function cancels
// that.
func cutOff(ctx context.Context, conn net.Conn) (stop func() bool) {
	return context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })
}
