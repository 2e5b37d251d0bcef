package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/internal/unauthenticated"
)

const (
	tokenPrefix = "pogod1_"
	tokenLife   = 15 * time.Minute
	secretSize  = 16
	maxTokens   = 100
)

var tokenEncoding = base64.RawURLEncoding.Strict()

// Tokens are the join tokens that this node has made since it started.
type Tokens struct {
	pin [sha256.Size]byte
	now func() time.Time

	failures unauthenticated.Failures // wrong tokens

	mu   sync.Mutex // guards made
	made []*token   // oldest first, at most maxTokens; used and expired ones stay, for a clearer error
}

type token struct {
	hash    [sha256.Size]byte // of the secret
	expires time.Time
	admits  Peer // the Worker, Name and Credential of the node that joins with it
	state   tokenState
}

type tokenState uint8

const (
	tokenFree    tokenState = iota
	tokenClaimed            // a node is joining with it
	tokenUsed
)

// NewTokens returns an empty set of tokens. c returns the current time.
func NewTokens(i *Identity, c func() time.Time) *Tokens {
	return &Tokens{pin: pin(i.ca.cert), now: c}
}

// Issue makes a token: one line of text, with which one node can join within 15 minutes. At most
// 100 tokens are valid at a time; beyond that the oldest becomes invalid.
func (t *Tokens) Issue() (line string, expires time.Time) { return t.issue(Peer{}) }

// IssueWorker is like Issue, but the node that joins with the token is a worker, and never has a
// vote.
func (t *Tokens) IssueWorker() (line string, expires time.Time) { return t.issue(Peer{Worker: true}) }

// IssueFor is Issue for a node that finds its cluster by itself. With a credential, it becomes a disposable node.
func (t *Tokens) IssueFor(name, credential string) string {
	line, _ := t.issue(Peer{Name: name, Credential: credential, Worker: credential != ""})
	return line
}

func (t *Tokens) issue(admits Peer) (line string, expires time.Time) {
	secret := make([]byte, secretSize)
	_, _ = rand.Read(secret) // never fails

	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if len(t.made) == maxTokens {
		closed := slices.IndexFunc(t.made, func(k *token) bool {
			return k.state == tokenUsed || !now.Before(k.expires)
		})
		oldest := max(closed, 0)
		t.made = slices.Delete(t.made, oldest, oldest+1)
	}

	k := &token{hash: sha256.Sum256(secret), expires: now.Add(tokenLife), admits: admits}
	t.made = append(t.made, k)
	return tokenPrefix + tokenEncoding.EncodeToString(append(t.pin[:], secret...)), k.expires
}

// parseToken splits a token into its pin and its secret.
func parseToken(line string) (pin [sha256.Size]byte, secret []byte, err error) {
	text, ok := strings.CutPrefix(strings.TrimSpace(line), tokenPrefix)
	b, err := tokenEncoding.DecodeString(text)
	if !ok || err != nil || len(b) != len(pin)+secretSize {
		return pin, nil, fmt.Errorf("this is not a complete token: "+
			"a token is the line that `pogod cluster token` prints, %q and 64 characters", tokenPrefix)
	}
	return [sha256.Size]byte(b), b[len(pin):], nil
}

// Why a token is refused. The person who joins the node reads these texts.
var (
	errUnknown = errors.New("the token is wrong: " +
		"a token works only at the node that made it, until that node restarts; `pogod cluster token` makes a new one")
	errUsed = errors.New("the token has been used, and each token admits only one node; " +
		"`pogod cluster token` makes a new one")
	errExpired = errors.New("the token has expired, after 15 minutes; `pogod cluster token` makes a new one")
	errClaimed = errors.New("another node is joining with this token; `pogod cluster token` makes one for each node")
)

// claim takes the token with that secret for one attempt to join, which release ends.
func (t *Tokens) claim(secret []byte) (*token, error) {
	hash := sha256.Sum256(secret)
	t.mu.Lock()
	defer t.mu.Unlock()

	var found *token
	for _, k := range t.made {
		if subtle.ConstantTimeCompare(k.hash[:], hash[:]) == 1 {
			found = k
		}
	}

	switch {
	case found == nil:
		return nil, errUnknown
	case found.state == tokenUsed:
		return nil, errUsed
	case !t.now().Before(found.expires):
		return nil, errExpired
	case found.state == tokenClaimed:
		return nil, errClaimed
	}
	found.state = tokenClaimed
	return found, nil
}

// release ends a claim: the token is used up, or free for another attempt.
func (t *Tokens) release(k *token, used bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	k.state = tokenFree
	if used {
		k.state = tokenUsed
	}
}
