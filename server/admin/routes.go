package admin

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/valyala/fasthttp"
)

// route is one method at one path. A part of the path in braces matches any name.
type route struct {
	method  string // GET includes HEAD
	path    string
	roles   roles         // who may use it
	timeout time.Duration // of call.ctx
	handler handler
}

// handler returns the document to answer as JSON, or nil if it has written the body itself. After an error
// the document is ignored.
type handler func(c *call) (any, error)

// call is one request, as its handler sees it.
type call struct {
	http *fasthttp.RequestCtx
	ctx  context.Context
	who  caller

	path  string // of the routes that match; "": none does
	route *route // the one of them with the request's method; nil: there is none

	name    string // {queue}, {schedule} or {app} of the path
	id      string // {job} of the path
	subject string // both as errors name them, such as "queue mail, job 1-2"

	body     []byte
	reserved int // bytes of the budget that body holds

	admitted bool  // who may learn which paths exist; only then is the call logged
	details  []any // for the audit line
}

const (
	aQueue    = QueuesPath + "/{queue}"
	aSchedule = SchedulesPath + "/{schedule}"
	anApp     = "/api/v1/apps/{app}"
)

// routine are the changes that an application makes all day, beside those of locks, values and outboxes. Their
// bodies may be long.
var routine = []string{aQueue + "/jobs", aQueue + "/jobs/batch", aQueue + "/signals", anApp + "/events", pushEachPath}

// isRoutine is false for nil.
func (r *route) isRoutine() bool {
	if r == nil || r.method != "POST" {
		return false
	}
	return slices.Contains(routine, r.path) || r.outboxBodyLimit() > 0 || r.storeBodyLimit() > 0
}

// takesLongBody is false for nil.
func (r *route) takesLongBody() bool { return r.isRoutine() || (r != nil && r.roles&longBody != 0) }

// readsBody says whether a change has a body. All others refuse one.
func (r *route) readsBody() bool { return r.isRoutine() || r.roles&withBody != 0 }

// allRoutes returns the routes in the order in which they are tried.
func (s *Server) allRoutes() []route {
	served := slices.Concat(s.serviceRoutes(), s.searchRoutes(), s.historyRoutes(), s.viewRoutes(), s.noticeRoutes(),
		pageViews{s}.routes(), s.storeRoutes(), s.certificateRoutes(), outboxCalls{s.service}.routes(),
		outboxAPI{s.service}.routes())
	if s.service == nil {
		for i := range served {
			served[i].handler = s.notServing
		}
	}
	return slices.Concat(s.nodeRoutes(), s.sessionRoutes(), served)
}

// nodeRoutes are those of every node, also of one that does not serve yet.
func (s *Server) nodeRoutes() []route {
	return []route{
		{"GET", "/healthz", everybody, statusTimeout, s.healthz},
		{"GET", "/readyz", everybody, statusTimeout, s.readyz},
		{"GET", "/status", onlookers, statusTimeout, s.status},
		{"GET", "/metrics", onlookers, statusTimeout, s.metrics},

		{"GET", MembersPath, readers, statusTimeout, s.inCluster(s.members)},
		{"POST", TokensPath, admins, statusTimeout, s.inCluster(s.newToken)},
		{"POST", TransferPath, admins, transferTimeout, s.inCluster(s.transfer)},
		{"POST", ComparePath, admins, CompareTimeout, s.inClusterOr(errNothingToCompare, s.compare)},
		{"POST", LeavePath, admins, leaveTimeout, s.inCluster(s.leave)},

		{"POST", ReloadPath, operators | firstHand, reloadTimeout, s.reload},
		{"POST", ConfigReloadPath, operators | firstHand, reloadTimeout, s.reconfigure},
	}
}

// serviceRoutes need a Service. The first path that matches wins, so fixed words come before {job}.
func (s *Server) serviceRoutes() []route {
	return []route{
		{"GET", ClockPath, readers, statusTimeout, s.clock},
		{"POST", ClockResetPath, admins, changeTimeout, s.resetClock},
		{"POST", BackupPath, admins, changeTimeout, s.backup},
		{"GET", BenchPath, readers, statusTimeout, s.freshNodes},
		{"POST", BenchPath, admins, changeTimeout, s.newBenchQueue},

		{"GET", QueuesPath, readers | app, statusTimeout, s.queueList},
		{"GET", aQueue, readers | app, statusTimeout, s.queue},
		{"DELETE", aQueue, operators, changeTimeout, s.removeQueue},
		{"POST", aQueue + "/pause", operators | app | withBody, changeTimeout, s.pause},
		{"POST", aQueue + "/resume", operators | app | withBody, changeTimeout, s.resume},
		{"POST", aQueue + "/limits", operators | withBody, changeTimeout, s.setLimits},
		{"DELETE", aQueue + "/limits", operators, changeTimeout, s.endLimits},
		{"GET", aQueue + "/groups", readers, changeTimeout, s.groups},

		{"GET", aQueue + "/jobs", readers | app, changeTimeout, s.orSuspects(s.jobs)},
		{"POST", aQueue + "/jobs", operators | app, changeTimeout, s.push},
		{"DELETE", aQueue + "/jobs", operators | app, changeTimeout, s.clear},
		{"POST", aQueue + "/jobs/batch", operators | app, changeTimeout, s.pushMany},
		{"GET", aQueue + "/jobs/count", readers, changeTimeout, s.count},
		{"GET", aQueue + "/jobs/{job}", readers, statusTimeout, s.trailAPI().job},
		{"GET", aQueue + "/jobs/{job}/output", readers, changeTimeout, glimpses{s}.output},
		{"GET", aQueue + "/jobs/{job}/stack", readers, changeTimeout, glimpses{s}.stack},
		{"DELETE", aQueue + "/jobs/{job}", operators | app, changeTimeout, s.deleteJob},
		{"POST", aQueue + "/jobs/{job}/rerun", operators, changeTimeout, s.trailAPI().rerun},
		{
			"POST", aQueue + "/jobs/{job}/correct", admins | firstHand | withBody | longBody, changeTimeout,
			s.trailAPI().correct,
		},

		{"GET", aQueue + "/failed", readers | app, statusTimeout, s.failed},
		{"DELETE", aQueue + "/failed", operators | app, changeTimeout, s.purge},
		{"GET", aQueue + "/failed/reasons", readers, statusTimeout, s.reasons},
		{"POST", aQueue + "/failed/retry", operators | withBody, changeTimeout, s.retryAll},
		{"DELETE", aQueue + "/failed/{job}", operators | app, changeTimeout, s.forget},
		{"POST", aQueue + "/failed/{job}/retry", operators | app, changeTimeout, s.trailAPI().retry},
		{"POST", aQueue + "/failed/{job}/restart", operators | app, changeTimeout, s.trailAPI().restart},

		{"POST", aQueue + "/signals", operators | app, changeTimeout, signalAPI{s.service, s.nameOf}.send},

		{"POST", anApp + "/events", operators | app, changeTimeout, s.publish},

		{"GET", SchedulesPath, readers, statusTimeout, s.scheduleList},
		{"GET", aSchedule + "/next", readers, statusTimeout, s.nextSlots},
		{"GET", aSchedule + "/history", readers, statusTimeout, s.history},
		{"POST", aSchedule + "/run", operators, changeTimeout, s.runSchedule},
		{"POST", aSchedule + "/backfill", operators, changeTimeout, s.backfill},
		{"GET", aSchedule + "/missed", readers, statusTimeout, s.missedSlots},
		{"POST", aSchedule + "/backfill-missed", operators, changeTimeout, s.backfillMissed},
		{"POST", aSchedule + "/pause", operators, changeTimeout, s.pauseSchedule},
		{"POST", aSchedule + "/resume", operators, changeTimeout, s.resumeSchedule},
	}
}

// find sets the path and the route of a call.
func (s *Server) find(c *call) {
	for i := range s.routes {
		r := &s.routes[i]
		if c.path == "" && c.match(r.path) {
			c.path = r.path
		}
		if r.path == c.path && (r.method == string(c.http.Method()) || r.method == "GET" && c.http.IsHead()) {
			c.route = r
			return
		}
	}
}

// match reports whether the call is for a route's path. If so, it has set name, id and subject.
func (c *call) match(path string) bool {
	if !strings.HasPrefix(path, QueuesPath) && !strings.HasPrefix(path, SchedulesPath) && !strings.HasPrefix(path, anApp) {
		return path == string(c.http.Path())
	}

	// Here the path is read as it was sent: normalizing it would destroy a name such as "..".
	want, got := strings.Split(path, "/"), strings.Split(string(c.http.URI().PathOriginal()), "/")
	if len(want) != len(got) {
		return false
	}

	var names [2]string
	var subject []string
	for i := range want {
		part, err := url.PathUnescape(got[i])
		if kind := strings.Trim(want[i], "{}"); kind != want[i] && part != "" {
			names[len(subject)] = part
			subject = append(subject, kind+" "+part)
		} else if err != nil || part != want[i] {
			return false
		}
	}

	c.name, c.id, c.subject = names[0], names[1], strings.Join(subject, ", ")
	return true
}

// dispatch runs the call's route, or says which methods its path has.
func (s *Server) dispatch(c *call) error {
	if c.route != nil {
		return s.run(c, c.route)
	}

	var methods []string
	for _, r := range s.routes {
		if r.path == c.path {
			methods = append(methods, r.method)
		}
	}
	allow := strings.Replace(strings.Join(methods, ", "), "GET", "GET, HEAD", 1)
	c.http.Response.Header.Set("Allow", allow)
	return fail(fasthttp.StatusMethodNotAllowed, "this path allows only %s", allow)
}

func (s *Server) run(c *call, r *route) error {
	if r.method != "GET" {
		err := cmp.Or(checkCrossSite(&c.http.Request.Header), c.checkNoStrayFilter())
		if err == nil && !r.readsBody() {
			err = checkNoBody(c.body)
		}
		if err != nil {
			return err
		}
	}

	var cancel context.CancelFunc
	c.ctx, cancel = context.WithTimeout(s.ctx, r.timeout)
	defer cancel()
	defer c.noteChange()

	doc, err := withoutPretty(r.handler, c)
	if err != nil || doc == nil {
		return err
	}
	return write(c.http, doc)
}
