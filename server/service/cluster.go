package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"pogod/server/admin"
	"pogod/server/cluster"
	"pogod/server/cluster/compare"
	"pogod/server/cluster/identity"
	"pogod/server/status"
)

// Cluster implements admin.Cluster.
type Cluster struct {
	*compare.Comparer
	Port   *cluster.Cluster
	Tokens *identity.Tokens
	Known  *status.Members
	// Depart takes this node out of its cluster, and returns when it has stopped its work and has left.
	Depart func(ctx context.Context, force bool) error
}

// NewToken implements admin.Cluster.
func (c Cluster) NewToken(worker bool) (token string, expires time.Time, err error) {
	if c.Port.Disposable() {
		return "", expires, fmt.Errorf("%w: %w: ask a voter", admin.ErrDeclined, identity.ErrKeyless)
	}
	issue := c.Tokens.Issue
	if worker {
		issue = c.Tokens.IssueWorker
	}
	token, expires = issue()
	return token, expires, nil
}

// Members implements admin.Cluster.
func (c Cluster) Members(context.Context) ([]admin.Member, error) { return c.Known.List(), nil }

// Transfer implements admin.Cluster.
func (c Cluster) Transfer(ctx context.Context, node string) (string, error) {
	leads, err := c.Port.Transfer(ctx, node)
	return leads, declined(err)
}

// Leave implements admin.Cluster.
func (c Cluster) Leave(ctx context.Context, node string, force bool) error {
	if why := c.Last().WhyNeeded(cmp.Or(node, c.Known.ID)); why != "" && !force {
		return fmt.Errorf("%w: %s, or use --force", admin.ErrDeclined, why)
	}

	if node == "" || node == c.Known.ID {
		return declined(c.Depart(ctx, force))
	}
	return declined(c.Port.Remove(ctx, cluster.Removal{Node: node, Force: force}))
}

// declined translates cluster.ErrDeclined to admin.ErrDeclined.
func declined(err error) error {
	if errors.Is(err, cluster.ErrDeclined) {
		return fmt.Errorf("%w: %s", admin.ErrDeclined, reasonOf(err))
	}
	return err
}

// reasonOf returns the text of an error. Of a cluster.ErrDeclined it returns only the reason.
func reasonOf(err error) string {
	if !errors.Is(err, cluster.ErrDeclined) {
		return err.Error()
	}
	_, reason, _ := strings.Cut(err.Error(), cluster.ErrDeclined.Error()+": ") // it may come from another node
	return reason
}
