// Package api is the contract of the HTTP API: its operations, and the documents that they take and answer.
//
// An operation is one value, in the file of its subject. That value decides who may use the route, how long its body
// may be, and whether an application's dashboard may relay it. The router and the command line use these values, and
// "make docs" writes the OpenAPI document, the dashboard's types and the PHP relay's list from them.
//
// # Documents
//
// Documents only ever gain members. Their types describe them, also those of other packages:
//
//   - A field's comment is public. So is the second paragraph of a type's comment.
//   - A member is required, unless it has omitempty or omitzero.
//   - A pointer may be null: in an answer if it is required, and in a body if it is not.
//   - The tag "schema" adds keywords of JSON Schema in YAML, as in `schema:"optional, minimum: 0"`. With "optional",
//     the member may be absent although it has no omitempty. The tag only describes: it checks nothing.
//
// base.yaml has the rest: the introduction, the tags, the parts of paths, the errors, and what no type can say.
package api

import (
	"cmp"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"
)

// Route is one method at one path, with all that is decided about it.
type Route struct {
	Method       string // GET includes HEAD
	Path         string // a part in braces matches any name
	Body, Answer reflect.Type

	// Roles says who may use the route.
	Roles Roles
	// AppQuery names the parameters that RoleApp may send. By default a GET has appReads, and a change has none.
	AppQuery []string
	// Direct refuses a role that an application has passed on for one of its users.
	Direct bool
	// Relayed lets the dashboard inside an application pass the request on to the node. No route that writes a payload
	// has it: a worker unserializes payloads, so whoever writes one can run code.
	Relayed bool

	// Timeout bounds the handler. By default a GET has ReadTimeout, and a change ChangeTimeout.
	Timeout time.Duration
	// MaxBody is in bytes, by default ShortBody. A longer body is refused unread, and its connection is closed.
	MaxBody int
	// MaxItems is how many items the lists of a body may have together, if call.Object reads it.
	MaxItems int
	// LongAnswer gives the answer the time that the longest payload takes on a slow line. Its path must end in a word.
	LongAnswer bool
	// OptionalBody takes a missing body for {}.
	OptionalBody bool
	// Numbered lets a call have a CallHeader. Its handler must make its whole change with one proposal.
	Numbered bool

	// Routine marks a change that applications make all day. For them it is logged only at the level debug. It does
	// not outdate the views that dashboards share.
	Routine bool
	// Poll marks a POST that changes no job, and comes each second. For all its roles it is logged only at that level.
	Poll bool
	// OfWorker marks a call of a remote worker. It is logged as a Poll is, and its connection has a limit of its own.
	OfWorker bool

	// The rest describes the route in the OpenAPI document.

	ID, Tag              string
	Summary, Description string
	Query                []Parameter
	Example              string // of the body, in JSON
	Success              string // what the status 200 means, if that needs saying
	Problems             []int  // the statuses of its errors, beside 401, 403 and 503
	Never                []int  // those of the three that it does not answer
	TakesAttached        bool   // its body may have the AttachedType
	GivesAttached        bool   // its answer may have it
	Anonymous            bool   // it needs no token, even if the node has tokens
}

// Operation is a Route with the types of its body and its answer. The compiler holds handlers and callers to them.
type Operation[Body, Answer any] struct{ *Route }

// Empty is the body of an operation that takes none.
type Empty struct{}

// Text stands for an answer in plain text.
type Text struct{}

// File stands for an answer that is a stream of bytes.
type File struct{}

// The usual limits of a route.
const (
	ReadTimeout   = 5 * time.Second
	ChangeTimeout = 2 * time.Minute // a change may need many commands, and each has its own push_timeout
	BulkTimeout   = 24 * time.Hour  // for work on many jobs, which must not be left half done

	ShortBody = 4 << 10
	LongBody  = 24 << 20 // room for the largest call on the link, in base64
)

const v1 = "/api/v1"

// table gets each route when its operation is declared.
var table []*Route

// Routes returns all routes, sorted by path. A fixed word comes before a part in braces. Nobody may change them.
func Routes() []*Route {
	rank := func(r *Route) int { return slices.Index([]string{"GET", "POST", "DELETE"}, r.Method) }
	return slices.SortedFunc(slices.Values(table), func(a, b *Route) int {
		return cmp.Or(strings.Compare(a.Path, b.Path), rank(a)-rank(b))
	})
}

func get[Answer any](path string, roles Roles, r Route) Operation[Empty, Answer] {
	r.Timeout = cmp.Or(r.Timeout, ReadTimeout)
	if r.AppQuery == nil {
		r.AppQuery = appReads()
	}
	return declare[Empty, Answer]("GET", path, roles, r)
}

func post[Body, Answer any](path string, roles Roles, r Route) Operation[Body, Answer] {
	return declare[Body, Answer]("POST", path, roles, r)
}

func del[Answer any](path string, roles Roles, r Route) Operation[Empty, Answer] {
	return declare[Empty, Answer]("DELETE", path, roles, r)
}

func declare[Body, Answer any](method, path string, roles Roles, r Route) Operation[Body, Answer] {
	r.Method, r.Path = method, path
	r.Body, r.Answer = reflect.TypeFor[Body](), reflect.TypeFor[Answer]()
	r.Roles = roles
	r.Timeout = cmp.Or(r.Timeout, ChangeTimeout)
	r.MaxBody = cmp.Or(r.MaxBody, ShortBody)

	table = append(table, &r)
	return Operation[Body, Answer]{&r}
}

// String returns the method and the path.
func (r *Route) String() string { return r.Method + " " + r.Path }

// IsChange is false for a GET.
func (r *Route) IsChange() bool { return r.Method != "GET" }

// HasBody says whether the route reads a body. Other changes refuse one.
func (r *Route) HasBody() bool { return r.Body != reflect.TypeFor[Empty]() }

// At returns the path with names in place of its parts in braces, in their order.
func (r *Route) At(names ...string) string {
	path := r.Path
	for _, name := range names {
		name = url.PathEscape(name)
		if strings.Trim(name, ".") == "" { // "." and ".." are valid names, but special in a path
			name = strings.ReplaceAll(name, ".", "%2E")
		}

		before, rest, _ := strings.Cut(path, "{")
		_, after, _ := strings.Cut(rest, "}")
		path = before + name + after
	}
	return path
}
