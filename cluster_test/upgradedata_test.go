package cluster_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
)

// TestDataFilesCrossVersions lets a member lag behind the log of a leader of the other version,
// in both directions. Then the release restores a backup that this version has made.
func TestDataFilesCrossVersions(t *testing.T) {
	notTwice(t)
	t.Parallel()
	u := newUpgrade(t, build(t, ""), func(*node) {})
	current, old := u.nodes[0], u.nodes[1]
	old.stock("old")
	current.stop()
	current.bin = u.current
	current.start()
	u.whole()

	u.lead(0)
	current.stock("new")
	want := old.stocked()
	u.sendFile(0, 1)
	old.hasStocked(want)
	u.sendFile(1, 0)
	current.hasStocked(want)

	file := filepath.Join(t.TempDir(), "b")
	current.backup(file)
	if found := u.finishSchedules(u.begin); len(found) > 0 {
		t.Error(found)
	}

	restored := newNode(t, u.release, "")
	restored.php = eachSecond()
	if err := restored.configure(); err != nil {
		t.Fatal(err)
	}
	restored.run("restore", file)
	restored.up()
	restored.hasStocked(want)
	restored.firesAgain(t)
}

// sendFile stops a member until only the data file of another can bring it back.
func (c *cluster) sendFile(from, to int) {
	t, sender, receiver := c.t, c.nodes[from], c.nodes[to]
	t.Helper()
	receiver.stop()
	sender.figures(queuePHP) // and so it has all that the receiver has

	// A release has no setting for a short log. The jobs are deleted as they come, so the file stays small.
	lacks, ballast := sender.lastEntry()+1, strings.Repeat("x", 1<<20)
	k := sender.caller(link.RoleTool, "test")
	for pushed := 0; sender.firstEntry() <= lacks; sender.insist("queue", "clear", queuePHP, "--yes") {
		for range 8 {
			k.mustPush(queuePHP, ballast)
		}
		if pushed += 8; pushed > 1000 {
			t.Fatal("the log does not lose its beginning")
		}
	}

	// Without the third member, only the sender can win an election.
	third := c.nodes[3-from-to]
	third.stop()
	receiver.start()
	eventually(t, fmt.Sprint("node ", to, " is sent the data file"), func() bool {
		doc, err := receiver.document(t.Context(), "")
		return err == nil && doc.Storage.Received > 0
	})
	third.start()
	c.whole()
	c.same()
}

// firstEntry returns the index of the first entry of a node's log.
func (n *node) firstEntry() uint64 {
	n.t.Helper()
	doc, err := n.document(n.t.Context(), "")
	if err != nil {
		n.t.Fatal(err)
	}
	return doc.Storage.LogFirst
}

// TestSingleNodeUpgrade upgrades a node that holds its level, uses it, kills it, and takes it
// back to the release. Then it is upgraded for good. All jobs stay, and each slot fires once.
func TestSingleNodeUpgrade(t *testing.T) {
	notTwice(t)
	t.Parallel()
	release, current := filepath.Join(released(t, secondRelease), "pogod"), build(t, "")
	n := newNode(t, release, "")
	n.php = eachSecond()
	n.up()
	begin := time.Now()
	n.stock("first")

	replace := func(end func(), bin string, level int, env ...string) {
		t.Helper()
		before := n.stocked()
		end()
		n.bin, n.env = bin, env
		n.up()
		n.firesAgain(t)
		n.reaches(level)
		n.hasStocked(before)
	}
	replace(n.stop, current, releasedLevel, holdLevel)
	n.stock("held")
	replace(n.kill, release, releasedLevel, holdLevel)
	n.stock("back")
	replace(n.stop, current, currentLevel)
	n.stock("risen")

	// A level that has risen stays, whatever the setting says.
	replace(func() { n.stop(); n.refusesTheRelease(release) }, current, currentLevel, holdLevel)
	if found := (&cluster{t: t, nodes: []*node{n}}).finishSchedules(begin); len(found) > 0 {
		t.Error(found)
	}
}

// stock leaves jobs in a queue that nobody works: a failed, a delayed and a ready one, with
// all options between them. name is their tag, and makes their keys.
func (n *node) stock(name string) {
	n.t.Helper()
	push := func(payload, options string) {
		n.done(append([]string{"push", queueLater, payload, "--tag", name}, strings.Fields(options)...)...)
	}

	push("failed", "--priority 9")
	client := n.caller(link.RolePHP, "")
	k := &optionClient{Client: client.c}
	if d, ok := k.reserve(queueLater); !ok || !k.ask(settling(link.Fail, &d).String("it broke"), nil) {
		n.t.Fatalf("job %+v was not failed", d)
	}

	push("delayed", "--delay 1h --expires 2h --idempotency-key "+name)
	push("ready", "--priority 2 --max-attempts 7 --max-crashes 4 --timeout 90s --backoff 1s,1m --unique-for 1h "+
		"--unique-key "+name)
}

// storedJob is what the release shows of a job that does not run. Later versions may show more.
type storedJob struct {
	ID, State, Payload, Reason string
	Attempts, Priority         int
	Tags                       []string
	Backoff                    []float64
	Timeout                    float64
	PushedAt                   string  `json:"pushed_at"`
	DueAt                      string  `json:"due_at"`
	EndedAt                    string  `json:"ended_at"`
	ExpiresAt                  string  `json:"expires_at"`
	MaxAttempts                int     `json:"max_attempts"`
	MaxCrashes                 int     `json:"max_crashes"`
	UniqueKey                  string  `json:"unique_key"`
	UniqueFor                  float64 `json:"unique_for"`
	History                    []struct{ Node, Outcome, Reason string }
}

// stocked returns the jobs that stock has left.
func (n *node) stocked() (jobs []storedJob) {
	n.t.Helper()
	n.figures(queueLater) // and so the node has applied it all
	read := func(path string, doc any) {
		status, body := n.ask("GET", "/api/v1/queues/"+queueLater+"/jobs"+path, "")
		if err := json.Unmarshal([]byte(body), doc); err != nil || status != 200 {
			n.t.Fatalf("%s: %d %v: %s", path, status, err, body)
		}
	}

	for _, state := range []string{"ready", "delayed", "failed"} {
		var page struct{ Jobs []struct{ ID string } }
		if read("?state="+state, &page); len(page.Jobs) == 0 {
			n.t.Fatalf("no job is %s", state)
		}
		for _, j := range page.Jobs {
			var job storedJob
			read("/"+j.ID, &job)
			jobs = append(jobs, job)
		}
	}
	return jobs
}

// hasStocked checks that a node has just these jobs.
func (n *node) hasStocked(want []storedJob) {
	n.t.Helper()
	if got := n.stocked(); !reflect.DeepEqual(got, want) {
		n.t.Errorf("%s has the jobs\n%+v\nwant\n%+v", n.bin, got, want)
	}
}
