package bench

import (
	"context"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

// Bench is what the handlers need of a QueueKeeper.
type Bench interface {
	NewBenchQueue(ctx context.Context) (api.BenchQueue, error)
}

// benches serves "pogod bench".
type benches struct {
	keeper Bench
	nodes  func(context.Context) []api.NodeView
}

func (h benches) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.CreateBenchQueue, h.newBenchQueue),
		call.Answer(api.ReadBench, h.freshNodes),
	}
}

func (h benches) newBenchQueue(c *call.Call) (api.BenchQueue, error) {
	q, err := h.keeper.NewBenchQueue(c.Ctx)
	return q, call.Refused("the queue of pogod bench", err)
}

func (h benches) freshNodes(c *call.Call) (api.NodeList, error) {
	return api.NodeList{Nodes: lists.OrEmpty(h.nodes(c.Ctx))}, nil
}
