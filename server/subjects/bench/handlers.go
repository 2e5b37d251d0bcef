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

func (cfg *Config) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.CreateBenchQueue, cfg.newBenchQueue),
		call.Answer(api.ReadBench, cfg.freshNodes),
	}
}

func (cfg *Config) newBenchQueue(c *call.Call) (api.BenchQueue, error) {
	q, err := cfg.Keeper.NewBenchQueue(c.Ctx)
	return q, call.Refused("the queue of pogod bench", err)
}

func (cfg *Config) freshNodes(c *call.Call) (api.NodeList, error) {
	return api.NodeList{Nodes: lists.OrEmpty(cfg.Nodes(c.Ctx))}, nil
}
