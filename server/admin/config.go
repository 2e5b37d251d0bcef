package admin

import (
	"context"
	"errors"

	"github.com/valyala/fasthttp"
)

// ErrConfig is returned by Reconfigure when the node keeps its old configuration.
var ErrConfig = errors.New("the configuration was not reloaded, the old one stays in effect")

// ConfigReloadPath reloads the configuration, for POST. With ?queues=1 this node's file defines all queues.
const ConfigReloadPath = "/api/v1/config/reload"

// Reconfigured is the answer of ConfigReloadPath. Lists are never null.
type Reconfigured struct {
	Applied []string `json:"applied"` // changed keys and tables now in effect, such as "[web] processes"
	Restart []string `json:"restart"` // changed keys that take effect at the node's next start
	Notes   []string `json:"notes"`   // what has no effect, or none on this node
}

func (s *Server) reconfigure(c *call) (any, error) {
	var allQueues bool
	if err := c.readBool("queues", &allQueues); err != nil {
		return nil, err
	}
	if s.service == nil {
		return nil, fail(fasthttp.StatusConflict, "this node cannot read its configuration again")
	}

	done, err := s.service.Reconfigure(c.ctx, allQueues)
	if err != nil && !isAny(err, context.DeadlineExceeded, context.Canceled) {
		return nil, fail(fasthttp.StatusUnprocessableEntity, "%v", err)
	}
	return Reconfigured{list(done.Applied), list(done.Restart), list(done.Notes)}, err
}
