package node

import "context"

type recording struct{}

func (n *node) openHistory() {}

func (n *node) keepHistory(context.Context) {}
