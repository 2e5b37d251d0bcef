//go:build php

package node_test

import (
	"bufio"
	"bytes"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

var crasher struct {
	once sync.Once
	path string
	err  error
}

// crasherExtension compiles an extension that can dereference null and abort, for the PHP
// that the node has, and returns its path.
func crasherExtension(t *testing.T) string {
	t.Helper()
	crasher.once.Do(func() { crasher.path, crasher.err = buildCrasher() })
	if crasher.err != nil {
		t.Fatal(crasher.err)
	}
	return crasher.path
}

func buildCrasher() (string, error) {
	config := os.Getenv("POGOD_PHP_CONFIG")
	if config == "" {
		return "", fmt.Errorf("POGOD_PHP_CONFIG is not set: run the tests by scripts/env.sh --php")
	}
	dir, err := harness.BuildDir("crasher")
	if err != nil {
		return "", err
	}
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("..", "testdata", "crasher"))); err != nil {
		return "", err
	}
	prefix, err := exec.Command(config, "--prefix").Output()
	if err != nil {
		return "", err
	}
	phpize := filepath.Join(strings.TrimSpace(string(prefix)), "bin", "phpize")
	for _, args := range [][]string{{phpize}, {"./configure", "--quiet", "--with-php-config=" + config}, {"make"}} {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			return "", fmt.Errorf("%s: %w\n%s", args[0], err, out)
		}
	}
	return filepath.Join(dir, "modules", "crasher.so"), nil
}

// poison are jobs that end their PHP process, and how it then ends.
var poison = []struct {
	name   string
	step   step
	signal string
}{
	{"null", step{"call", "crash_null"}, "SIGSEGV"},
	{"abort", step{"call", "crash_abort"}, "SIGABRT"},
	{"kill", step{"killself"}, "SIGKILL"},
}

func crashSite(t *testing.T, settings string) *site {
	t.Helper()
	return startSite(t, fmt.Sprintf("[php.ini]\nextension = %q\n[queue]\n%s\n[queue.side]\n",
		crasherExtension(t), settings)+worker(t, "crash", "plan.php", 1))
}

// idler is an idle connection to the admin endpoint.
type idler struct {
	nc net.Conn
	in *bufio.Reader
}

func (s *site) idle(t *testing.T, n int) (all []*idler) {
	t.Helper()
	for range n {
		nc, err := net.Dial("tcp", s.Admin)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = nc.Close() })
		i := &idler{nc, bufio.NewReader(nc)}
		if err := i.ask(); err != nil {
			t.Fatal(err)
		}
		all = append(all, i)
	}
	return all
}

// ask makes a request on the connection, which stays open.
func (i *idler) ask() error {
	_ = i.nc.SetDeadline(time.Now().Add(harness.ReadyWithin))
	if _, err := fmt.Fprintf(i.nc, "GET /healthz HTTP/1.1\r\nHost: %s\r\n\r\n", i.nc.RemoteAddr()); err != nil {
		return err
	}
	res, err := http.ReadResponse(i.in, nil)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if _, err := bytes.NewBuffer(nil).ReadFrom(res.Body); err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK || res.Close {
		return fmt.Errorf("%s, close %v", res.Status, res.Close)
	}
	return nil
}

// TestE2EPoisonJob has a job end its PHP process each time that it runs: a null pointer and
// an abort in an extension, and a kill of its own process. It fails after max_crashes
// crashes, and nothing else does: not the jobs around it, which may spend one attempt only,
// nor a page, a connection, the term.
func TestE2EPoisonJob(t *testing.T) {
	t.Parallel()
	s := crashSite(t, "max_attempts = 1\nmax_crashes = 3\nbackoff = [\"100ms\"]")
	for i, p := range poison {
		t.Run(p.name, func(t *testing.T) { testPoison(t, s, i, p.step, p.signal) })
	}
}

func testPoison(t *testing.T, s *site, before int, crash step, signal string) {
	const good = 200
	start := s.document(t)
	idlers := s.idle(t, 50)
	pages := s.visit(t, "side")
	counted := s.queue(t, "crash")

	jobs := s.pushMany(t, "crash", good/2, func(int) string { return "good" })
	killer := s.push(t, "crash", always(crash))
	jobs = append(jobs, s.pushMany(t, "crash", good/2, func(int) string { return "good" })...)
	harness.Eventually(t, "the poison job is failed", func() bool { return s.queue(t, "crash").Failed == before+1 })
	harness.Eventually(t, "all others are acked", func() bool {
		q := s.queue(t, "crash")
		return q.Waiting() == 0 && q.Acked-counted.Acked == good
	})

	f := s.failedList(t, "crash")[0]
	if want := "PHP ended by " + signal; f.ID != killer || f.Reason != want || f.Attempts != 3 {
		t.Errorf("%+v, want job %s: %s", f, killer, want)
	}
	for _, job := range jobs {
		if n := s.notes(t, "crash", job, "start"); len(n) != 1 {
			t.Errorf("job %s was started %d times: %+v", job, len(n), n)
		}
	}
	requireUnmoved(t, s, start, idlers)
	if n := pages.end(t); n == 0 {
		t.Error("no page was asked for")
	} else {
		t.Logf("%d pages were answered meanwhile", n)
	}
	log := s.log(t)
	for crashes := 1; crashes <= 3; crashes++ {
		if !regexp.MustCompile(`msg="a job crashed PHP and .*queue=crash job=` +
			killer + ` .*crashes=` + strconv.Itoa(crashes) + ` max_crashes=3 `).MatchString(log) {
			t.Errorf("the log does not tell of crash %d", crashes)
		}
	}
}

// requireUnmoved wants all that runs no job as it was.
func requireUnmoved(t *testing.T, s *site, before *document, idlers []*idler) {
	t.Helper()
	now := s.document(t)
	if now.Raft.Term != before.Raft.Term || now.Raft.Leader != before.Raft.Leader || now.Raft.State != "Leader" {
		t.Errorf("raft was at %+v and is at %+v", before.Raft, now.Raft)
	}
	if !slices.Equal(now.host(t, "pages").pids(), before.host(t, "pages").pids()) || now.Node.PID != before.Node.PID {
		t.Errorf("the others did not live on: %+v, before %+v", now, before)
	}
	for n, i := range idlers {
		if err := i.ask(); err != nil {
			t.Errorf("idle connection %d: %v", n, err)
		}
	}
}

// usage is what /proc says of a process.
type usage struct{ rssKB, threads, descriptors int }

func usageOf(t *testing.T, pid int) (u usage) {
	t.Helper()
	b := harness.ReadFile(t, fmt.Sprintf("/proc/%d/status", pid))
	for line := range strings.Lines(string(b)) {
		if f := strings.Fields(line); len(f) > 1 {
			switch f[0] {
			case "VmRSS:":
				u.rssKB, _ = strconv.Atoi(f[1])
			case "Threads:":
				u.threads, _ = strconv.Atoi(f[1])
			}
		}
	}
	files, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
	if err != nil {
		t.Fatal(err)
	}
	u.descriptors = len(files)
	return u
}

// TestE2ECrashesAgainAndAgain has PHP hosts crash POGOD_CRASHES times in a row: the node
// does not grow.
func TestE2ECrashesAgainAndAgain(t *testing.T) {
	t.Parallel()
	rounds := 3
	if v := os.Getenv("POGOD_CRASHES"); v != "" {
		var err error
		if rounds, err = strconv.Atoi(v); err != nil || rounds < 1 {
			t.Fatalf("POGOD_CRASHES=%s", v)
		}
	}
	s := crashSite(t, "max_attempts = 1\nmax_crashes = 1")
	start := s.document(t)
	idlers := s.idle(t, 50)
	var before usage
	grown := max(1, rounds/10) // rounds in which it may grow to its size
	for i := range rounds {
		p := poison[i%len(poison)]
		killer := s.push(t, "crash", always(p.step))
		ctx := t.Context()
		for s.queue(t, "crash").Failed != i+1 {
			if !harness.Pause(ctx, harness.LookPause) {
				t.Fatal(ctx.Err())
			}
		}
		if f := s.failedList(t, "crash", 1)[0]; f.ID != killer ||
			f.Attempts != 1 || f.Reason != "PHP ended by "+p.signal {
			t.Fatalf("round %d: %+v", i, f)
		}
		if i+1 == grown {
			before = usageOf(t, s.Cmd.Process.Pid)
		}
		for _, c := range idlers { // or the endpoint would close them for their idleness
			if err := c.ask(); err != nil {
				t.Fatalf("round %d: an idle connection: %v", i, err)
			}
		}
	}
	after := usageOf(t, s.Cmd.Process.Pid)
	t.Logf("%d crashes: the node had %+v after %d, and has %+v", rounds, before, grown, after)
	if after.rssKB > before.rssKB+(48<<10) || after.threads > before.threads+8 ||
		after.descriptors > before.descriptors+16 {
		t.Error("the node has grown")
	}
	requireUnmoved(t, s, start, idlers)
	if q := s.queue(t, "crash"); q.Failed != rounds || q.Waiting() != 0 {
		t.Errorf("%+v", q)
	}
}
