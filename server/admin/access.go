package admin

import (
	"crypto/sha256"
	"crypto/subtle"

	"pogod/server/api"
)

// Access says who may use a server that listens on TCP. On a unix socket the file's mode decides
// who may connect.
type Access struct {
	// Bearers are the bearers of tokens. If there are any, every path except /healthz, /readyz and those
	// for signing in requires a token or a session.
	Bearers []api.Bearer
	// Open lets every client do everything, if there are no bearers and only this machine can reach
	// the listener. Otherwise, without bearers, clients see only health, status and metrics.
	Open bool
	// Closed requires a token even if there are no bearers, so that nobody has one. It overrules Open.
	Closed bool
}

// Within returns what both a and limit allow. No client may do more with it than with either of them.
func (a *Access) Within(limit Access) Access {
	both := Access{Open: a.Open && limit.Open, Closed: a.needsToken() || limit.needsToken()}
	for _, b := range a.Bearers {
		other, _ := limit.bearerOfHash(b.Hash)
		b.Role = api.Lesser(b.Role, other.Role)
		if b.Role > 0 {
			both.Bearers = append(both.Bearers, b)
		}
	}
	return both
}

// needsToken says whether status and metrics need a token too.
func (a *Access) needsToken() bool { return a.Closed || len(a.Bearers) > 0 }

// bearerOf returns the bearer of a token.
func (a *Access) bearerOf(token string) (bearer api.Bearer, known bool) {
	return a.bearerOfHash(sha256.Sum256([]byte(token)))
}

func (a *Access) bearerOfHash(sum [sha256.Size]byte) (bearer api.Bearer, known bool) {
	for _, b := range a.Bearers { // compare all, so that the timing reveals nothing
		if subtle.ConstantTimeCompare(sum[:], b.Hash[:]) == 1 {
			bearer, known = b, true
		}
	}
	return bearer, known
}
