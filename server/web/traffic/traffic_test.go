package traffic

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

// taken returns the one tally of a counter.
func taken(t testing.TB, c *Counter) Tally {
	t.Helper()
	all := c.Take()
	if len(all) != 1 {
		t.Fatalf("%d tallies", len(all))
	}
	tally, err := DecodeTally(all[0])
	if err != nil {
		t.Fatal(err)
	}
	return tally
}

// replyOf sends a tally as a node would answer with it.
func replyOf(t testing.TB, node string, tally Tally) Reply {
	t.Helper()
	a, err := DecodeAnswer((&Answer{Table: tally.Table, Errors: tally.Errors}).Encode())
	if err != nil {
		t.Fatal(err)
	}
	return Reply{Node: node, Answer: a}
}

func TestRoutes(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{
		"":                                   "/",
		"/":                                  "/",
		"/cart/":                             "/cart",
		"/orders/1234/pay":                   "/orders/*",
		"/users/alice":                       "/users/*",
		"/reset-password/abcdef":             "/reset-password/*",
		"/9f86d081884c7d65":                  "/*",
		"/aZxQwErT":                          "/*",
		"/ann@example.com":                   "/*",
		"/2026/12/hello-world/":              "/*",
		"/ten-ways-to-cook-rice":             "/*",
		"/api/v2/orders/7":                   "/api/v2/orders/*",
		"/api/v1/api/v1/api":                 "/api/v1/api/*",
		"/wp-json/wp/v2/posts":               "/wp-json/wp/*",
		"//etc":                              "/*",
		"/<b>\xff":                           "/*",
		"/" + strings.Repeat("a", maxWord+1): "/*",
	} {
		if got := (&Page{Method: "GET", Path: path, Status: 200}).route(); got != (Route{"GET", want, true}) {
			t.Errorf("%q: %+v, want %q", path, got, want)
		}
	}

	long := strings.Repeat("é", MaxRoute)
	for page, want := range map[Page]Route{
		{Method: "POST", Named: "/a/{b?}", Script: "/x.php", Status: 404}: {"POST", "/a/{b?}", false},
		{Method: "GET", Named: "/a?token=1"}:                              {"GET", "/a", false},
		{Method: "GET", Named: "/a\n\x1b\xff"}:                            {"GET", "/a  \uFFFD", false},
		{Method: "GET", Named: long}:                                      {"GET", long[:MaxRoute], false},
		{Method: "PROPFIND", Script: "/dav.php", Path: "/dav.php/ann"}:    {"OTHER", "/dav.php", false},
		{Method: "GET", Path: "/backup", Status: 404}:                     {"GET", NotFound, false},
	} {
		if got := page.route(); got != want {
			t.Errorf("%+v: %+v", page, got)
		}
	}
}

// word is a different word for each number.
func word(n int) string {
	return strings.Map(func(r rune) rune { return r - '0' + 'a' }, fmt.Sprint(n))
}

func TestAScannerCostsANewRouteNoPages(t *testing.T) {
	t.Parallel()
	var c Counter
	for i := range 2 * MaxNamed {
		c.Count(&Page{Named: word(i / 2), Status: 200}, 1, 0)
	}
	for i := range 3 * 2 * maxGuessed {
		if i%(2*maxGuessed) == 0 {
			c.Count(&Page{Named: "/new", Status: 200}, 1, 0)
		}
		c.Count(&Page{Path: "/" + word(i), Status: 200}, 1, 0)
	}

	if first := (Survey{replyOf(t, "", taken(t, &c))}).List().Routes[0]; first.Pattern != "/new" {
		t.Errorf("the busiest route is %+v", first)
	}
}

func TestQuantilesOfSeveralNodes(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	var survey Survey
	var all []float64
	for node, median := range []float64{0.002, 0.3} {
		var c Counter
		for range 3000 - 2000*node {
			seconds := median * math.Exp(random.NormFloat64())
			c.Count(&Page{Status: 200}, 1, time.Duration(seconds*float64(time.Second)))
			all = append(all, seconds)
		}
		survey = append(survey, replyOf(t, "", taken(t, &c)))
	}

	slices.Sort(all)
	total := survey.List().Total
	for got, want := range map[float64]float64{*total.P50: all[len(all)/2], *total.P95: all[len(all)*95/100]} {
		if math.Abs(got/want-1) > 0.05 {
			t.Errorf("%v, want about %v", got, want)
		}
	}
}

func TestABucketIncludesItsEnd(t *testing.T) {
	t.Parallel()
	var f Figures
	f.add(25*time.Millisecond, false)
	f.add(25*time.Millisecond+time.Microsecond, false)
	f.add(24*time.Hour, false)
	if a, b := f.Within(25*time.Millisecond), f.Within(10*time.Second); a != 1 || b != 2 {
		t.Error(a, b)
	}
}

func TestTheErrorsOfABusyRouteHideNoOthers(t *testing.T) {
	t.Parallel()
	var c Counter
	c.Count(&Page{Method: "GET", Named: "/rare", Status: 200, Broken: true, Error: "cut\noff"}, 1, 0)
	c.Count(&Page{Method: "GET", Named: "/fine", Status: 404, Error: "no failure"}, 1, 0)
	for i := range 500 {
		c.Count(&Page{Method: "GET", Named: "/busy", Status: 503, Error: fmt.Sprint(i)}, 1, 0)
	}
	tally := taken(t, &c)
	for i := range tally.Errors {
		tally.Errors[i].At = time.Unix(int64(i), 0)
	}

	list := Survey{replyOf(t, "ant", tally), {Node: "bee", Why: "down"}}.List()
	var got []string
	for _, e := range list.Errors {
		got = append(got, e.Node+" "+e.Message)
	}
	if !slices.Equal(got, []string{"ant 499", "ant 498", "ant 497", "ant 496", "ant 495", "ant cut off"}) {
		t.Errorf("%q", got)
	}
	if c.Failed() != 501 || len(list.Nodes) != 1 || !slices.Equal(list.Missing, []MissingNode{{"bee", "down"}}) {
		t.Errorf("%d failed, %+v", c.Failed(), list)
	}
}

func TestAMessageHasNoTrace(t *testing.T) {
	t.Parallel()
	const trace = "#0 /app/db.php(8): connect('hunter2')\n#1 {main}"
	for text, want := range map[string]string{
		"Exception: no in /app/db.php:2\nStack trace:\n" + trace: "Exception: no in /app/db.php:2",
		"failed: " + trace: "failed:",
		trace:              "",
		"failed\n#0 [internal function]: connect('hunter2')": "failed",
		"Argument #0 is wrong\nin two lines":                 "Argument #0 is wrong in two lines",
	} {
		var c Counter
		c.Count(&Page{Status: 500, Error: text}, 1, 0)
		if got := taken(t, &c).Errors[0].Message; got != want {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestTheWorstRouteIsThatOfTheCluster(t *testing.T) {
	t.Parallel()
	var survey Survey
	for _, own := range []string{"/a", "/b"} {
		var table Table
		for _, pattern := range []string{own, own, own, "/shared", "/shared"} {
			table.of(Route{Method: "GET", Pattern: pattern}).add(0, true)
		}
		survey = append(survey, Reply{Answer: Brief(&table, &table)})
	}
	if recent := survey.Recent(1); recent.Failing != 10 || recent.Worst.Pattern != "/shared" {
		t.Errorf("%+v, %+v", recent, recent.Worst)
	}
}

func TestAPlotJoinsStepsByTheirTime(t *testing.T) {
	t.Parallel()
	var one Table
	one.other.add(time.Millisecond, true)
	page, none := one.Pack(), new(Table).Pack()

	plot := Survey{
		{Answer: &Answer{Since: 100_000, Step: 10, Steps: []Packed{"", none, page}}},
		{Answer: &Answer{Since: 110_000, Step: 10, Steps: []Packed{"", page, page}}},
	}.Plot()
	if plot.From != 100 || plot.Failed[0] != nil || *plot.Failed[1] != 0 || *plot.Failed[2] != 2 || plot.P50[1] != nil {
		t.Errorf("%+v", plot)
	}
}

func FuzzDecoders(f *testing.F) {
	var c Counter
	c.Count(&Page{Method: "GET", Named: "/a", Status: 500, Error: "b"}, 1, time.Second)
	encoded := c.Take()[0]
	for end := range encoded {
		f.Add(encoded[:end+1])
	}

	f.Fuzz(func(_ *testing.T, b []byte) {
		_, _ = DecodeTally(b)
		_, _ = DecodeQuestion(b)
		if a, err := DecodeAnswer(b); err == nil {
			survey := Survey{{Answer: a}}
			survey.List()
			survey.Plot()
			survey.Recent(1)
		}
	})
}

// BenchmarkCount is what the front spends on a page, with its share of a tally for each 20,000.
func BenchmarkCount(b *testing.B) {
	kinds := map[string]func(i int) Page{
		"named":   func(i int) Page { return Page{Method: "GET", Named: "/orders/{order}/" + word(i%50), Status: 200} },
		"guessed": func(i int) Page { return Page{Method: "GET", Path: fmt.Sprint("/orders/", i), Status: 200} },
		"scanned": func(i int) Page { return Page{Method: "GET", Path: "/" + word(i), Status: 200} },
		"failed":  func(int) Page { return Page{Method: "GET", Named: "/a", Status: 500, Error: "no database"} },
	}
	for _, kind := range []string{"named", "guessed", "scanned", "failed"} {
		pages := make([]Page, 20_000)
		for i := range pages {
			pages[i] = kinds[kind](i)
		}

		b.Run("pages="+kind, func(b *testing.B) {
			b.ReportAllocs()
			var c Counter
			for i := 0; b.Loop(); i++ {
				c.Count(&pages[i%len(pages)], 1, time.Duration(i%5000)*time.Microsecond)
				if i%len(pages) == 0 {
					c.Take()
				}
			}
		})
	}
}
