//go:build php

package node_test

import (
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/kv"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

const hangingWorker = "[queue.hangs]\n[[worker]]\nname = 'hangs'\nqueues = ['hangs']\nscript = 'worker.php'\n" +
	"processes = 1\n"

func hangingApp(t *testing.T) string { return filepath.Join(inApp(t, ""), "../hangs") }

// hangingSite serves testdata/hangs.
func hangingSite(t *testing.T, phpKeys, webKeys, settings string) *site {
	t.Helper()
	s := newSite(t, hangingApp(t), hangingWorker+settings)
	s.rewrite(t, "[web]\n", phpKeys+"[web]\nprocesses = 1\n"+webKeys)
	s.serve(t)
	return s
}

// placeOf returns the file and the line of Hang.php that end with a comment.
func placeOf(t *testing.T, comment string) string {
	t.Helper()
	path := filepath.Join(hangingApp(t), "Hang.php")
	lines := strings.Split(string(harness.ReadFile(t, path)), "\n")
	at := slices.IndexFunc(lines, func(line string) bool { return strings.HasSuffix(line, "// "+comment) })
	return fmt.Sprintf("%s:%d", path, at+1)
}

func stackOf(n *harness.Node, queue, id string) api.JobStack {
	return documentAt[api.JobStack](n, admintest.QueuePath(queue, "jobs", id, "stack"))
}

// hangsIn waits until a job is in a function, at the line that has its name as a comment.
func hangsIn(t *testing.T, n *harness.Node, queue, id, function string) (doc api.JobStack) {
	t.Helper()
	place := placeOf(t, function)
	harness.Until(t, func() bool {
		doc = stackOf(n, queue, id)
		inPHP := slices.IndexFunc(doc.Frames, func(f link.StackFrame) bool { return f.File != "" })
		return inPHP >= 0 && doc.Frames[0].Function == function && doc.Frames[inPHP].Place() == place
	}, func() string { return fmt.Sprintf("it is not in %s at %s: %+v", function, place, doc) })
	return doc
}

// silentServer accepts no connection, until it is closed.
func silentServer(t *testing.T) (string, io.Closer) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return ln.Addr().String(), ln
}

func lockedFile(t *testing.T) (string, io.Closer) {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "locked"))
	if err == nil {
		err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX)
	}
	if err != nil {
		t.Fatal(err)
	}
	return f.Name(), f
}

func TestE2EStacks(t *testing.T) {
	t.Parallel()
	s := hangingSite(t, "", "", "[queue.own]\n[[worker]]\nname = 'own'\nqueues = ['own']\nscript = 'reserver.php'\n"+
		"processes = 1\nenv = { QUEUE = 'own' }\n")

	for _, c := range []struct {
		way, function string
		obstacle      func(*testing.T) (string, io.Closer)
	}{
		{"socket", "fread", silentServer},
		{"curl", "curl_exec", silentServer},
		{"pdo", "PDO->__construct", silentServer},
		{"flock", "flock", lockedFile},
	} {
		argument, obstacle := c.obstacle(t)
		id := s.Done("push", "hangs", c.way+" "+argument)
		doc := hangsIn(t, s.Node, "hangs", id, c.function)
		if shown := fmt.Sprint(doc.Frames); strings.Contains(shown, argument) || strings.Contains(shown, "secret") {
			t.Errorf("an argument is shown: %s", shown)
		}
		s.Done("delete", "hangs", id)
		obstacle.Close()
	}
	for way, function := range map[string]string{"lock": "pogo_lock_acquire", "loop": "Hang->loop", "fiber": "usleep"} {
		id := s.Done("push", "hangs", way)
		if doc := hangsIn(t, s.Node, "hangs", id, function); doc.Frames[len(doc.Frames)-1].Function != "{main}" {
			t.Errorf("%s: the stack is not whole: %+v", way, doc)
		}
		s.Done("delete", "hangs", id)
	}

	id := s.Done("push", "hangs", "deep 500")
	if doc := hangsIn(t, s.Node, "hangs", id, "sleep"); len(doc.Frames) != 64 || !doc.Cut {
		t.Errorf("a deep stack has %d frames, cut: %t", len(doc.Frames), doc.Cut)
	}
	want := "#1  Hang->sleep  " + placeOf(t, "sleep")
	if out := s.Done("stack", "hangs", id); !strings.Contains(out, want) {
		t.Errorf("%s\nlacks %s", out, want)
	}
	harness.Eventually(t, "its output", func() bool {
		return s.Done("output", "hangs", id) == "before <b>the</b> sleep"
	})
	if out := s.Done("show", "hangs", id); !strings.Contains(out, "so far    before <b>the</b> sleep") {
		t.Error(out)
	}

	waits := s.Done("push", "hangs", "sleep", "--delay", "1h")
	code, _, errs := s.QueueCommand("", "stack", "hangs", waits)
	if code != 1 || !strings.Contains(errs, "it is delayed") {
		t.Error(code, errs)
	}

	hangsIn(t, s.Node, "own", s.Done("push", "own", "sleep"), "sleep")
	s.Kill() // its jobs would hold up the shutdown
}

func TestE2EStackDisturbsNothing(t *testing.T) {
	t.Parallel()
	for _, jit := range []string{"tracing", "function"} {
		s := hangingSite(t, fmt.Sprintf("ini = { 'opcache.jit' = %q, 'opcache.jit_buffer_size' = '8M', "+
			"'opcache.file_update_protection' = 0 }\n", jit), "", "")

		gate := filepath.Join(t.TempDir(), "gate")
		id := s.Done("push", "hangs", "steady "+gate)
		seen := map[string]int{}
		harness.Until(t, func() bool {
			if doc := stackOf(s.Node, "hangs", id); len(doc.Frames) > 0 {
				seen[doc.Frames[0].Function]++
			}
			return seen["Hang->sum"] >= 5 && seen["time_nanosleep"] >= 5
		}, func() string { return fmt.Sprint(jit, seen) })

		harness.WriteFile(t, gate, nil)
		harness.Eventually(t, "the job is acked", func() bool { return s.Figures("hangs").Acked == 1 })
		if strings.Contains(s.log(t), "it was disturbed") {
			t.Errorf("%s: the job went wrong: %s", jit, s.log(t))
		}

		doc := hangsIn(t, s.Node, "hangs", s.Done("push", "hangs", "loop"), "Hang->loop")
		if doc.Approximate {
			t.Errorf("%s: the line is not exact: %+v", jit, doc)
		}
		s.Kill()
	}
}

// holderIs waits until a lock's holder has a state. It must never seem to have ended before that.
func holderIs(t *testing.T, n *harness.Node, name string, want kv.HolderState) {
	t.Helper()
	var page api.LockPage
	harness.Until(t, func() bool {
		page = documentAt[api.LockPage](n, api.ListLocks.Path+"?prefix="+name)
		if len(page.Locks) == 1 && page.Locks[0].Holder == kv.HolderEnded && want != kv.HolderEnded {
			t.Fatalf("the holder of %s has not ended", name)
		}
		return len(page.Locks) == 1 && page.Locks[0].Holder == want
	}, func() string { return fmt.Sprintf("the holder of %s is not %s: %+v", name, want, page) })
}

// testHolders lets one process take two locks, in two pages, jobs or tasks that begin starts.
func testHolders(t *testing.T, n *harness.Node, name string, begin func(what string)) {
	t.Helper()
	first, second := filepath.Join(t.TempDir(), name+"1"), filepath.Join(t.TempDir(), name+"2")

	begin("hold " + first)
	holderIs(t, n, name+"1", kv.HolderRunning)
	harness.WriteFile(t, first, nil)
	holderIs(t, n, name+"1", kv.HolderEnded)

	begin("hold " + second)
	holderIs(t, n, name+"2", kv.HolderRunning)
	holderIs(t, n, name+"1", kv.HolderEnded)
	harness.WriteFile(t, second, nil)
}

// beginPage asks for a page, and does not wait for it.
func (s *site) beginPage(path, parameter, value string) {
	go func() { // ended by the page, or with the node
		if res, err := s.client.Get(s.web + path + "?" + url.Values{parameter: {value}}.Encode()); err == nil {
			res.Body.Close()
		}
	}()
}

const hangingPool = "[[pool]]\nscript = 'pool.php'\nprocesses = 1\n"

func TestE2EHolders(t *testing.T) {
	t.Parallel()
	s := hangingSite(t, "", "", hangingPool+"[queue.own]\n")
	testHolders(t, s.Node, "page", func(what string) { s.beginPage("/", "in", what) })
	testHolders(t, s.Node, "task", func(what string) { s.beginPage("/", "task", what) })
	testHolders(t, s.Node, "job", func(what string) { s.Done("push", "hangs", what) })

	outside := s.php(t, s.Socket(), filepath.Join(hangingApp(t), "reserver.php"))
	outside.Env = append(outside.Env, "QUEUE=own")
	if err := outside.Start(); err != nil {
		t.Fatal(err)
	}
	testHolders(t, s.Node, "own", func(what string) { s.Done("push", "own", what) })

	// A worker from outside goes on with its job when its node dies, and a host does not.
	id := s.Done("push", "own", "hold /nonexistent/outside")
	s.Done("push", "hangs", "hold /nonexistent/inside")
	holderIs(t, s.Node, "outside", kv.HolderRunning)
	holderIs(t, s.Node, "inside", kv.HolderRunning)
	if why := stackOf(s.Node, "own", id).Unavailable; !strings.Contains(why, "that pogod has not started") {
		t.Errorf("it has no stack because %q", why)
	}
	s.Kill()
	s.rewrite(t, "queues = ['hangs']", "queues = ['default']")
	s.serve(t)
	holderIs(t, s.Node, "inside", kv.HolderEnded)
	holderIs(t, s.Node, "outside", kv.HolderUnknown)

	_ = outside.Process.Kill() // it is not waited for yet, so it stays in the process table
	holderIs(t, s.Node, "outside", kv.HolderEnded)
	_ = outside.Wait()
	holderIs(t, s.Node, "outside", kv.HolderEnded)

	answers(s.Node, "POST locks/acquire", `{"name":"http","owner":"o"}`, 200, `"ok":true`)
	holderIs(t, s.Node, "http", kv.HolderUnknown)
	if out := s.Run("lock", "release", "inside"); !strings.Contains(out, "which has ended") {
		t.Error(out)
	}
}

func TestE2ESlowLog(t *testing.T) {
	t.Parallel()
	s := hangingSite(t, "", "", hangingPool)
	s.rewrite(t, "[web]\n", "slow_page = '100ms'\nslow_job = '100ms'\n[web]\n")
	s.Run("config", "reload")

	// A stalled script may be anywhere after 100 ms, so each is tried until it is seen in its wait.
	slow := func(begin func(what string), parts ...string) {
		t.Helper()
		for try := range 20 {
			gate := filepath.Join(t.TempDir(), "secret")
			begin("hold " + gate)
			lines := func() (found []string) {
				for line := range strings.Lines(s.log(t)) {
					if !slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(line, p) }) {
						found = append(found, line)
					}
				}
				return found
			}
			harness.Until(t, func() bool { return len(lines()) > try }, func() string { return s.log(t) })
			harness.WriteFile(t, gate, nil)

			if line := lines()[try]; strings.Contains(line, "secret") {
				t.Fatal(line)
			} else if strings.Contains(line, "Hang->hold "+hangingApp(t)+"/Hang.php:") {
				return
			}
		}
		t.Fatalf("no line with %q has the stack: %s", parts, s.log(t))
	}

	slow(func(what string) { s.Done("push", "hangs", what, "--name", "Report") }, "a job is slow", "name=Report")
	slow(func(what string) { s.beginPage("/classic", "in", what) }, "a page is slow", "method=GET", "path=/classic ")
	slow(func(what string) { s.beginPage("/", "task", what) }, "a task is slow", "pool=default")

	s.rewrite(t, "[web]\n", "[web]\nworker = 'pages.php'\n")
	s.Run("config", "reload")
	slow(func(what string) { s.beginPage("/worker", "in", what) }, "a page is slow", "path=/worker ")
	testHolders(t, s.Node, "page", func(what string) { s.beginPage("/", "in", what) })

	// A page of a worker lasts until its script asks for the next. Symfony ends its kernel in that time.
	during, afterwards := filepath.Join(t.TempDir(), "during"), filepath.Join(t.TempDir(), "afterwards")
	harness.WriteFile(t, during, nil)
	s.page(t, "/?"+url.Values{"in": {"hold " + during}, "afterwards": {"hold " + afterwards}}.Encode())
	holderIs(t, s.Node, "afterwards", kv.HolderRunning)
	holderIs(t, s.Node, "during", kv.HolderRunning)
	harness.WriteFile(t, afterwards, nil)
	holderIs(t, s.Node, "during", kv.HolderEnded)
}

func TestE2EStackOnAnotherNode(t *testing.T) {
	t.Parallel()
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, 2), Workers: 1}
	voter := c.Add(harness.Build(t, ""), 0, func(n *harness.Node) { n.PHP = "[queue.hangs]\n" })
	runs := c.Add(pogod(t), 1, func(n *harness.Node) {
		n.PHP = fmt.Sprintf("[php]\napp = %q\n[web]\nprocesses = 1\n%s", hangingApp(t), hangingWorker)
		n.NoScripts = true
	}, "--worker")
	c.Whole()

	testHolders(t, voter, "job", func(what string) { voter.Done("push", "hangs", what) })
	id := voter.Done("push", "hangs", "sleep")
	if doc := hangsIn(t, voter, "hangs", id, "sleep"); doc.Node != runs.ID() {
		t.Errorf("it runs on %s", doc.Node)
	}
	harness.Eventually(t, "its output", func() bool {
		return documentAt[api.JobOutput](voter, admintest.QueuePath("hangs", "jobs", id, "output")).Output != ""
	})

	runs.Kill()
	if page := documentAt[api.LockPage](voter, api.ListLocks.Path); page.Locks[0].Holder != kv.HolderUnknown {
		t.Errorf("without its node: %+v", page)
	}
}
