package status

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/metrics"
	"pogod/server/subjects"
)

// world is a node with one subject, of which this package has never heard.
type world struct {
	t        *testing.T
	now      time.Time
	found    []subjects.Problem
	notReady error
	isOpen   bool
	others   map[string][]api.HealthProblem

	log      strings.Builder
	watch    *Watch
	handlers []call.Handler
}

var (
	toast  = &subjects.Kind{Name: "toast", About: "toaster {}", View: "toasters?name={}", Over: "toaster {} is cool"}
	smoke  = &subjects.Kind{Name: "smoke", Hides: toast, Patience: 10 * time.Second}
	crumbs = metrics.Gauge("crumbs", "Crumbs in the tray.")
)

func newWorld(t *testing.T) *world {
	w := &world{t: t, now: time.Unix(1000, 0)}
	all := []subjects.Subject{{
		Problems: func() []subjects.Problem { return w.found },
		Metrics:  func(s metrics.Sink, _ *api.Status) { s.Put(crumbs, 7) },
		Posted:   []*subjects.Kind{toast},
	}}
	problems := &Problems{
		Subjects: all, Ready: func() error { return w.notReady }, Leaving: func() bool { return false },
		IsOpen: func(*subjects.Problem) bool { return w.isOpen }, Now: func() time.Time { return w.now },
		Others: func(context.Context) map[string][]api.HealthProblem { return w.others },
		Title:  func() string { return "ant" },
	}
	doc := &Document{
		Name: func() string { return "ant" }, Problems: problems, Applied: func() uint64 { return 1 },
		Current: func() *config.Config { return &config.Config{} },
		CatchUp: func(context.Context) error { return errors.New("no leader") },
	}

	w.watch = &Watch{Problems: problems, Log: slog.New(slog.NewTextHandler(&w.log, nil))}
	w.handlers = (&Routes{
		Source: doc, Problems: problems, Views: &call.Views{}, Node: doc.Brief,
		ReloadedAt: time.Now,
		Machine:    func() []api.Finding { return nil },
	}).Handlers()
	return w
}

func (w *world) get(route *api.Route, role api.Role) string {
	c := &call.Call{HTTP: &fasthttp.RequestCtx{}, Ctx: w.t.Context(), Route: route}
	c.Who.Role = role
	i := slices.IndexFunc(w.handlers, func(h call.Handler) bool { return h.Route == route })
	if err := w.handlers[i].Run(c); err != nil {
		w.t.Fatal(err)
	}
	return string(c.HTTP.Response.Body())
}

// logs lets half a minute pass, and expects just these lines meanwhile.
func (w *world) logs(want ...string) {
	w.t.Helper()
	w.log.Reset()
	for range 30 {
		w.now = w.now.Add(CheckEvery)
		w.watch.Check(w.t.Context())
	}
	if got := slices.Collect(strings.Lines(w.log.String())); !slices.EqualFunc(got, want, strings.Contains) {
		w.t.Errorf("logged %q, want %q", got, want)
	}
}

func (w *world) lists(want ...string) {
	w.t.Helper()
	got := lists.Map(w.watch.Problems.List(), func(p subjects.Problem) string { return p.Text })
	if !slices.Equal(got, want) {
		w.t.Errorf("listed %q, want %q", got, want)
	}
}

func TestANewSubjectIsShownEverywhere(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{{Kind: toast, Name: "a b", Text: "it burns", Advice: "unplug it"}}

	w.logs(`WARN msg="it burns: unplug it" problem="toast a b"`)
	const doc = `"problems":[{"kind":"toast","name":"a b","about":"toaster a b","level":"warning",` +
		`"since":"1970-01-01T00:16:41Z","text":"it burns","detail":"","advice":"unplug it","view":"toasters?name=a+b"}]`
	for route, all := range map[*api.Route][]string{
		api.Readiness.Route:   {`"notes":["it burns: unplug it"]`},
		api.GetStatus.Route:   {`"notes":["it burns: unplug it"]`, doc},
		api.GetOverview.Route: {`"notes":["it burns: unplug it"]`, doc},
		api.ListFindings.Route: {
			`{"check":"toaster a b","level":"warning","text":"it burns","advice":"unplug it","since":`,
		},
		api.GetMetrics.Route: {"\npogod_crumbs 7\n"},
	} {
		for _, want := range all {
			if got := w.get(route, api.RoleRead); !strings.Contains(got, want) {
				t.Errorf("%s has no %s:\n%s", route, want, got)
			}
		}
	}

	w.found = nil
	w.logs(`INFO msg="toaster a b is cool"`)
}

func TestOnlyARoleSeesWhatIsPrivate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{
		{Kind: toast, Name: "secret-1", Text: "secret-2", Advice: "secret-3", Public: "a toaster burns"},
		{Kind: toast, Name: "open", Text: "it is warm", Detail: "secret-4"},
	}

	for _, route := range []*api.Route{api.Readiness.Route, api.GetStatus.Route} {
		got := w.get(route, 0)
		if strings.Contains(got, "secret") || !strings.Contains(got, `["a toaster burns","it is warm"]`) {
			t.Errorf("%s: %s", route, got)
		}
	}
	if got := w.get(api.GetStatus.Route, api.RoleApp); strings.Contains(got, "secret") {
		t.Error(got)
	}
	got := w.get(api.GetStatus.Route, api.RoleRead)
	if !strings.Contains(got, `"text":"secret-2"`) || !strings.Contains(got, `"detail":"secret-4"`) {
		t.Error(got)
	}
}

func TestATroubleIsListedOnceAndTheWorstFirst(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{
		{Kind: toast, Name: "h", Level: api.Hint, Text: "a hint"},
		{Kind: toast, Name: "a", Text: "hidden"},
		{Kind: toast, Name: "b", Text: "the same"},
		{Kind: toast, Name: "c", Text: "the same"},
		{Kind: smoke, Name: "a", Level: api.Broken, Text: "smoke"},
		{Kind: toast, Name: "d", Stage: subjects.Fading, Text: "fades"},
		{Kind: toast, Name: "e", Stage: subjects.Fading},
	}
	w.lists("smoke", "the same", "a hint")
	w.isOpen = true
	w.lists("smoke", "the same", "fades", "a hint")

	if got := w.get(api.GetStatus.Route, api.RoleRead); strings.Contains(got, "a hint") {
		t.Error(got)
	}
}

func TestWhatPassesByItselfIsNotLogged(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.notReady = errors.New("an election is running")
	w.watch.Check(t.Context())
	w.lists("this node is not ready")
	w.notReady = nil
	w.logs()

	w.notReady = errors.New("PHP starts")
	w.logs("PHP starts")
	w.notReady = errors.New("no leader is known")
	w.logs(`ERROR msg="this node is not ready: no leader is known`)
	w.notReady = nil
	w.logs("the node is ready again")
}

func TestAHiddenProblemHasNotEnded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{{Kind: toast, Name: "a", Text: "it is hot"}}
	w.logs("it is hot")
	w.found = append(w.found, subjects.Problem{Kind: smoke, Name: "a", Text: "it smokes"})
	w.logs("it smokes")
	w.found = w.found[:1]
	w.logs(`msg="a problem is over" problem="smoke a"`)
}

func TestManyProblemsAreAFewLines(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i := range 2000 {
		w.found = append(w.found, subjects.Problem{Kind: toast, Name: fmt.Sprint(i), Text: fmt.Sprint("slice ", i)})
	}

	w.logs(append(slices.Repeat([]string{"slice"}, api.MostNamed), "and 1990 more of the kind toast")...)
	w.found = subjects.Abridge(w.found[1:]) // as a subject may do, so the first may only be among the rest
	w.logs("slice 10")
}

func TestAConsistentStatusNeedsALeader(t *testing.T) {
	t.Parallel()
	d := &Document{CatchUp: func(context.Context) error { return context.DeadlineExceeded }}
	if _, err := d.Status(t.Context(), api.StatusOptions{Consistent: true}); !errors.Is(err, context.DeadlineExceeded) {
		t.Error(err)
	}
}

func TestTheProblemsOfOtherMembersAreListedOnce(t *testing.T) {
	t.Parallel()
	other := newWorld(t)
	other.found = []subjects.Problem{
		{Kind: toast, Name: "a", Level: api.Broken, Text: "a burns"},
		{Kind: toast, Name: "b", Text: "b burns"},
		{Kind: toast, Name: "c", Level: api.Hint, Text: "a hint"},
		{Kind: smoke, Name: "d", Text: "it may pass"},
		{Kind: &subjects.Kind{Name: "rain", IsShared: true}, Text: "all know it"},
	}
	own := other.watch.Problems.Own()

	w := newWorld(t)
	w.found = []subjects.Problem{{Kind: toast, Name: "b", Text: "b burns here too"}}
	w.others = map[string][]api.HealthProblem{"bee": own, "cat": own}
	if got := w.get(api.GetOverview.Route, api.RoleRead); !strings.Contains(got, `"name":"toast a"`) {
		t.Error(got)
	}
	w.lists("member “bee” says: a burns (also reported by “cat”)", "b burns here too (also reported by “bee”, “cat”)")
	if got := w.get(api.GetStatus.Route, 0); strings.Contains(got, "a burns") || !strings.Contains(got, "another") {
		t.Error(got)
	}
	if told := w.watch.Problems.Own(); len(told) != 1 {
		t.Errorf("it passes on %+v", told)
	}

	w.logs("b burns here too") // meanwhile nobody has asked again
	w.lists("b burns here too")
}

func TestTheWorstOfTheMembersCounts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{{Kind: toast, Text: "it is warm here"}}
	ask := func(answers map[string][]api.HealthProblem, want ...string) {
		t.Helper()
		w.others, w.now = answers, w.now.Add(toldFor*2/3)
		w.watch.Problems.AskOthers(t.Context())
		w.lists(want...)
	}
	warm := []api.HealthProblem{{Kind: toast.Name, Level: api.Warning, Text: "it is warm"}}
	burns := []api.HealthProblem{{Kind: toast.Name, Level: api.Broken, Text: "it burns"}}

	both := []string{"member “bee” says: it burns", "it is warm here (also reported by “ant”)"}
	ask(map[string][]api.HealthProblem{"ant": warm, "bee": burns}, both...)
	ask(map[string][]api.HealthProblem{"ant": warm}, both...) // one answer is lost
	ask(map[string][]api.HealthProblem{"ant": warm}, both[1])

	w.found = nil // it ends on all nodes, and the next answer is lost
	ask(nil)

	ask(map[string][]api.HealthProblem{"ant": append(warm, warm...), "bee": burns},
		"member “bee” says: it burns (also reported by “ant”)")
}

func TestAMembersOwnProblemIsPostedOnceUnderItsKind(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.found = []subjects.Problem{
		{Kind: toast, Name: "a", Level: api.Broken, Text: "a burns"}, {Kind: toast, Name: "b", Text: "b is warm"},
	}
	earlier := w.now.Add(-time.Hour)
	w.others = map[string][]api.HealthProblem{
		"bee": {{Kind: toast.Name, Name: "a", Level: api.Broken, Since: earlier, Text: "a is ash"}},
	}

	found, err := w.watch.Problems.Survey(t.Context(), subjects.Round{Now: w.now})
	if err != nil || len(found) != 1 {
		t.Fatal(found, err)
	}
	const want = "member “bee” says: a is ash (also reported by “ant”)"
	if p := found[0]; p.Kind != toast || p.Name != "a" || p.Stage != subjects.Present || p.Text != want ||
		!p.Since.Equal(earlier) {
		t.Errorf("%+v", p)
	}
}

func TestAnAnswerEndsByItsOwnAge(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.others = map[string][]api.HealthProblem{"bee": {{Kind: toast.Name, Text: "it burns"}}}
	w.watch.Problems.AskOthers(t.Context())

	w.others, w.now = nil, w.now.Add(toldFor-time.Second)
	w.watch.Problems.AskOthers(t.Context()) // the last question before the node loses touch
	w.lists("member “bee” says: it burns")
	w.now = w.now.Add(time.Second)
	w.lists()
}

func TestWhatHasNotPassedIsToldToTheMembers(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.notReady = errors.New("it catches up")
	w.found = []subjects.Problem{{Kind: toast, Stage: subjects.Early, Text: "it may pass"}}
	for _, want := range []int{0, 0, 2} {
		if told := w.watch.Problems.Own(); len(told) != want {
			t.Errorf("%+v, want %d", told, want)
		}
		w.now = w.now.Add(passesWithin / 2)
	}
}
