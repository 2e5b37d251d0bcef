package admin

import (
	"bytes"
	"encoding/json"
	"sync/atomic"
	"time"

	"pogod/internal/recent"
)

// Many dashboards ask for the same views again and again. So a view is computed when somebody asks, and its JSON serves
// all who ask in the next moments.

// freshFor is how old most views may be.
const freshFor = time.Second

// changes counts what operators have changed through this node. No view from before a change is shown after it. A
// process is one node, whose port and sockets are several Servers.
var changes atomic.Uint64

// noteChange runs after a call, before its answer is sent. A call that has failed may have done a part of its work. An
// application's changes do not count: they come all day, and nobody looks for them.
func (c *call) noteChange() {
	if c.route.method != "GET" && !c.route.isRoutine() && c.who.Role != RoleApp {
		changes.Add(1)
	}
}

// Shared holds the recent views of a node. Its zero value is ready.
type Shared struct {
	queues   recent.Cache[struct{}, *seenQueues]
	nodes    recent.Cache[struct{}, *seenNodes]
	readings atomic.Uint64 // of both

	groups recent.Cache[string, GroupList] // by queue

	// One who tries many searches must not push out the views that everybody asks for.
	plain, searched recent.Cache[string, []byte]
}

// view is a document that askers share.
type view struct {
	search  string // the parameters that it depends on; "": none
	version uint64 // rises when it must be made again
	build   func() (doc any, good time.Duration, err error)
}

// show answers a call with the view of its route.
func (s *Server) show(c *call, v view) (any, error) {
	answers := &s.service.Shared().plain
	if v.search != "" {
		answers = &s.service.Shared().searched
	}
	body, err := answers.Get(c.ctx, c.path+"?"+v.search, v.version, func() ([]byte, time.Duration, error) {
		doc, good, err := v.build()
		if err != nil {
			return nil, 0, err
		}
		body, err := json.Marshal(doc)
		return body, good, err
	})
	if err != nil {
		return nil, err
	}

	if bytes.Contains(c.http.URI().QueryString(), []byte("pretty")) { // write reads every byte again
		return json.RawMessage(body), nil
	}
	c.http.SetContentType("application/json")
	c.http.Response.SetBodyRaw(body)
	return nil, nil
}
