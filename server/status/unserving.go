package status

import (
	"context"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
)

// Unserving is the status of a node that does not serve yet. It implements Source.
type Unserving struct {
	Node    func() Identity // a node that looks for its cluster may take a new id
	Mode    string          // [node] mode
	Role    string          // what it does instead, such as "migrating"
	Reason  func() error
	Storage func() api.Storage // nil: nothing is known of it
}

// Ready implements Source.
func (u Unserving) Ready() error { return u.Reason() }

// Status implements Source, with the little that is known so far.
func (u Unserving) Status(_ context.Context, o api.StatusOptions) (*api.Status, error) {
	if o.Consistent || o.Hash {
		return nil, u.Reason()
	}

	doc := u.Node().status(u.Mode)
	doc.Node.Role, doc.Raft.State = u.Role, "Shutdown" // raft does not run
	if u.Storage != nil {
		doc.Storage = u.Storage()
	}
	why := whyNotReady(u.Reason())
	why.Since = doc.Node.StartedAt
	show(doc, []subjects.Problem{why}, o)
	return doc, nil
}

// UnservingHandlers returns the handlers of a node that does not serve yet. It says how it is, with the metrics of
// these subjects, and refuses the rest.
func UnservingHandlers(source Source, some ...subjects.Subject) []call.Handler {
	own := health{source, some, func() []subjects.Problem { return nil }}
	refuse := func(c *call.Call) error {
		switch c.Route {
		case api.ReloadPHP.Route:
			return call.ConflictIf(api.ErrNoPHP, api.ErrNoPHP)
		case api.ReloadConfig.Route:
			return call.Fail(fasthttp.StatusConflict, "this node cannot read its configuration again")
		case api.ListMembers.Route, api.CreateJoinToken.Route, api.TransferLeadership.Route, api.LeaveCluster.Route,
			api.CompareStates.Route: // it may be looking for its cluster
			return call.Fail(fasthttp.StatusConflict, "%v", source.Ready())
		}
		return call.NotNow(1, "the node does not serve yet (%v): try again, or try another node", own.ready(c))
	}

	all := own.handlers() // of several handlers, a route gets the first
	for _, route := range api.Routes() {
		all = append(all, call.Handler{Route: route, Serve: refuse})
	}
	return all
}
