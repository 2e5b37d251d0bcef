package processes

import (
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
)

func (ps *subject) handlers() []call.Handler {
	return []call.Handler{call.Answer(api.ReloadPHP, ps.reload), call.Encoded(api.GetProcessHistory, ps.plot)}
}

func (ps *subject) reload(c *call.Call) (api.Reloaded, error) {
	var err error
	switch node := c.Query("node"); {
	case node == "":
		err = ps.Reload(c.Ctx)
	case ps.ReloadNode == nil:
		err = call.ErrNoCluster
	default:
		err = ps.ReloadNode(c.Ctx, node)
	}
	return api.Reloaded{Reloaded: true}, call.ConflictIf(call.Declined(err), api.ErrNoPHP)
}

func (ps *subject) plot(c *call.Call) (call.JSON[history.ProcessPlots], error) {
	var r history.Range
	if err := call.ReadRange(c, &r); err != nil {
		return nil, err
	}
	return []byte(ps.History.Processes(r)), nil
}
