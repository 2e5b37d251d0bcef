package api

import "errors"

// The operations that reload a node. If a request times out, its reload goes on.
var (
	ReloadPHP = post[Empty, Reloaded](v1+"/php/reload", Operators, Route{
		ID: "reloadPHP", Tag: "node", Summary: "Replace the PHP hosts",
		Description: "It answers when the new hosts have taken over. If one does not start, it answers 503, and the " +
			"old ones keep running.",
		Query:  []Parameter{text("node", "The id of another member.")},
		Direct: true, Problems: []int{409},
	})
	ReloadConfig = post[Empty, Reconfigured](v1+"/config/reload", Operators, Route{
		ID: "reloadConfig", Tag: "node", Summary: "Read the configuration again",
		Description: "If the configuration is invalid, or a new PHP host does not start, it answers 422.",
		Query:       []Parameter{flag("queues", "This node's file defines all queues of the cluster.").orElse(false)},
		Direct:      true, Problems: []int{400, 409, 422},
	})
)

// Reloaded is the answer of ReloadPHP.
type Reloaded struct {
	Reloaded bool `json:"reloaded"` // true
}

// Reconfigured is the answer of ReloadConfig. Lists are never null.
type Reconfigured struct {
	Applied []string `json:"applied"` // changed keys and tables now in effect, such as "[web] processes"
	Restart []string `json:"restart"` // changed keys that take effect at the node's next start
	Notes   []string `json:"notes"`   // what has no effect, or none on this node
}

// ErrNoPHP is the error of a reload in a node that was built without PHP.
var ErrNoPHP = errors.New("this pogod was built without PHP: it has no PHP hosts")

// ErrConfig means that the node keeps its old configuration.
var ErrConfig = errors.New("the configuration was not reloaded, the old one stays in effect")
