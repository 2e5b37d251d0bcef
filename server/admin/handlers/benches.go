package handlers

import (
	"context"

	"pogod/internal/lists"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// Bench is what the handlers need of bench.QueueKeeper.
type Bench interface {
	NewBenchQueue(ctx context.Context) (api.BenchQueue, error)
	RemoveBenchQueue(ctx context.Context, name string) error
}

// benches serves "pogod bench".
type benches struct {
	keeper  Bench
	members Members
}

func (h benches) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.CreateBenchQueue, h.newBenchQueue),
		call.Answer(api.ReadBench, h.freshNodes),
	}
}

func (h benches) newBenchQueue(c *call.Call) (api.BenchQueue, error) {
	q, err := h.keeper.NewBenchQueue(c.Ctx)
	return q, refused("the queue of pogod bench", err)
}

func (h benches) freshNodes(c *call.Call) (api.NodeList, error) {
	return api.NodeList{Nodes: lists.OrEmpty(h.members.Nodes(c.Ctx))}, nil
}
