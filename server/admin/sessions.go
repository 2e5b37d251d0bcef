package admin

import (
	"crypto/sha256"
	"maps"
	"sync"
	"time"

	"pogod/server/api"
	"pogod/server/call"
)

// The bounds of signing in.
const (
	linkLife    = 5 * time.Minute
	sessionLife = 12 * time.Hour
	maxGrants   = 256 // sessions, and links, of one token; all that were made without a token count as one's
)

// sessionPrefix tells the secret of a session that has ended from a wrong token.
const sessionPrefix = "pogodsession_"

// grant is what the secret of a session, or the code of a link, stands for.
type grant struct {
	call.Session
	maker   api.Bearer // who has signed in, or has made the link
	local   bool       // maker has used the admin socket, and needs no token
	role    api.Role
	expires time.Time
}

// grants are the sessions, or the links, of a node. They are only in its memory. The zero value is ready.
type grants struct {
	mu  sync.Mutex // guards all
	all map[[sha256.Size]byte]*grant
}

// add stores a grant under the hash of a secret. If its maker has too many, their oldest one ends: a refusal would
// keep them out for hours.
func (gs *grants) add(secret string, g grant) *grant {
	gs.mu.Lock()
	defer gs.mu.Unlock()

	var oldest *grant
	count := 0
	for _, other := range gs.all {
		if other.maker.Hash != g.maker.Hash {
			continue
		}
		count++
		if oldest == nil || other.expires.Before(oldest.expires) {
			oldest = other
		}
	}
	if count >= maxGrants {
		delete(gs.all, oldest.Key)
	}

	if gs.all == nil {
		gs.all = map[[sha256.Size]byte]*grant{}
	}
	g.Key = sha256.Sum256([]byte(secret))
	gs.all[g.Key] = &g
	return &g
}

// find returns the grant of a secret, or nil. The timing of the map reveals only something of the hash.
func (gs *grants) find(secret string) *grant {
	key := sha256.Sum256([]byte(secret))
	gs.mu.Lock()
	defer gs.mu.Unlock()
	return gs.all[key]
}

// remove ends a grant. Of several calls for one grant, only the first returns true.
func (gs *grants) remove(g *call.Session) bool {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	_, found := gs.all[g.Key]
	delete(gs.all, g.Key)
	return found
}

// keep ends the grants that do not hold.
func (gs *grants) keep(holds func(*grant) bool) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	maps.DeleteFunc(gs.all, func(_ [sha256.Size]byte, g *grant) bool { return !holds(g) })
}
