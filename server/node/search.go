package node

// searching holds what all admin endpoints of the node share for searches.
type searching struct{}
