package survey

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/raftfsm/clocks"
	"pogod/server/api"
	"pogod/server/cluster"
)

// others are members that answer according to their ids.
type others struct {
	Cluster
	reloaded []string
}

func (*others) Members() []cluster.Member {
	return []cluster.Member{{ID: "self", Self: true}, {ID: "sound"}, {ID: "declines"}, {ID: "frozen"}, {ID: "garbled"}}
}

func (*others) Report(_ context.Context, node string) ([]byte, error) {
	switch node {
	case "declines":
		return nil, fmt.Errorf("%w: it is starting", cluster.ErrDeclined)
	case "frozen":
		return nil, context.DeadlineExceeded
	case "garbled":
		return []byte("{"), nil
	}
	return []byte(`{"version":"other"}`), nil
}

func (o *others) Reload(_ context.Context, node string) error {
	o.reloaded = append(o.reloaded, node)
	return fmt.Errorf("%w: it has no PHP", cluster.ErrDeclined)
}

func newPeers() (Peers, *others) {
	o := &others{}
	return Peers{
		Members: &Members{ID: "self", Cluster: o}, Others: o,
		Time:      Time{LastEntry: func() int64 { return 0 }, Report: func() clocks.Report { return clocks.Report{} }},
		OwnReport: func() (*api.Report, error) { return &api.Report{Version: "own"}, nil },
		OwnReload: func(context.Context) error { return nil },
	}, o
}

func TestEachMemberHasAReportOrAReason(t *testing.T) {
	t.Parallel()
	peers, _ := newPeers()
	var got []string
	for _, n := range peers.Nodes(t.Context()) {
		if n.Report != nil {
			got = append(got, n.Report.Version)
		} else {
			got = append(got, n.Error)
		}
	}

	want := []string{"own", "other", "it is starting", "it has not answered within", "its report cannot be read"}
	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		t.Errorf("%q", got)
	}
}

func TestAReloadGoesToTheMemberThatIsNamed(t *testing.T) {
	t.Parallel()
	peers, o := newPeers()
	if err := peers.ReloadNode(t.Context(), "self"); err != nil {
		t.Error(err)
	}
	if err := peers.ReloadNode(t.Context(), "sound"); !errors.Is(err, cluster.ErrDeclined) {
		t.Error(err)
	}
	if !slices.Equal(o.reloaded, []string{"sound"}) {
		t.Error(o.reloaded)
	}
}
