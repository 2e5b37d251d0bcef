package node

type views struct{}
