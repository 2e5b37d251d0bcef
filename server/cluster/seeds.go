package cluster

import (
	"errors"
	"fmt"
	"slices"
	"sync"

	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// restingRounds is how many rounds of searchNames pass between two searches while nothing is wrong.
const restingRounds = 60

// Seeds looks for members at the addresses of [cluster] join, and notices if another cluster answers there.
type Seeds struct {
	*thisNode
	roster    *Roster
	port      *port
	connector *connector
	seeds     []string
	advertise string
	foreign   sync.Map // has the addresses at which another cluster answers
}

// dialSeed looks for a member at an address until Close. The node that answers there is not known
// in advance, and may change.
func (s *Seeds) dialSeed(address string) {
	node, logged := "", false
	for pause := minPause; s.ctx.Err() == nil; pause = min(2*pause, maxPause) {
		if node == "" || s.roster.connTo(node) == nil {
			k, err := s.dialUnknown(address)
			up := false
			if err == nil {
				node = k.node
				up, err = s.connector.run(k)
			}
			switch {
			case errors.Is(err, errSelf):
				return // the address stays this node's own
			case up:
				pause, logged = minPause, false
			case !logged && !errors.Is(err, errSecond) && s.ctx.Err() == nil:
				logged = true
				s.log.Info("no member can be reached at an address of [cluster] join",
					"address", address, "reason", err)
			}
		}
		s.pause(pause, nil)
	}
}

// dialUnknown dials whatever node is at an address, and remembers whether it is in another cluster.
func (s *Seeds) dialUnknown(address string) (*conn, error) {
	k, err := s.port.dial(address, "", identity.ProtoPeer, dialFor)
	if !errors.Is(err, identity.ErrOtherCluster) {
		s.foreign.Delete(address)
	} else if _, known := s.foreign.Swap(address, true); !known {
		s.log.Warn(splitAt(address).Error())
	}
	return k, err
}

// Split returns an error that says what to do if [cluster] join leads to another cluster.
func (s *Seeds) Split() error {
	addresses := s.foreignAddresses()
	if len(addresses) == 0 {
		return nil
	}
	return splitAt(slices.Min(addresses))
}

func splitAt(address string) error {
	return fmt.Errorf("the node at %s of [cluster] join is in another cluster, so the two share no jobs, and "+
		"both run their schedules. Let the wrong one finish its jobs, and give it an empty data directory", address)
}

func (s *Seeds) foreignAddresses() (all []string) {
	for address := range s.foreign.Range {
		all = append(all, address.(string))
	}
	return all
}

// searchNames dials every address behind the names of [cluster] join, until Close. dialSeed reaches only the first.
// But all nodes may have moved at once, and another cluster may be at any of them.
func (s *Seeds) searchNames() {
	var inUse sync.Map // by address
	for round := 0; len(s.seeds) > 0 && s.ctx.Err() == nil; round++ {
		if round%restingRounds == 0 || s.roster.missesMember() || s.Split() != nil {
			addresses, _ := forming.Resolve(s.ctx, s.seeds) // dialSeed logs the errors
			addresses = slices.DeleteFunc(addresses, s.isCovered)
			s.forgetForeignExcept(addresses)
			for _, address := range addresses {
				s.searchAt(address, &inUse)
			}
		}
		s.pause(maxPause, nil)
	}
}

// isCovered reports whether searchNames need not dial an address.
func (s *Seeds) isCovered(address string) bool {
	leadsThere := func(pc *peerConn) bool { return pc.k.RemoteAddr().String() == address }
	return address == s.advertise || slices.Contains(s.seeds, address) ||
		slices.ContainsFunc(s.roster.connections(), leadsThere)
}

// forgetForeignExcept forgets the other clusters at addresses that nobody dials any more.
func (s *Seeds) forgetForeignExcept(searched []string) {
	for _, address := range s.foreignAddresses() {
		if !slices.Contains(searched, address) && !slices.Contains(s.seeds, address) {
			s.foreign.Delete(address)
		}
	}
}

// searchAt dials an address in the background, unless an earlier call still uses it.
func (s *Seeds) searchAt(address string, inUse *sync.Map) {
	if _, used := inUse.LoadOrStore(address, true); used {
		return
	}
	s.spawn(func() { // ended with the connection
		defer inUse.Delete(address)
		if k, err := s.dialUnknown(address); err == nil {
			_, _ = s.connector.run(k)
		}
	})
}
