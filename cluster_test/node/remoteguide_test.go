package node_test

import (
	"context"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// The workers of docs/other-languages.md run as they are printed, against the node of "pogod init --remote".
func TestWorkersOfOtherLanguages(t *testing.T) {
	t.Parallel()
	dir := writeGuideFiles(t)
	if out, err := exec.Command("go", "build", "-C", dir, "worker.go").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	for language, worker := range map[string]string{
		"Python": "python3 worker.py", "JavaScript": "node worker.mjs", "Go": "./worker", "curl": "bash worker.sh",
	} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			checkGuideWorker(t, dir, worker)
		})
	}
}

// The guide's Python worker handles no signal and sets no alarm. So only the supervisor ends and frees its jobs.
func TestWorkerOfAnotherLanguageUnderASupervisor(t *testing.T) {
	t.Parallel()
	dir := writeGuideFiles(t)
	script := filepath.Join(dir, "worker.py")
	const handle = "def handle(payload):\n"
	harness.WriteFile(t, script, []byte(strings.Replace(string(harness.ReadFile(t, script)), handle, handle+
		"    if job['attempts'] == 1 and 'Killed' in payload: os.kill(os.getpid(), 9)\n"+
		"    if job['attempts'] == 1 and 'Hung' in payload: time.sleep(3600)\n", 1)))

	n, token := initRemoteNode(t)
	serveAsConfigured(n)
	stop := startRemoteWorker(t, boundedCommand(t, dir, n.Bin+" work -- python3 worker.py",
		"POGOD_URL=http://"+n.Admin, "POGOD_TOKEN="+token))

	acked := 0
	run := func(name string) time.Duration {
		n.Done("push", "default", `{"name": "`+name+`"}`, "--timeout", "15s", "--max-attempts", "2", "--backoff", "0s")
		pushedAt := time.Now()
		acked++
		harness.Eventually(t, name+" is greeted", func() bool { return n.Figures("default").Acked == acked })
		return time.Since(pushedAt)
	}

	run("Ada") // the worker has booted
	if took := run("Killed"); took > 3*time.Second {
		t.Errorf("the job of the killed process was done after %v", took)
	}
	// A node calls no job overdue in its first 25 seconds, so a shorter time-out would not end sooner.
	if took := run("Hung"); took < 15*time.Second || took > 35*time.Second {
		t.Errorf("the job that hung was done after %v", took)
	}

	if out := stop(); !strings.Contains(out, "Hello, Ada\nHello, Killed\n") {
		t.Errorf("the workers have printed: %s", out)
	}
}

// writeGuideFiles returns a directory with the named code blocks of docs/other-languages.md.
func writeGuideFiles(t *testing.T) string {
	dir := t.TempDir()
	page := harness.ReadFile(t, "../../docs/other-languages.md")
	for _, block := range regexp.MustCompile("(?ms)^```\\w+ (\\S+)\n(.*?)^```").FindAllSubmatch(page, -1) {
		harness.WriteFile(t, filepath.Join(dir, string(block[1])), block[2])
	}
	return dir
}

func checkGuideWorker(t *testing.T, dir, worker string) {
	n, token := initRemoteNode(t)
	serveAsConfigured(n)
	proxy := &lossyProxy{node: &url.URL{Scheme: "http", Host: n.Admin}}
	front := httptest.NewServer(proxy)
	t.Cleanup(front.Close)
	command := func(token, line string) *exec.Cmd {
		return boundedCommand(t, dir, line, "POGOD_URL="+front.URL, "POGOD_TOKEN="+token, "POGOD_WORKER_NAME=given")
	}

	refused := command("wrong", worker)
	if out, _ := refused.CombinedOutput(); refused.ProcessState.ExitCode() != 1 ||
		!strings.Contains(string(out), "this token is not known") {
		t.Fatalf("with a wrong token: %s: %s", refused.ProcessState, out)
	}

	if out, _ := command(token, "bash push.sh").CombinedOutput(); !strings.Contains(string(out), `"id":`) {
		t.Fatalf("the push: %s", out)
	}
	stop := startRemoteWorker(t, command(token, worker))

	harness.Eventually(t, "the worker tries to ack", proxy.refusedAck.Load)
	if workers := n.Done("workers"); !regexp.MustCompile(`\bgiven:\d+\b`).MatchString(workers) {
		t.Errorf("the worker has not taken its name: %s", workers)
	}
	if proxy.waitedTooLong.Load() {
		t.Error("the worker waits longer for an answer than a short lease lasts")
	}
	n.Kill()
	serveAsConfigured(n)
	proxy.passesAcks.Store(true)

	n.Done("push", "default", "no JSON", "--max-attempts", "2", "--backoff", "0s")
	harness.Eventually(t, "one job is done, and one has failed", func() bool {
		q := n.Figures("default")
		return q.Acked == 1 && q.Failed == 1
	})
	_, failed := n.Ask("GET", "/api/v1/queues/default/failed", "")
	reason := regexp.MustCompile(`JSONDecodeError|SyntaxError|invalid character|exit status [1-9]`)
	if !reason.MatchString(failed) || !strings.Contains(failed, `"attempts":2`) {
		t.Errorf("the failed job: %s", failed)
	}
	if out := stop(); strings.Count(out, "Hello, Ada\n") != 1 {
		t.Error("the good job did not run exactly once")
	}
}

// initRemoteNode returns a node whose configuration is that of "pogod init --remote", and the token for it.
func initRemoteNode(t *testing.T) (n *harness.Node, token string) {
	n = nodeWithoutFile(t)
	out, err := boundedCommand(t, n.Home, n.Bin+" init --remote", n.Env...).CombinedOutput()
	printed := regexp.MustCompile(`POGOD_TOKEN=(\S+)`).FindSubmatch(out)
	if err != nil || printed == nil {
		t.Fatalf("%v: %s", err, out)
	}
	return n, string(printed[1])
}

// nodeWithoutFile returns a node that keeps its admin address, and whose configuration the test has to write.
func nodeWithoutFile(t *testing.T) *harness.Node {
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Admin = harness.FreeAddress(t)
	n.Env = []string{"POGOD_ADMIN_LISTEN=" + n.Admin, "POGOD_ADMIN_SOCKET=" + n.Socket() + "-admin.sock"}
	return n
}

// serveAsConfigured is n.Up, but leaves the configuration as it is.
func serveAsConfigured(n *harness.Node) {
	output, err := os.OpenFile(n.LogPath(), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		n.T.Fatal(err)
	}
	defer output.Close()

	cmd := n.Command("serve")
	cmd.Stdout, cmd.Stderr = output, output
	if err := cmd.Start(); err != nil {
		n.T.Fatal(err)
	}
	n.Adopt(cmd)
	n.Serving()
}

// boundedCommand returns a command that is killed, with its children, if it hangs or outlives the test.
func boundedCommand(t *testing.T, dir, line string, env ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(t.Context(), 2*harness.DrainWithin)
	t.Cleanup(cancel)

	words := strings.Fields(line)
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Dir, cmd.Env = dir, append(env, "PATH="+os.Getenv("PATH"), "HOME="+os.Getenv("HOME"))
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}

// startRemoteWorker starts a boundedCommand. stop kills it, and returns what it has printed.
func startRemoteWorker(t *testing.T, cmd *exec.Cmd) (stop func() string) {
	var out strings.Builder
	cmd.Stdout, cmd.Stderr = io.MultiWriter(&out, t.Output()), t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	stop = sync.OnceValue(func() string {
		_ = cmd.Cancel() // it may have ended
		_ = cmd.Wait()   // which reports the kill
		return out.String()
	})
	t.Cleanup(func() { stop() })
	return stop
}

// lossyProxy lets a worker meet each answer that it must cope with: an offer that has gone, silence after an
// accept, a proxy's own 404 and 502, a lost answer to an ack, and the 409 of the repeated ack.
type lossyProxy struct {
	node *url.URL

	declined, heldAccept, waitedTooLong          atomic.Bool
	lackedRoute, refusedAck, passesAcks, lostAck atomic.Bool
}

func (p *lossyProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	forward := httputil.NewSingleHostReverseProxy(p.node)
	forward.ErrorLog = log.New(io.Discard, "", 0)

	switch call := path.Base(r.URL.Path); {
	case call == "accept" && !p.declined.Swap(true):
		decline := httptest.NewRequest("POST", p.node.String()+path.Dir(r.URL.Path)+"/decline", nil)
		decline.Header = r.Header
		forward.ServeHTTP(httptest.NewRecorder(), decline)
	case call == "accept" && !p.heldAccept.Swap(true):
		forward.ServeHTTP(httptest.NewRecorder(), r)
		select {
		case <-r.Context().Done():
		case <-time.After(25 * time.Second): // the lease of a job with a time-out of 10 seconds
			p.waitedTooLong.Store(true)
		}
		panic(http.ErrAbortHandler)
	case call == "ack" && !p.lackedRoute.Swap(true):
		http.NotFound(w, r)
		return
	case call == "ack" && !p.passesAcks.Load():
		p.refusedAck.Store(true)
		http.Error(w, "no node", http.StatusBadGateway)
		return
	case call == "ack" && !p.lostAck.Swap(true):
		forward.ServeHTTP(httptest.NewRecorder(), r)
		panic(http.ErrAbortHandler)
	}
	forward.ServeHTTP(w, r)
}
