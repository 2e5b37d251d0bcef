package node

import "context"

type noticing struct{}

func (n *node) watchForNotices(context.Context) {}
