package search

import "container/heap"

// walk goes through some jobs in an order that it shares with others.
type walk[W any] interface {
	isBefore(other W) bool
	hasEnded() bool
}

// walks is a heap, whose first walk is at the next job of them all.
type walks[W walk[W]] []W

func (all *walks[W]) firstMoved() {
	if (*all)[0].hasEnded() {
		heap.Pop(all)
	} else {
		heap.Fix(all, 0)
	}
}

func (all walks[W]) Len() int           { return len(all) }
func (all walks[W]) Less(i, j int) bool { return all[i].isBefore(all[j]) }
func (all walks[W]) Swap(i, j int)      { all[i], all[j] = all[j], all[i] }
func (all *walks[W]) Push(w any)        { *all = append(*all, w.(W)) }

func (all *walks[W]) Pop() any {
	last := (*all)[len(*all)-1]
	*all = (*all)[:len(*all)-1]
	return last
}
