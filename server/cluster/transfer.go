package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// ErrDeclined is wrapped by the errors with which the leader declines a change of members or of
// leadership. Nothing was changed.
var ErrDeclined = errors.New("declined")

func declined(format string, args ...any) error {
	return fmt.Errorf("%w: "+format, append([]any{ErrDeclined}, args...)...)
}

// Transfer hands leadership to the member with that id, or to the best follower if it is "". It returns the new leader.
// It fails with ErrDeclined when that node cannot lead.
func (c *Cluster) Transfer(ctx context.Context, node string) (leads string, err error) {
	former := c.leaderNow()
	local, pc, err := c.route()
	switch {
	case err != nil:
		return "", err
	case local:
		err = c.transferHere(node)
	default:
		_, err = c.ask(pc, appendBytes(newFrame(opTransfer, 32), node)).wait(ctx)
	}
	if errors.Is(err, ErrDeclined) {
		return "", err
	}

	// The change of the leader may itself have failed the request, so only the result counts.
	for {
		if now := c.leaderNow(); now != "" && (now == node || node == "" && now != former) {
			return now, nil
		}
		if ctx.Err() != nil || c.ctx.Err() != nil {
			return "", fmt.Errorf("leadership was not handed over in time: %w", errors.Join(err, ctx.Err()))
		}
		c.pause(admitAgain, ctx.Done())
	}
}

// leaderNow is the leader as raft last reported it; "" for nobody.
func (c *Cluster) leaderNow() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leader
}

// transferHere hands over the leadership that this node holds.
func (c *Cluster) transferHere(node string) error {
	f := c.services.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return err
	}
	if node == c.cfg.Identity.Node {
		if c.leads() {
			return nil // nothing to do
		}
		return errors.New("this node does not lead")
	}

	to, err := c.successor(node, f.Configuration().Servers)
	if err != nil {
		return err
	}
	return c.handTo(to)
}

// handTo hands leadership to a node that successor has chosen.
//
// After a failed transfer raft may still wait for that member. A second transfer to it would then hang, and leave a
// leader that takes no entries. So the member is not chosen again until it has applied a later entry.
func (c *Cluster) handTo(to string) error {
	err := c.services.Raft.LeadershipTransferToServer(raft.ServerID(to), raft.ServerAddress(to)).Error()
	missed := uint64(0)
	if err != nil {
		missed = c.services.Raft.LastIndex()
		err = fmt.Errorf("leadership did not go to node %s: %w", to, err)
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.peers[to]; p != nil {
		p.missed = missed
	}
	return err
}

// yieldPause is the time between two attempts of yield.
const yieldPause = 10 * time.Second

// yield hands leadership over when this node's disk is nearly full, before it must refuse pushes. If all disks are
// nearly full, it goes on leading.
func (c *Cluster) yield(servers []raft.Server) {
	if !c.services.LowSpace() {
		return
	}

	to, err := c.successor("", servers)
	now := c.cfg.Clock.Mono()
	c.mu.Lock()
	useless := err != nil || c.peers[to].lowSpace || now < c.yieldAt
	if !useless {
		c.yieldAt = now + yieldPause
	}
	c.mu.Unlock()
	if useless {
		return
	}

	c.cfg.Log.Warn("this node has little space on its disk: handing leadership to another node", "node", to)
	if err := c.handTo(to); err != nil {
		c.cfg.Log.Warn("leadership was not handed over", "error", err)
	}
}

// successor chooses the next leader: the node with that id if it can lead. For "" it takes the voter that is up and has
// applied the most. See isBetterSuccessor.
func (c *Cluster) successor(node string, servers []raft.Server) (string, error) {
	own, now := c.services.Applied(), c.cfg.Clock.Now()
	c.mu.Lock()
	defer c.mu.Unlock()

	best, stuck, known, votes := "", "", false, false
	for _, s := range servers {
		id := string(s.ID)
		if node == id {
			known, votes = true, s.Suffrage == raft.Voter
		}
		p := c.peers[id]
		if p == nil || s.Suffrage != raft.Voter || node != "" && node != id || !p.upToDate(own, now) {
			continue
		}
		if p.missed > 0 && p.applied <= p.missed {
			stuck = id
			continue
		}
		if best == "" || c.isBetterSuccessor(p, c.peers[best]) {
			best = id
		}
	}

	switch {
	case best != "":
		return best, nil
	case stuck != "": // this may be temporary
		return "", fmt.Errorf("node %s did not take over leadership when it was last asked, "+
			"and has applied no entry since", stuck)
	case node == "":
		return "", declined("no other voter is up and near the end of the log: `pogod cluster members` shows them")
	case !known:
		return "", declined("node %s is not a member: `pogod cluster members` lists their ids", node)
	case !votes:
		return "", declined("node %s has no vote, so it cannot lead", node)
	}
	return "", declined("node %s is down or lags behind the log, so it cannot lead now", node)
}

// isBetterSuccessor prefers a voter whose state is not known to differ, and then one with free disk space. mu is held.
func (c *Cluster) isBetterSuccessor(p, other *peer) bool {
	if differs := c.services.Differs; differs != nil && differs(p.id) != differs(other.id) {
		return differs(other.id)
	}
	if p.lowSpace != other.lowSpace {
		return other.lowSpace
	}
	return p.applied > other.applied
}
