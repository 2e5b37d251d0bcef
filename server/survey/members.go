package survey

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/cluster"
)

// reportWithin is how long a member has for its report, beyond the round trip. A frozen one costs that much until its
// connection ends, two seconds later.
const reportWithin = 300 * time.Millisecond

// Others reaches the other members. *cluster.Questions implements it.
type Others interface {
	Report(ctx context.Context, node string) ([]byte, error)
	Reload(ctx context.Context, node string) error
}

// Peers asks any member, which may be this node.
type Peers struct {
	Members   *Members
	Time      Time
	Others    Others // never called on a single node
	OwnReport func() (*api.Report, error)
	OwnReload func(context.Context) error
}

// Nodes returns the members with their reports, sorted by id.
func (p Peers) Nodes(ctx context.Context) []api.NodeView {
	offsets := map[string]*float64{}
	for _, c := range p.Time.Clock().Nodes {
		offsets[c.Node] = c.OffsetMS
	}
	all := lists.Map(p.Members.List(), func(m api.Member) api.NodeView {
		return api.NodeView{Member: m, ClockOffsetMS: offsets[m.ID]}
	})

	var asking sync.WaitGroup
	for i := range all {
		asking.Go(func() { // one for each member; ended by reportWithin
			var err error
			if all[i].Report, err = p.reportOf(ctx, &all[i].Member); err != nil {
				all[i].Error = cluster.ReasonOf(err)
			}
		})
	}
	asking.Wait()
	return all
}

func (p Peers) reportOf(ctx context.Context, m *api.Member) (*api.Report, error) {
	if m.Self {
		return p.OwnReport()
	}

	ctx, cancel := context.WithTimeout(ctx, patienceWith(m))
	defer cancel()
	body, err := p.Others.Report(ctx, m.ID)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, fmt.Errorf("it has not answered within %s", reportWithin)
	} else if err != nil {
		return nil, err
	}

	var report api.Report
	if err := json.Unmarshal(body, &report); err != nil {
		return nil, fmt.Errorf("its report cannot be read: %w", err)
	}
	return &report, nil
}

// patienceWith returns how long a view waits for a member.
func patienceWith(m *api.Member) time.Duration {
	roundTrip := time.Duration(m.RoundTripMS * float64(time.Millisecond))
	return reportWithin + min(roundTrip, reportWithin)
}

// ReloadNode reloads PHP on the member with that id.
func (p Peers) ReloadNode(ctx context.Context, node string) error {
	if node == p.Members.ID {
		return p.OwnReload(ctx)
	}
	return p.Others.Reload(ctx, node)
}
