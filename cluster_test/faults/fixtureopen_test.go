package faults_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

// TestFixturesOpen opens what each release has stored. The node must say all that the released
// node said, and the jobs must run. POGOD_SEEDED_BUG gives the nodes a deliberate bug.
func TestFixturesOpen(t *testing.T) {
	t.Parallel()
	releases, err := filepath.Glob(filepath.Join(fixturesDir, "[0-9a-f]*"))
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range append([]oldRelease{{commit: harness.FirstRelease}}, oldReleases...) {
		if !slices.Contains(releases, filepath.Join(fixturesDir, r.commit)) {
			t.Errorf("the fixtures of %s are missing", r.commit)
		}
	}

	harness.Build(t, "seeded") // first, so that this time does not pass on the clocks of a fixture
	for _, dir := range releases {
		run := func(name, account string, test func(*opening)) {
			t.Run(filepath.Base(dir)+"/"+name, func(t *testing.T) {
				t.Parallel()
				o := newOpening(t, dir, name, account)
				test(o)
				o.check()
			})
		}
		run("empty", "empty", (*opening).directory)
		run("stopped", "stopped", (*opening).directory)
		run("killed", "killed", (*opening).killedDirectory)
		run("replayed", "killed", (*opening).killedDirectory)
		run("backup", "killed", (*opening).backup)
		run("restored", "killed", (*opening).directory)
		run("members", "members", (*opening).members)

		if filepath.Base(dir) != harness.FirstRelease { // its members wait for each other
			t.Run(filepath.Base(dir)+"/two-members", func(t *testing.T) {
				t.Parallel()
				newOpening(t, dir, "members", "members").checkWithoutOneMember()
			})
		}
	}
}

// opening is today's nodes on one fixture.
type opening struct {
	harness.Cluster
	account
	dir, name string

	// skew is the same for all nodes. Otherwise cluster time could leap when the last one starts, and holds would move.
	skew time.Duration
}

func newOpening(t *testing.T, dir, name, account string) *opening {
	t.Helper()
	o := &opening{Cluster: harness.Cluster{T: t}, dir: dir, name: name}
	if err := json.Unmarshal(harness.ReadFile(t, filepath.Join(dir, account+".json")), &o.account); err != nil {
		t.Fatal(err)
	}
	o.leaveOutRestoredQueues()
	o.skew = time.Until(o.At.Add(time.Minute))
	return o
}

// files leaves out a single node's record of which jobs have begun. That counts only until its machine boots again, so
// the result would depend on where and when the fixture was made.
func (o *opening) files(name string) fixtureFiles {
	files := unpack(o.T, filepath.Join(o.dir, name+".tar.gz"))
	delete(files, "progress")
	return files
}

// newNode adds a node whose clock says that the fixture was made a minute ago. So nothing in the
// fixture has come due or expired, however old it is. Certificates use the real clock: a member renews an expired one.
func (o *opening) newNode() *harness.Node {
	n := harness.NewNode(o.T, harness.Build(o.T, "seeded"), "")
	n.Env = []string{harness.SkewEnv + "=" + n.SkewFile(), bugEnv + "=" + os.Getenv(bugEnv)}
	n.Skew(o.skew)
	o.Nodes = append(o.Nodes, n)
	return n
}

func (o *opening) directory() {
	n := o.newNode()
	o.files(o.name).write(o.T, n.Dir)
	serveWith(n, o.Config)
	n.Serving()
}

func (o *opening) killedDirectory() {
	o.files(o.name).requireBehind(o.T)
	o.directory()
}

func (o *opening) backup() {
	n := o.newNode()
	o.files(o.name).write(o.T, n.Home)
	file := filepath.Join(n.Home, backupName)
	configureWith(n, o.Config)

	n.Run("restore", file, "--dry-run")
	if written, _ := os.ReadDir(n.Dir); len(written) > 0 {
		o.T.Errorf("the dry run has written %v", written)
	}
	n.Run("restore", file, "--paused=false")
	serveWith(n, o.Config)
	n.Serving()
}

// placeMembers gives the three their files, and the addresses that they had.
func (o *opening) placeMembers() {
	o.LAN = harness.NewLAN(o.T, 3)
	for i := range o.LAN.Hosts {
		files := o.files(fmt.Sprint("member", i+1))
		if lags := files.holding(lastPayload) == nil; lags != (i == 2) {
			o.T.Fatalf("only the third member must lag, but for member %d that is %v", i+1, lags)
		}

		n := o.newNode()
		n.Enter(o.LAN, i)
		files.write(o.T, n.Dir)
		configureWith(n, o.Config)
		n.Run("cluster", "moved")
	}
}

// members starts the three, the one that lags first.
func (o *opening) members() {
	o.hasComparison(o.files("member3"))
	o.placeMembers()
	for _, n := range slices.Backward(o.Nodes) {
		serveWith(n, o.Config)
	}
	o.Whole()
}

// checkWithoutOneMember starts the member that lags, and one other. They must serve at the floor.
func (o *opening) checkWithoutOneMember() {
	o.placeMembers()
	o.Nodes = o.Nodes[1:]
	for _, n := range o.Nodes {
		serveWith(n, o.Config)
	}
	for _, n := range o.Nodes {
		n.Serving()
	}

	o.hasAll(o.afterRestart(), command.Floor)
	o.Nodes[1].Caller(link.RoleTool, "test").MustPush("default", "without the third member")
}

// level returns the feature level of the release.
func (o *opening) level() int { return levelOfRelease(o.T, filepath.Base(o.dir)) }

// interruption returns the reason of the jobs that were reserved. No record says which had begun.
func (o *opening) interruption() string {
	restoredAsLost := o.name == "restored" && o.level() < stepsLevel // before 0.4

	if o.name == "members" || restoredAsLost { // a cluster ends the session, or the release has
		return lostNodeReason
	}
	return queue.ReasonInDoubt
}

// hasAll compares every node with the account, once it has that level.
func (o *opening) hasAll(want listings, level int) {
	for i, n := range o.Nodes {
		reaches(n, level)
		harness.Eventually(o.T, "only remote workers hold jobs", func() bool {
			doc, err := n.Document(o.T.Context(), "?consistent=1")
			return err == nil && !slices.ContainsFunc(doc.Queues, func(q harness.QueueStatus) bool {
				return q.Reserved > len(want[jobsPath(q.Queue, "reserved")])
			})
		})
		for _, difference := range want.differences(n) {
			o.T.Errorf("node %d: %s", i+1, difference)
		}
		o.hasStore(n)
		o.hasDetails(n)
		o.hasOutboxes(n)
		o.hasTasks(n)
		o.hasLastBackup(n)
		o.hasAnswers(n)
	}
	o.equalHashes()
}

// check is hasAll, and then uses the last node.
func (o *opening) check() {
	want := o.afterRestart()
	if o.hasAll(want, currentLevel); o.T.Failed() {
		return
	}

	n := o.Nodes[len(o.Nodes)-1]
	o.filtersFind(n, want)
	o.keysRefuse(n)
	o.rowsStayOneJob(n)
	o.comparesAgain(n)
	o.refusesEndedLeases(n)
	o.reusedKeyLeadsNowhere(n)
	o.tasksGoOn(n)
	o.familiesGoOn(n, want)
	o.sparedChildRunsAgain(n)
	o.heldJobsGoOn(n, want)
	now, later := o.queuesByTime(want)
	o.deliver(n, want, now, "ready")
	o.signalsArrive(n, want)
	o.trailsGoOn(n, want)
	o.backfillGoesOn(n)
	o.passDelay()

	// The new job also wakes the leader, whose timers know nothing of the clocks that were set.
	const payload = "the first job after the upgrade"
	id := n.Caller(link.RoleTool, "test").MustPush("default", payload).ID
	due := jobsPath("default", "delayed")
	want[due] = append(want[due], fields{"id": id, "queue": "default", "payload": payload})
	o.deliver(n, want, want["queues"], "delayed")
	o.deliver(n, want, later, "ready")
	o.storeGoesOn(n)
	o.remoteLeaseGoesOn(n)
	o.resultsAge(n)
	o.resultsMakeRoom(n)
	o.callsTakeEffectOnce(n)

	for _, q := range listed(n, "queues") {
		if q.number("pending")+q.number("delayed")+q.number("reserved") > 0 {
			o.T.Errorf("jobs are left: %v", q)
		}
	}
	o.equalHashes()
	for _, n := range o.Nodes {
		o.hasCertificate(n)
		o.hasNoChores(n)
	}
}

// queuesByTime returns the queues that deliver their ready jobs now, and those that do after storyDelay.
func (o *opening) queuesByTime(want listings) (now, later []fields) {
	for _, q := range want["queues"] {
		if slices.Contains(o.Later, q.text("queue")) {
			later = append(later, q)
		} else {
			now = append(now, q)
		}
	}
	return now, later
}

// passDelay sets the clocks to a time when the delayed jobs are due.
func (o *opening) passDelay() {
	due := o.At.Add(storyDelay + time.Second)
	setClocks := func() {
		o.skew = time.Until(due.Add(time.Minute))
		for _, n := range o.Nodes {
			n.Skew(o.skew)
		}
	}
	if o.Later == nil {
		setClocks()
	} else {
		o.whileDown(setClocks) // holds and rates would move with a leap
	}

	harness.Eventually(o.T, "cluster time follows the clocks", func() bool {
		doc, err := clockOf(o.T.Context(), o.Nodes[o.Leader()])
		return err == nil && doc.Time.After(due)
	})
}

// whileDown kills all nodes, calls f, and starts them again.
func (o *opening) whileDown(f func()) {
	for _, n := range o.Nodes {
		n.Kill()
	}
	f()
	for _, n := range o.Nodes {
		serveWith(n, o.Config)
	}
	for _, n := range o.Nodes {
		n.Serving()
	}
}

func (o *opening) equalHashes() {
	if _, differ := o.SameState(); differ != nil {
		o.T.Error(differ)
	}
}

// filtersFind checks that each tag, name and group finds the jobs that have it.
func (o *opening) filtersFind(n *harness.Node, want listings) {
	found := listings{}
	for path, jobs := range want {
		if !strings.Contains(path, "/jobs?") {
			continue
		}
		for _, job := range jobs {
			for _, filter := range filtersOf(job) {
				path := path + "&" + filter
				found[path] = append(found[path], fields{"id": job["id"]})
			}
		}
	}

	for _, difference := range found.differences(n) {
		o.T.Error(difference)
	}
}

func filtersOf(job fields) (all []string) {
	tags, _ := job["tags"].([]any)
	for _, tag := range tags {
		all = append(all, "tag="+url.QueryEscape(tag.(string)))
	}
	for _, field := range []string{"name", "group"} {
		if text := job.text(field); text != "" {
			all = append(all, field+"="+url.QueryEscape(text))
		}
	}
	return all
}

func (o *opening) keysRefuse(n *harness.Node) {
	for _, key := range o.Keys {
		got := askAPI(n, "POST", queuePath(key.Queue)+"/jobs", key.Push)
		if got["duplicate"] != true || got.text("id") != key.Job {
			o.T.Errorf("%s is a duplicate of %s, but was answered %v", key.Push, key.Job, got)
		}
	}
}

// inTurn returns the jobs of a queue in the order of their delivery. Without groups, it is that of their list.
func (o *opening) inTurn(want listings, queue, state string) []fields {
	turns := o.Turns[queue]
	return slices.SortedStableFunc(slices.Values(want[jobsPath(queue, state)]), func(a, b fields) int {
		return slices.Index(turns, a.text("id")) - slices.Index(turns, b.text("id"))
	})
}

// deliver takes the jobs of these queues that were in a state, and acks them. They must come in their turn, and
// with their steps.
func (o *opening) deliver(n *harness.Node, want listings, queues []fields, state string) {
	worker := n.Caller(link.RoleTool, "test")
	take := func(job fields, attempt int) *harness.Delivery {
		_, message := worker.Call(reserveFrame(job.text("queue")))
		if string(message) == "null" {
			path := queuePath(job.text("queue"))
			o.T.Fatalf("nothing was delivered, but %v waits in %v",
				askAPI(n, "GET", path+"/jobs/"+job.text("id"), ""), askAPI(n, "GET", path, ""))
		}
		d := parseTaken(o.T, message)
		if d.Job != job.text("id") || d.Payload != job.text("payload") || d.Attempts != attempt {
			o.T.Fatalf("%+v was delivered, not attempt %d of %v", d, attempt, job)
		}
		return d
	}
	settle := func(f link.Builder) {
		if code, _ := worker.Call(f); code != 1 {
			o.T.Fatalf("settling was answered %d", code)
		}
	}

	for _, q := range queues {
		name := q.text("queue")
		if q["paused"] == true && q["paused_until"] == nil {
			askAPI(n, "POST", queuePath(name)+"/resume", "")
		}

		for _, job := range o.inTurn(want, name, state) {
			attempt, last := int(job.number("attempts"))+1, o.LastAttempts[job.text("id")]
			if last == 0 {
				d := take(job, attempt)
				o.resumes(n, d)
				settle(ackFrame(d))
				continue
			}

			for ; attempt <= last; attempt++ {
				settle(releaseFrame(take(job, attempt), 0))
			}
			if got := askAPI(n, "GET", queuePath(name)+"/jobs/"+job.text("id"), ""); got.text("state") != "failed" {
				o.T.Errorf("attempt %d was the last one of %v", last, got)
			}
		}
	}
}
