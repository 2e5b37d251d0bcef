//go:build upgrade

package faults_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestDataFilesCrossVersions lets a member lag behind the log of a leader of the other version,
// in both directions. Then the release restores a backup that this version has made.
func TestDataFilesCrossVersions(t *testing.T) {
	t.Parallel()
	u := newUpgrade(t, previous.pogod(t), harness.Build(t, ""), func(*harness.Node) {})
	current, old := u.Nodes[0], u.Nodes[1]
	stock(old, "old")
	current.Stop()
	current.Bin = u.current
	current.Start()
	u.Whole()

	makeLeader(u.Cluster, 0)
	stock(current, "new")
	want := stocked(old)
	keys := keepKeys(current)
	steps := keepSteps(current)
	lease := keepLease(current)
	family := keepFamily(current)
	hasAll := func(n *harness.Node) {
		t.Helper()
		hasStocked(n, want)
		keys.areOn(n)
		steps.areOn(n)
		family.isOn(n)
	}

	sendFile(u.Cluster, 0, 1)
	hasAll(old)
	sendFile(u.Cluster, 1, 0)
	hasAll(current)
	lease.isOn(old)
	lease.isOn(current)

	file := filepath.Join(t.TempDir(), "b")
	backup(current, file)
	if found := finishSchedules(u.Cluster, u.begin); len(found) > 0 {
		t.Error(found)
	}

	restored := harness.NewNode(t, u.release, "")
	restored.PHP = eachSecond()
	declareStepQueues(restored)
	declareFamilyQueues(restored)
	if err := restored.Configure(); err != nil {
		t.Fatal(err)
	}
	restored.Run("restore", file, "--paused=false")
	restored.Up()
	hasAll(restored)
	firesAgain(t, restored)
}

// sendFile stops a member until only the data file of another can bring it back.
func sendFile(c *harness.Cluster, from, to int) {
	t, sender, receiver := c.T, c.Nodes[from], c.Nodes[to]
	t.Helper()
	receiver.Stop()
	sender.Figures(harness.QueuePHP) // and so it has all that the receiver has

	// A release has no setting for a short log. The jobs are deleted as they come, so the file stays small.
	lacks, ballast := lastEntry(sender)+1, strings.Repeat("x", 1<<20)
	k := sender.Caller(link.RoleTool, "test")
	for pushed := 0; firstEntry(sender) <= lacks; sender.Insist("queue", "clear", harness.QueuePHP, "--yes") {
		for range 8 {
			k.MustPush(harness.QueuePHP, ballast)
		}
		if pushed += 8; pushed > 1000 {
			t.Fatal("the log does not lose its beginning")
		}
	}

	// Without the third member, only the sender can win an election.
	third := c.Nodes[3-from-to]
	third.Stop()
	receiver.Start()
	harness.Eventually(t, fmt.Sprint("node ", to, " is sent the data file"), func() bool {
		doc, err := receiver.Document(t.Context(), "")
		return err == nil && doc.Storage.Received > 0
	})
	third.Start()
	c.Whole()
	requireSameState(c)
}

// firstEntry returns the index of the first entry of a node's log.
func firstEntry(n *harness.Node) uint64 {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	return doc.Storage.LogFirst
}

// TestSingleNodeUpgrade upgrades a node that holds its level, uses it, kills it, and takes it
// back to the release. Then it is upgraded for good. All jobs stay, with their steps, children and remote leases,
// and each slot fires once.
func TestSingleNodeUpgrade(t *testing.T) {
	t.Parallel()
	release, current := previous.pogod(t), harness.Build(t, "")
	n := harness.NewNode(t, release, "")
	n.PHP = eachSecond()
	declareStepQueues(n)
	declareLeaseQueue(n)
	declareFamilyQueues(n)
	n.Up()
	begin := time.Now()
	reaches(n, previous.level)
	stock(n, "first")

	steps := keepSteps(n)
	lease := keepLease(n)
	family := keepFamily(n)

	keys := keepKeys(n)
	replace := func(end func(), bin string, level int, env ...string) {
		t.Helper()
		before := stocked(n)
		end()
		n.Bin, n.Env = bin, env
		n.Up()
		firesAgain(t, n)
		reaches(n, level)
		hasStocked(n, before)
		keys.areOn(n)
		steps.areOn(n)
		lease.isOn(n)
		family.isOn(n)
	}

	hold := holdLevel(previous.level)
	replace(n.Stop, current, previous.level, hold)
	stock(n, "held")
	replace(n.Kill, release, previous.level, hold)
	stock(n, "back")
	replace(n.Stop, current, currentLevel)
	stock(n, "risen")

	// A level that has risen stays, whatever the setting says.
	replace(func() { n.Stop(); refusesTheRelease(n) }, current, currentLevel, hold)
	lease.endsOn(n)
	family.endOn(n)
	if found := finishSchedules((&harness.Cluster{T: t, Nodes: []*harness.Node{n}}), begin); len(found) > 0 {
		t.Error(found)
	}
}

// stock leaves jobs in a queue that nobody works: a failed, a delayed and a ready one, with
// all options between them. name is their tag, and makes their keys.
func stock(n *harness.Node, name string) {
	n.T.Helper()
	push := func(payload, options string) {
		n.Done(append([]string{"push", harness.QueueLater, payload, "--tag", name}, strings.Fields(options)...)...)
	}

	push("failed", "--priority 9")
	client := n.Caller(link.RolePHP, "")
	k := &optionClient{Client: client.C}
	if d, ok := k.reserve(harness.QueueLater); !ok || !k.ask(settling(link.Fail, &d).String("it broke"), nil) {
		n.T.Fatalf("job %+v was not failed", d)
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
func stocked(n *harness.Node) (jobs []storedJob) {
	n.T.Helper()
	n.Figures(harness.QueueLater) // and so the node has applied it all
	read := func(path string, doc any) {
		status, body := n.Ask("GET", "/api/v1/queues/"+harness.QueueLater+"/jobs"+path, "")
		if err := json.Unmarshal([]byte(body), doc); err != nil || status != 200 {
			n.T.Fatalf("%s: %d %v: %s", path, status, err, body)
		}
	}

	for _, state := range []string{"ready", "delayed", "failed"} {
		var page struct{ Jobs []struct{ ID string } }
		if read("?state="+state, &page); len(page.Jobs) == 0 {
			n.T.Fatalf("no job is %s", state)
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
func hasStocked(n *harness.Node, want []storedJob) {
	n.T.Helper()
	if got := stocked(n); !reflect.DeepEqual(got, want) {
		n.T.Errorf("%s has the jobs\n%+v\nwant\n%+v", n.Bin, got, want)
	}
}
