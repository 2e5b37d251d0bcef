package handlers

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/raftfsm/leader"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// clocks shows cluster time, and sets it back.
type clocks struct {
	read  func() api.Clock
	reset func(context.Context) (leader.Reset, error)
	log   *slog.Logger
}

func (h clocks) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.GetClock, h.clock),
		call.Answer(api.ResetClock, h.resetClock),
	}
}

func (h clocks) clock(*call.Call) (api.Clock, error) {
	clock := h.read()
	clock.Nodes = lists.OrEmpty(clock.Nodes)
	return clock, nil
}

func (h clocks) resetClock(c *call.Call) (api.ClockReset, error) {
	r, err := h.reset(c.Ctx)
	if errors.Is(err, leader.ErrNotReset) {
		return api.ClockReset{}, call.Fail(fasthttp.StatusConflict, "%v", err)
	}
	if err != nil {
		return api.ClockReset{}, fmt.Errorf("cluster time may not have been set back: %w", err)
	}

	h.log.Info("cluster time was set back by a request to the admin endpoint", "by", r.Back)
	return api.ClockReset{BackMS: r.Back.Milliseconds(), Time: r.To.UTC()}, nil
}
