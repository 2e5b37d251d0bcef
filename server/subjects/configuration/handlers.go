package configuration

import (
	"context"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

func (s *subject) handlers() []call.Handler {
	return []call.Handler{call.Answer(api.GetSetup, s.setup), call.Answer(api.ReloadConfig, s.reconfigure)}
}

func (s *subject) setup(c *call.Call) (api.Setup, error) {
	var queues []string
	split := func(text string) ([]string, bool) { return strings.Fields(text), true }
	if err := call.ReadOnce(c, "queues", "names with spaces between them", &queues, split); err != nil {
		return api.Setup{}, err
	}

	doc, err := s.Setup(c.Ctx, queues)
	doc.Files = lists.OrEmpty(doc.Files)
	doc.RestartFor = lists.OrEmpty(doc.RestartFor)
	doc.Ignored = lists.OrEmpty(doc.Ignored)
	doc.Schedulers = lists.OrEmpty(doc.Schedulers)
	doc.Unserved = lists.OrEmpty(doc.Unserved)
	doc.Parked = lists.OrEmpty(doc.Parked)
	return doc, call.Refused("the node's set-up", err)
}

func (s *subject) reconfigure(c *call.Call) (api.Reconfigured, error) {
	var allQueues bool
	if err := c.ReadBool("queues", &allQueues); err != nil {
		return api.Reconfigured{}, err
	}

	done, err := s.Reconfigure(c.Ctx, allQueues)
	if err != nil && !call.IsAny(err, context.DeadlineExceeded, context.Canceled) {
		return api.Reconfigured{}, call.Fail(fasthttp.StatusUnprocessableEntity, "%v", err)
	}
	return api.Reconfigured{
		Applied: lists.OrEmpty(done.Applied), Restart: lists.OrEmpty(done.Restart), Notes: lists.OrEmpty(done.Notes),
	}, err
}
