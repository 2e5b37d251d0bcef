package service

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/internal/lists"
	"pogod/server/admin"
	"pogod/server/status"
)

// reportWithin is how long a member has for its report, beyond the round trip. A frozen one costs that much until its
// connection ends, two seconds later.
const reportWithin = 300 * time.Millisecond

// Others reaches the other members. *cluster.Cluster implements it.
type Others interface {
	Report(ctx context.Context, node string) ([]byte, error)
	Reload(ctx context.Context, node string) error
}

// Peers asks any member, which may be this node.
type Peers struct {
	Members   *status.Members
	Time      status.Time
	Others    Others // never called on a single node
	OwnReport func() (*admin.Report, error)
	OwnReload func(context.Context) error
}

// Nodes implements admin.Views.
func (p Peers) Nodes(ctx context.Context) []admin.NodeView {
	offsets := map[string]*float64{}
	for _, c := range p.Time.Clock().Nodes {
		offsets[c.Node] = c.OffsetMS
	}
	all := lists.Map(p.Members.List(), func(m admin.Member) admin.NodeView {
		return admin.NodeView{Member: m, ClockOffsetMS: offsets[m.ID]}
	})

	var asking sync.WaitGroup
	for i := range all {
		asking.Go(func() { // one for each member; ended by reportWithin
			var err error
			if all[i].Report, err = p.reportOf(ctx, &all[i].Member); err != nil {
				all[i].Error = reasonOf(err)
			}
		})
	}
	asking.Wait()
	return all
}

func (p Peers) reportOf(ctx context.Context, m *admin.Member) (*admin.Report, error) {
	if m.Self {
		return p.OwnReport()
	}

	roundTrip := min(time.Duration(m.RoundTripMS*float64(time.Millisecond)), reportWithin)
	ctx, cancel := context.WithTimeout(ctx, reportWithin+roundTrip)
	defer cancel()
	body, err := p.Others.Report(ctx, m.ID)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, fmt.Errorf("it has not answered within %s", reportWithin)
	} else if err != nil {
		return nil, err
	}

	var report admin.Report
	if err := json.Unmarshal(body, &report); err != nil {
		return nil, fmt.Errorf("its report cannot be read: %w", err)
	}
	return &report, nil
}

// ReloadNode implements admin.Service.
func (p Peers) ReloadNode(ctx context.Context, node string) error {
	if node == p.Members.ID {
		return p.OwnReload(ctx)
	}
	return declined(p.Others.Reload(ctx, node))
}
