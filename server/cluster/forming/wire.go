package forming

import (
	"context"
	"crypto/hmac"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"pogod/server/cluster/identity"
)

const (
	askFor       = 2 * time.Second // a whole exchange, at each end
	resolveFor   = 6 * time.Second // longer than the wait for a first name server that is down
	maxMessage   = 16 << 10
	maxAddresses = 64 // that are asked
)

// Question is what a node asks a voter.
type Question struct {
	Node       string `json:"node"`
	Name       string `json:"name"`
	Join       bool   `json:"join,omitempty"`       // it wants a token
	Credential string `json:"credential,omitempty"` // the name of a worker node's
	Proof      []byte `json:"proof,omitempty"`

	// Of an empty node:
	Running time.Duration `json:"running,omitempty"` // how long this process has been a candidate
	Rivals  []string      `json:"beside,omitempty"`  // every Answer.Rival that it has heard

	// Of a member that calls on an empty node:
	Caller string `json:"caller,omitempty"` // its own address
}

// Answer is what a voter says of itself.
type Answer struct {
	identity.Peer
	Error string `json:"error,omitempty"` // with nothing else

	// Of an empty node:
	Expect int             `json:"expect,omitempty"`
	Agreed []identity.Peer `json:"agreed,omitempty"`

	// Of a member:
	Cluster  string `json:"cluster,omitempty"`
	Obstacle string `json:"obstacle,omitempty"` // why it cannot admit the node now
	Outside  bool   `json:"outside,omitempty"`  // it leads, and the node is no member
	Removed  bool   `json:"removed,omitempty"`  // the node's id is not for an empty node: removed, or a member's
	Rival    string `json:"beside,omitempty"`   // the id of a voter with the node's name that ran at the same time
	Token    string `json:"token,omitempty"`

	at string // where it was asked
}

func (a Answer) isMember() bool { return a.Cluster != "" }

var errStranger = errors.New("it has neither this cluster's secret nor a credential that was made from it")

// Serve answers one accepted connection, if it is from a voter or a worker node. The caller closes it.
func (k *Key) Serve(conn *tls.Conn, answer func(q Question) Answer) error {
	if err := conn.SetDeadline(time.Now().Add(askFor)); err != nil {
		return err
	}
	var q Question
	if err := json.NewDecoder(io.LimitReader(conn, maxMessage)).Decode(&q); err != nil {
		return err
	}

	isWorker := CheckName(q.Credential) == nil && hmac.Equal(q.Proof, k.proof(q.Credential))
	if isVoter := q.Credential == "" && shows(conn.ConnectionState(), k.public); !isVoter && !isWorker {
		_ = json.NewEncoder(conn).Encode(Answer{Error: "the credential is wrong"}) // the stranger may be gone
		return errStranger
	}
	return json.NewEncoder(conn).Encode(answer(q))
}

// ask asks the voter at one address.
func (c *Candidate) ask(ctx context.Context, address string, join bool) (Answer, error) {
	q := Question{Node: c.Dir.NodeID(), Name: c.Name, Join: join}
	if c.Credential == nil {
		q.Running, q.Rivals = time.Since(c.began), c.remembered.Rivals
	}
	return c.send(ctx, address, q)
}

// send is exchange with this node's credential, or else with its key.
func (c *Candidate) send(ctx context.Context, address string, q Question) (Answer, error) {
	if w := c.Credential; w != nil {
		q.Credential, q.Proof = w.Name, w.proof
		return exchange(ctx, address, clientTLS(w.voters), q)
	}
	return exchange(ctx, address, clientTLS(c.Key.public, c.Key.shown), q)
}

// exchange sends one question to an address, and reads the answer.
func exchange(ctx context.Context, address string, config *tls.Config, q Question) (a Answer, err error) {
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	conn, err := (&tls.Dialer{Config: config}).DialContext(ctx, "tcp", address)
	if identity.LacksProtocol(err) {
		err = errors.New("the node there has no [cluster] secret, or an older pogod")
	}
	if err != nil {
		return a, err
	}
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Unix(1, 0)) })()

	if err = json.NewEncoder(conn).Encode(q); err == nil {
		err = json.NewDecoder(io.LimitReader(conn, maxMessage)).Decode(&a)
	}
	if a.at = address; err == nil && a.Error != "" {
		err = errors.New(a.Error)
	}
	return a, err
}

// askAll returns one answer of each other node at the addresses of Join, and what went wrong at the rest.
func (c *Candidate) askAll(ctx context.Context) ([]Answer, error) {
	addresses, unresolved := Resolve(ctx, c.Join)
	others, silent := c.askAt(ctx, addresses)
	return others, errors.Join(unresolved, silent)
}

// askAt is askAll for these addresses. Nodes that share only their id are two nodes.
func (c *Candidate) askAt(ctx context.Context, addresses []string) (others []Answer, missing error) {
	answers, errs := make([]Answer, len(addresses)), make([]error, len(addresses))
	var asked sync.WaitGroup
	for i, address := range addresses {
		asked.Go(func() { answers[i], errs[i] = c.ask(ctx, address, false) }) // ended by askFor
	}
	asked.Wait()

	for i, a := range answers {
		if failed, ok := errors.AsType[*net.OpError](errs[i]); ok {
			errs[i] = failed.Err // without this node's port, which would make each round look new
		}
		if errs[i] != nil {
			missing = errors.Join(missing, fmt.Errorf("%s: %w", addresses[i], errs[i]))
		} else if a.Peer != c.self() && !slices.ContainsFunc(others, func(o Answer) bool { return o.Peer == a.Peer }) {
			others = append(others, a)
		}
	}
	return others, missing
}

// Resolve returns the addresses behind those of [cluster] join, and an error for names that have none. Of a name with
// both kinds of addresses it takes IPv4, so that a node counts once even if it listens on only one.
func Resolve(ctx context.Context, join []string) (addresses []string, err error) {
	ctx, cancel := context.WithTimeout(ctx, resolveFor)
	defer cancel()
	found := make([][]string, len(join))
	var looked sync.WaitGroup
	for i, entry := range join {
		looked.Go(func() { found[i] = lookUp(ctx, entry) }) // ended by resolveFor
	}
	looked.Wait()

	for i, some := range found {
		if len(some) == 0 {
			err = errors.Join(err, fmt.Errorf("%s: the name has no address", join[i]))
		}
	}
	addresses = slices.Compact(slices.Sorted(slices.Values(slices.Concat(found...))))
	if len(addresses) > maxAddresses {
		return addresses[:maxAddresses], fmt.Errorf("[cluster] join has over %d addresses", maxAddresses)
	}
	return addresses, err
}

func lookUp(ctx context.Context, entry string) []string {
	host, port, _ := net.SplitHostPort(entry) // the configuration has checked it
	ips, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", host)

	var v4, v6 []string
	for _, ip := range ips {
		if address := net.JoinHostPort(ip.Unmap().String(), port); ip.Unmap().Is4() {
			v4 = append(v4, address)
		} else {
			v6 = append(v6, address)
		}
	}
	if len(v4) == 0 {
		return v6
	}
	return v4
}
