package admin

import (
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
	who  Bearer

	name    string // {queue} or {schedule} of the path
	id      string // {job} of the path
	subject string // both as errors name them, such as "queue mail, job 1-2"

	body     []byte
	reserved int // bytes of the budget that body holds
}

const (
	aQueue    = QueuesPath + "/{queue}"
	aSchedule = SchedulesPath + "/{schedule}"
)

// withBody are the changes that read a body. All others refuse one.
var withBody = []string{"POST " + aQueue + "/jobs", "POST " + aQueue + "/failed/retry"}

// nodeRoutes are those of every node, also of one that does not serve yet.
func (s *Server) nodeRoutes() []route {
	return []route{
		{"GET", "/healthz", statusTimeout, s.healthz},
		{"GET", "/readyz", statusTimeout, s.readyz},
		{"GET", "/status", statusTimeout, s.status},
		{"GET", "/metrics", statusTimeout, s.metrics},

		{"GET", MembersPath, statusTimeout, s.inCluster(s.members)},
		{"POST", TokensPath, statusTimeout, s.inCluster(s.newToken)},
		{"POST", TransferPath, transferTimeout, s.inCluster(s.transfer)},
		{"POST", LeavePath, leaveTimeout, s.inCluster(s.leave)},

		{"POST", ReloadPath, reloadTimeout, s.reload},
		{"POST", ConfigReloadPath, reloadTimeout, s.reconfigure},
	}
}

// serviceRoutes need a Service. The first path that matches wins, so fixed words come before {job}.
func (s *Server) serviceRoutes() []route {
	return []route{
		{"GET", ClockPath, statusTimeout, s.clock},
		{"POST", ClockResetPath, changeTimeout, s.resetClock},
		{"POST", BackupPath, changeTimeout, s.backup},

		{"GET", QueuesPath, statusTimeout, s.queueList},
		{"GET", aQueue, statusTimeout, s.queue},
		{"DELETE", aQueue, changeTimeout, s.removeQueue},
		{"POST", aQueue + "/pause", changeTimeout, s.pause},
		{"POST", aQueue + "/resume", changeTimeout, s.resume},

		{"GET", aQueue + "/jobs", changeTimeout, s.orSuspects(s.jobs)},
		{"POST", aQueue + "/jobs", changeTimeout, s.push},
		{"DELETE", aQueue + "/jobs", changeTimeout, s.clear},
		{"GET", aQueue + "/jobs/count", changeTimeout, s.count},
		{"GET", aQueue + "/jobs/{job}", statusTimeout, s.job},
		{"DELETE", aQueue + "/jobs/{job}", changeTimeout, s.deleteJob},

		{"GET", aQueue + "/failed", statusTimeout, s.failed},
		{"DELETE", aQueue + "/failed", changeTimeout, s.purge},
		{"GET", aQueue + "/failed/reasons", statusTimeout, s.reasons},
		{"POST", aQueue + "/failed/retry", changeTimeout, s.retryAll},
		{"DELETE", aQueue + "/failed/{job}", changeTimeout, s.forget},
		{"POST", aQueue + "/failed/{job}/retry", changeTimeout, s.retry},

		{"GET", SchedulesPath, statusTimeout, s.scheduleList},
		{"GET", aSchedule + "/next", statusTimeout, s.nextSlots},
		{"GET", aSchedule + "/history", statusTimeout, s.history},
		{"POST", aSchedule + "/run", changeTimeout, s.runSchedule},
		{"POST", aSchedule + "/backfill", changeTimeout, s.backfill},
		{"POST", aSchedule + "/pause", changeTimeout, s.pauseSchedule},
		{"POST", aSchedule + "/resume", changeTimeout, s.resumeSchedule},
	}
}

// findPath returns the path of the first route that matches a call, or "".
func (s *Server) findPath(c *call) string {
	for _, r := range s.routes {
		if c.match(r.path) {
			return r.path
		}
	}
	return ""
}

// match reports whether the call is for a route's path. If so, it has set name, id and subject.
func (c *call) match(path string) bool {
	if !strings.HasPrefix(path, QueuesPath) && !strings.HasPrefix(path, SchedulesPath) {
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

// dispatch runs the route that has this path and the call's method.
func (s *Server) dispatch(c *call, path string) error {
	var methods []string
	for _, r := range s.routes {
		if r.path != path {
			continue
		}
		if r.method == string(c.http.Method()) || r.method == "GET" && c.http.IsHead() {
			return s.run(c, r)
		}
		methods = append(methods, r.method)
	}

	allow := strings.Replace(strings.Join(methods, ", "), "GET", "GET, HEAD", 1)
	c.http.Response.Header.Set("Allow", allow)
	return fail(fasthttp.StatusMethodNotAllowed, "this path allows only %s", allow)
}

func (s *Server) run(c *call, r route) error {
	if r.method != "GET" {
		err := checkCrossSite(&c.http.Request.Header)
		if err == nil && !slices.Contains(withBody, r.method+" "+r.path) {
			err = checkNoBody(c.body)
		}
		if err != nil {
			return err
		}
	}

	var cancel context.CancelFunc
	c.ctx, cancel = context.WithTimeout(s.ctx, r.timeout)
	defer cancel()

	doc, err := withoutPretty(r.handler, c)
	if err != nil || doc == nil {
		return err
	}
	return write(c.http, doc)
}
