package handlers

import (
	"context"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// Reloader is what the handlers need of reload.Reloader.
type Reloader interface {
	Reload(ctx context.Context) error
	Reconfigure(ctx context.Context, allQueues bool) (api.Reconfigured, error)
}

// reloads replaces the PHP hosts, or the configuration.
type reloads struct {
	own       Reloader // nil: the node does not serve yet
	members   Members
	inCluster bool
}

func (h reloads) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ReloadPHP, h.reload),
		call.Answer(api.ReloadConfig, h.reconfigure),
	}
}

func (h reloads) reload(c *call.Call) (api.Reloaded, error) {
	var err error
	switch node := c.Query("node"); {
	case node != "" && !h.inCluster:
		err = errNoCluster
	case h.own == nil:
		err = api.ErrNoPHP
	case node != "":
		err = h.members.ReloadNode(c.Ctx, node)
	default:
		err = h.own.Reload(c.Ctx)
	}
	return api.Reloaded{Reloaded: true}, conflictIf(declined(err), api.ErrNoPHP)
}

func (h reloads) reconfigure(c *call.Call) (api.Reconfigured, error) {
	var allQueues bool
	if err := c.ReadBool("queues", &allQueues); err != nil {
		return api.Reconfigured{}, err
	}
	if h.own == nil {
		return api.Reconfigured{}, call.Fail(fasthttp.StatusConflict, "this node cannot read its configuration again")
	}

	done, err := h.own.Reconfigure(c.Ctx, allQueues)
	if err != nil && !isAny(err, context.DeadlineExceeded, context.Canceled) {
		return api.Reconfigured{}, call.Fail(fasthttp.StatusUnprocessableEntity, "%v", err)
	}
	return api.Reconfigured{
		Applied: lists.OrEmpty(done.Applied), Restart: lists.OrEmpty(done.Restart), Notes: lists.OrEmpty(done.Notes),
	}, err
}
