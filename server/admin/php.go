package admin

import (
	"errors"
	"time"
)

// ErrNoPHP is returned by Reload in a node that was built without PHP.
var ErrNoPHP = errors.New("this pogod was built without PHP: it has no PHP hosts")

// ReloadPath reloads the PHP hosts, for POST. ?node= names another member.
const ReloadPath = "/api/v1/php/reload"

// reloadTimeout is how long a request waits for a reload. The reload itself continues after that.
const reloadTimeout = 2 * time.Minute

// Reloaded is the answer of ReloadPath.
type Reloaded struct {
	Reloaded bool `json:"reloaded"` // true
}

func (s *Server) reload(c *call) (any, error) {
	var err error
	switch node := c.query("node"); {
	case node != "" && s.cluster == nil:
		err = errNoCluster
	case s.service == nil:
		err = ErrNoPHP
	case node != "":
		err = s.service.ReloadNode(c.ctx, node)
	default:
		err = s.service.Reload(c.ctx)
	}
	return Reloaded{true}, conflictIf(err, ErrNoPHP, ErrDeclined)
}
