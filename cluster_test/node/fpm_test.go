//go:build php && pages

package node_test

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

var fpmRoot = flag.String("fpm", "", "compare pages with the nginx and php-fpm in this `directory` (scripts/fpm.sh)")

const (
	classicMode = "classic"
	workerMode  = "worker"
)

// pageCase is a request, the code that answers it, and what must come of it.
type pageCase struct {
	name    string
	request string // as it is sent; "": GET /
	php     string // what every script runs
	before  string // the code of an earlier request to the same process

	// want is a part of nginx's answer, as pageAnswer.String writes it. It shows that the case reaches
	// what it is about. Unless the case differs, the whole of pogod's answer must equal nginx's.
	want string

	// old is that part with nginx before 1.23, which passes on only one of repeated headers. With such
	// an nginx, pogod's answer must have want.
	old string

	errorPage bool // the server answers with an error of its own, although a script ran

	differs *difference
	ours    string // if it differs: the part that pogod's answer has in place of want
}

// TestFPMSameAnswers sends each case to nginx with php-fpm, and to a node in either mode. The
// cases run one after the other, because all servers take their code from one file. Status, headers and body must be
// equal, apart from Date, the framing, Vary on an answer that is not compressed, and pageDifferences.
func TestFPMSameAnswers(t *testing.T) {
	needFPM(t)
	comparePages(t, newPageApp(t), "nginx.conf", "", pageCases())
}

func needFPM(t *testing.T) {
	t.Helper()
	if *fpmRoot == "" {
		t.Fatal("needs -fpm, which make test-pages gives")
	}
	if _, err := os.Stat(os.Getenv("POGOD_BIN")); err != nil {
		t.Fatalf("POGOD_BIN: %v", err)
	}
}

// comparePages runs cases with a file for nginx, and with further keys of [web].
func comparePages(t *testing.T, app, nginxFile, keys string, cases []pageCase) {
	nginx := startNginx(t, *fpmRoot, app, nginxFile)
	nodes := []pageServer{startPogodPages(t, app, classicMode, keys), startPogodPages(t, app, workerMode, keys)}
	oldNginx := nginx.answer(t, app, ask("GET /file.txt", ""), "").header.Get("Server") < "nginx/1.23"

	t.Logf("%d cases", len(cases))
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			want := c.want
			if oldNginx {
				want = cmp.Or(c.old, want)
			}
			theirs := nginx.try(t, app, c)
			if want == "" || !strings.Contains(theirs, want) {
				t.Fatalf("no %q in nginx's answer:\n%.1500s", want, theirs)
			}

			for _, node := range nodes {
				t.Run(node.name, func(t *testing.T) {
					ours := node.try(t, app, c)
					switch {
					case c.differs.in(node.name):
						if ours == theirs || strings.Contains(ours, want) {
							t.Errorf("%q is listed, but no longer differs:\n%.1500s", c.differs.what, ours)
						} else if c.ours == "" || !strings.Contains(ours, c.ours) {
							t.Errorf("no %q in pogod's answer:\n%.1500s", c.ours, ours)
						}
					case ours != strings.Replace(theirs, want, c.want, 1):
						t.Errorf("%.200q\n%s\n-- nginx:\n%.1500s\n-- pogod:\n%.1500s", c.request, c.php, theirs, ours)
					}
				})
			}
		})
	}
}

// try runs a case, and returns the answer in the form that is compared.
func (s pageServer) try(t *testing.T, app string, c pageCase) string {
	t.Helper()
	if c.before != "" {
		if a := s.answer(t, app, ask("GET /", ""), c.before); !a.ran {
			t.Fatalf("%s did not run the earlier request:\n%s", s.name, a)
		}
	}

	a := s.answer(t, app, cmp.Or(c.request, ask("GET /", "")), c.php)
	if c.differs != ownWords {
		a.dropOwnWords(c.errorPage)
	}
	_, port, _ := net.SplitHostPort(s.address)
	return strings.NewReplacer(app, "APP", `"`+port+`"`, `"PORT"`).Replace(a.String())
}

// pageAnswer is a server's final answer, without its framing and compression.
type pageAnswer struct {
	status string // code and reason
	code   int
	header http.Header
	body   []byte
	ran    bool // the request reached a script
}

// answer sends a request over a connection of its own, and has scripts run the code php.
func (s pageServer) answer(t *testing.T, app, request, php string) *pageAnswer {
	t.Helper()
	harness.WriteFile(t, filepath.Join(app, "case"), []byte(php))
	harness.WriteFile(t, filepath.Join(app, "ran"), nil)

	c, err := net.Dial("tcp", s.address)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := c.SetDeadline(time.Now().Add(harness.ReadyWithin)); err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(c, request); err != nil {
		t.Fatalf("%s: %v", s.name, err)
	}

	method, _, _ := strings.Cut(request, " ")
	a, err := readPageAnswer(bufio.NewReader(c), method)
	if err != nil {
		t.Fatalf("%s: %v", s.name, err)
	}
	a.ran = len(harness.ReadFile(t, filepath.Join(app, "ran"))) > 0
	return a
}

func readPageAnswer(in *bufio.Reader, method string) (*pageAnswer, error) {
	res, err := http.ReadResponse(in, &http.Request{Method: method})
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if res.StatusCode == http.StatusContinue {
		return readPageAnswer(in, method)
	}

	a := &pageAnswer{status: res.Status, code: res.StatusCode, header: res.Header}
	if a.body, err = io.ReadAll(res.Body); err != nil {
		return nil, err
	}
	if rest, _ := io.ReadAll(in); len(rest) > 0 { // a refusal may end with a reset
		return nil, fmt.Errorf("%.100q follows the answer", rest)
	}

	if a.header.Get("Content-Encoding") == "gzip" && len(a.body) > 0 {
		plain, err := gzip.NewReader(bytes.NewReader(a.body))
		if err != nil {
			return nil, err
		}
		if a.body, err = io.ReadAll(plain); err != nil {
			return nil, err
		}
	}
	for _, name := range []string{"Date", "Connection", "Content-Length"} {
		a.header.Del(name)
	}
	return a, nil
}

// dropOwnWords removes what the difference ownWords covers.
func (a *pageAnswer) dropOwnWords(errorPage bool) {
	a.status = fmt.Sprint(a.code)
	if strings.HasPrefix(a.header.Get("Server"), "nginx/") {
		a.header.Del("Server")
	}
	if (!a.ran || a.header.Get("Last-Modified") != "") && a.header.Get("Etag") != "" {
		a.header.Set("Etag", "(of the file)")
	}
	switch a.code { // RFC 9110 leaves these to the server
	case http.StatusNotModified:
		a.header.Del("Last-Modified")
	case http.StatusPartialContent:
		a.header.Del("Accept-Ranges")
	}
	if errorPage || !a.ran && a.code >= http.StatusMultipleChoices && a.code != http.StatusNotModified {
		a.header = http.Header{"Location": a.header["Location"], "Www-Authenticate": a.header["Www-Authenticate"]}
		a.body = nil
	}

	// Without a choice of encodings, it matters to no cache whether a server names the header.
	if a.header.Get("Content-Encoding") == "" {
		a.header["Vary"] = slices.DeleteFunc(a.header["Vary"], func(v string) bool { return v == "Accept-Encoding" })
	}
}

// String has the status and who answered, the headers by name, an empty line and the body.
func (a *pageAnswer) String() string {
	var b strings.Builder
	by := "server"
	if a.ran {
		by = "PHP"
	}
	fmt.Fprintf(&b, "%s by %s\n", a.status, by)
	for _, name := range slices.Sorted(maps.Keys(a.header)) {
		for _, value := range a.header[name] {
			fmt.Fprintf(&b, "%s: %s\n", name, value)
		}
	}
	fmt.Fprintf(&b, "\n%s", a.body)
	return b.String()
}
