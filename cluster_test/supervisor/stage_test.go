package supervisor_test

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/lists"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

const (
	queue = "supervised"
	token = "of-the-application"
)

func declare(n *harness.Node) {
	n.PHP += fmt.Sprintf("\n[queue.%s]\nvisibility_timeout = '1h'\n"+
		"\n[[admin.tokens]]\nname = 'app'\nrole = 'app'\nhash = 'sha256:%x'\n", queue, sha256.Sum256([]byte(token)))
}

func oneNode(t *testing.T, bin string) *harness.Node {
	n := harness.NewNode(t, bin, "")
	declare(n)
	n.Up()
	return n
}

func threeNodes(t *testing.T) *harness.Cluster {
	c := harness.NewLoopbackCluster(t, harness.Build(t, ""), declare)
	for _, n := range c.Nodes {
		harness.Eventually(t, "the node has feature level 7", func() bool {
			return must(n.Document(t.Context(), "")).Raft.Level >= 7
		})
	}
	return c
}

func urlsOf(nodes ...*harness.Node) string {
	return strings.Join(lists.Map(nodes, func(n *harness.Node) string { return "http://" + n.Admin }), ",")
}

func get[Document any](n *harness.Node, path string) (doc Document) {
	n.T.Helper()
	text, err := n.Get(n.T.Context(), path)
	if err != nil || json.Unmarshal(text, &doc) != nil {
		n.T.Fatal(path, err, string(text))
	}
	return doc
}

func push(n *harness.Node, payload string, options ...string) (id string) {
	n.T.Helper()
	return strings.TrimSpace(n.Run(append([]string{"queue", "push", queue, payload}, options...)...))
}

func jobOf(n *harness.Node, id string) queuejson.JobStatus {
	n.T.Helper()
	return get[queuejson.JobStatus](n, "/api/v1/queues/"+queue+"/jobs/"+id)
}

// firstAttempt waits until that has ended.
func firstAttempt(n *harness.Node, id string) queuejson.AttemptStatus {
	n.T.Helper()
	harness.Eventually(n.T, "the first attempt has ended", func() bool { return len(jobOf(n, id).History) > 0 })
	return jobOf(n, id).History[0]
}

// listed returns the processes that a node knows.
func listed(n *harness.Node) (all []api.SupervisedProcess) {
	n.T.Helper()
	for _, s := range get[api.SupervisorList](n, api.ListSupervisors.Path).Supervisors {
		for _, c := range s.Commands {
			all = append(all, c.Running...)
		}
	}
	return all
}

// supervisor is a "pogod work".
type supervisor struct {
	*exec.Cmd
	t      *testing.T
	files  string
	exited chan error
}

// newSupervisor is not started yet. Its arguments may end in "--", which stands for the worker.
func newSupervisor(t *testing.T, urls string, args ...string) *supervisor {
	if len(args) > 0 && args[len(args)-1] == "--" {
		args = append(args, must(os.Executable()), asWorker)
	}

	s := &supervisor{t: t, files: t.TempDir(), exited: make(chan error, 1)}
	s.Cmd = exec.Command(harness.Build(t, ""), append([]string{"work"}, args...)...)
	s.Dir = s.files
	s.Env = []string{"PATH=" + os.Getenv("PATH"), "POGOD_URL=" + urls, "POGOD_TOKEN=" + token}
	s.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return s
}

func (s *supervisor) start() *supervisor {
	s.t.Helper()
	out, log := must(os.Create(filepath.Join(s.files, "out"))), must(os.Create(filepath.Join(s.files, "log")))
	defer out.Close()
	defer log.Close()
	s.Stdout, s.Stderr = cmp.Or[io.Writer](s.Stdout, out), cmp.Or[io.Writer](s.Stderr, log)
	if err := s.Start(); err != nil {
		s.t.Fatal(err)
	}

	go func() { s.exited <- s.Wait() }() // ended with the process
	s.t.Cleanup(func() {
		_ = s.Process.Kill()
		if s.t.Failed() {
			s.t.Logf("the supervisor's log:\n%s", s.read("log"))
		}
	})
	return s
}

func (s *supervisor) read(file string) string {
	return string(must(os.ReadFile(filepath.Join(s.files, file))))
}

func (s *supervisor) awaitLog(text string) {
	s.t.Helper()
	harness.Eventually(s.t, "the supervisor logs "+text, func() bool { return strings.Contains(s.read("log"), text) })
}

// printed returns the rest of each line that begins with a word.
func (s *supervisor) printed(word string) (rests []string) {
	for line := range strings.Lines(s.read("out")) {
		if rest, ok := strings.CutPrefix(line, word+" "); ok {
			rests = append(rests, strings.TrimSpace(rest))
		}
	}
	return rests
}

// pidAfter waits for the nth line that begins with a word, from 1, and returns the process id behind it.
func (s *supervisor) pidAfter(word string, nth int) int {
	s.t.Helper()
	harness.Eventually(s.t, fmt.Sprint(word, " ", nth), func() bool { return len(s.printed(word)) >= nth })
	return must(strconv.Atoi(strings.Fields(s.printed(word)[nth-1])[0]))
}

func (s *supervisor) signal(signal os.Signal) {
	s.t.Helper()
	if err := s.Process.Signal(signal); err != nil {
		s.t.Fatal(err)
	}
}

func (s *supervisor) awaitExit() error {
	s.t.Helper()
	select {
	case err := <-s.exited:
		return err
	case <-time.After(harness.EndWithin):
		s.t.Fatal("the supervisor has not exited")
		return nil
	}
}

func (s *supervisor) stop(signal os.Signal) {
	s.t.Helper()
	s.signal(signal)
	if err := s.awaitExit(); err != nil {
		s.t.Error(err)
	}
}

func runs(pid int) bool {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return err == nil && !strings.Contains(string(stat), ") Z ")
}

func awaitGone(t *testing.T, pids ...int) {
	t.Helper()
	for _, pid := range pids {
		harness.Eventually(t, fmt.Sprint("process ", pid, " is gone"), func() bool { return !runs(pid) })
	}
}

// line leads to a node, unless it is cut. Unlike the node's port, it stays through a restart.
type line struct {
	url   string
	isCut atomic.Bool
}

func lineTo(n *harness.Node) *line {
	l := &line{}
	proxy := &httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(&url.URL{Scheme: "http", Host: "localhost"}) },
		Transport:    n.HTTP.Transport,
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.isCut.Load() {
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	n.T.Cleanup(server.Close)
	l.url = server.URL
	return l
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
