package handlers

import (
	"context"
	"strings"

	"pogod/internal/lists"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// setups lets an application check its nodes.
type setups struct {
	of       func(ctx context.Context, queues []string) (api.Setup, error)
	isMember func(id string) bool
}

func (h setups) handlers() []call.Handler {
	return []call.Handler{call.Answer(api.GetSetup, h.get), call.Answer(api.GetMembership, h.membership)}
}

func (h setups) membership(c *call.Call) (api.Membership, error) {
	var id string
	err := c.ReadText("node", &id)
	return api.Membership{IsMember: h.isMember(id)}, err
}

func (h setups) get(c *call.Call) (api.Setup, error) {
	var queues []string
	split := func(text string) ([]string, bool) { return strings.Fields(text), true }
	if err := call.ReadOnce(c, "queues", "names with spaces between them", &queues, split); err != nil {
		return api.Setup{}, err
	}

	doc, err := h.of(c.Ctx, queues)
	doc.Files = lists.OrEmpty(doc.Files)
	doc.RestartFor = lists.OrEmpty(doc.RestartFor)
	doc.Ignored = lists.OrEmpty(doc.Ignored)
	doc.Schedulers = lists.OrEmpty(doc.Schedulers)
	doc.Unserved = lists.OrEmpty(doc.Unserved)
	doc.Parked = lists.OrEmpty(doc.Parked)
	return doc, refused("the node's set-up", err)
}
