package node

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/cluster/compare"
	"pogod/server/cluster/identity"
	"pogod/server/survey"
)

// membership implements members.Cluster: the changes of members that an operator asks for.
type membership struct {
	*compare.Comparer
	Port   *cluster.Cluster
	Tokens *identity.Tokens
	Known  *survey.Members
	// Depart takes this node out of its cluster, and returns when it has stopped its work and has left.
	Depart func(ctx context.Context, force bool) error
}

func (m membership) NewToken(worker bool) (token string, expires time.Time, err error) {
	if m.Port.Disposable() {
		return "", expires, fmt.Errorf("%w: %w: ask a voter", cluster.ErrDeclined, identity.ErrKeyless)
	}
	issue := m.Tokens.Issue
	if worker {
		issue = m.Tokens.IssueWorker
	}
	token, expires = issue()
	return token, expires, nil
}

func (m membership) Members(context.Context) ([]api.Member, error) { return m.Known.List(), nil }

func (m membership) Transfer(ctx context.Context, node string) (string, error) {
	return m.Port.Membership.Transfer(ctx, node)
}

func (m membership) Leave(ctx context.Context, node string, force bool) error {
	if why := m.Last().WhyNeeded(cmp.Or(node, m.Known.ID)); why != "" && !force {
		return fmt.Errorf("%w: %s, or use --force", cluster.ErrDeclined, why)
	}

	if node == "" || node == m.Known.ID {
		return m.Depart(ctx, force)
	}
	return m.Port.Membership.Remove(ctx, cluster.Removal{Node: node, Force: force})
}
