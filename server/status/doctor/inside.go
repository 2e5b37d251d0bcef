package doctor

import (
	"context"
	"errors"

	"pogod/server/api"
	"pogod/server/config"
)

// Self makes the checks that a running node can make of itself often. It writes, binds, starts and asks nothing, and
// reads no job. notReady is why the node is not ready, or nil.
func Self(ctx context.Context, cfg *config.Config, st *api.Status, notReady error) []Finding {
	p := &patient{cfg: cfg, node: st.Node.PID, Options: Options{Version: st.Node.Version, Get: askNothing}}
	p.inert()
	p.dataDirectory()
	p.space()
	p.standing(ctx, st, notReady)
	p.machine()
	return p.all
}

func askNothing(context.Context, config.Admin, *api.Route, string, ...string) ([]byte, error) {
	return nil, errors.ErrUnsupported
}
