package cluster_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pogod/internal/link"
)

// TestFixturesOpen opens what each release has stored. The node must say all that the released
// node said, and the jobs must run.
func TestFixturesOpen(t *testing.T) {
	notTwice(t)
	t.Parallel()
	releases, err := filepath.Glob(filepath.Join(fixturesDir, "[0-9a-f]*"))
	if err != nil {
		t.Fatal(err)
	}
	for _, commit := range []string{firstRelease, secondRelease} {
		if !slices.Contains(releases, filepath.Join(fixturesDir, commit)) {
			t.Errorf("the fixtures of %s are missing", commit)
		}
	}

	for _, dir := range releases {
		run := func(name, account string, test func(*opening)) {
			t.Run(filepath.Base(dir)+"/"+name, func(t *testing.T) {
				o := &opening{cluster: cluster{t: t}, dir: dir, name: name}
				if err := json.Unmarshal(readFile(t, filepath.Join(dir, account+".json")), &o.account); err != nil {
					t.Fatal(err)
				}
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
	}
}

// opening is today's nodes on one fixture.
type opening struct {
	cluster
	account
	dir, name string
}

func (o *opening) files(name string) fixtureFiles {
	return unpack(o.t, filepath.Join(o.dir, name+".tar.gz"))
}

// newNode adds a node whose clock says that the fixture was made a minute ago. So nothing in the
// fixture has come due or expired, however old it is.
func (o *opening) newNode() *node {
	n := newNode(o.t, build(o.t, "seeded"), "")
	n.env = []string{skewEnv + "=" + n.skewFile()}
	n.skew(time.Until(o.At.Add(time.Minute)))
	o.nodes = append(o.nodes, n)
	return n
}

func (o *opening) directory() {
	n := o.newNode()
	o.files(o.name).write(o.t, n.dir)
	n.serveWith(o.Config)
	n.serving()
}

func (o *opening) killedDirectory() {
	o.files(o.name).requireBehind(o.t)
	o.directory()
}

func (o *opening) backup() {
	n := o.newNode()
	o.files(o.name).write(o.t, n.home)
	file := filepath.Join(n.home, backupName)
	n.configureWith(o.Config)

	n.run("restore", file, "--dry-run")
	if written, _ := os.ReadDir(n.dir); len(written) > 0 {
		o.t.Errorf("the dry run has written %v", written)
	}
	n.run("restore", file)
	n.serveWith(o.Config)
	n.serving()
}

// members starts the three at the addresses that they had, the one that lags first.
func (o *opening) members() {
	o.lan = newLAN(o.t, 3)
	for i := range o.lan.hosts {
		files := o.files(fmt.Sprint("member", i+1))
		if lags := files.holding(lastPayload) == nil; lags != (i == 2) {
			o.t.Fatalf("only the third member must lag, but for member %d that is %v", i+1, lags)
		}

		n := o.newNode()
		n.enter(o.lan, i)
		files.write(o.t, n.dir)
		n.configureWith(o.Config)
		n.run("cluster", "moved")
	}

	for _, n := range slices.Backward(o.nodes) {
		n.serveWith(o.Config)
	}
	o.whole()
}

// check compares every node with the account, and then uses the last one.
func (o *opening) check() {
	want := o.afterRestart(o.t)
	for i, n := range o.nodes {
		eventually(o.t, "no job is reserved", func() bool {
			doc, err := n.document(o.t.Context(), "?consistent=1")
			return err == nil && !slices.ContainsFunc(doc.Queues, func(q queueStatus) bool { return q.Reserved > 0 })
		})
		for _, difference := range want.differences(n) {
			o.t.Errorf("node %d: %s", i+1, difference)
		}
	}
	o.equalHashes()
	if o.t.Failed() {
		return
	}

	n := o.nodes[len(o.nodes)-1]
	o.tagsFind(n, want)
	o.keysRefuse(n)
	o.deliver(n, want, "ready")
	o.passDelay()

	// The new job also wakes the leader, whose timers know nothing of the clocks that were set.
	const payload = "the first job after the upgrade"
	id := n.caller(link.RoleTool, "test").mustPush("default", payload).id
	due := jobsPath("default", "delayed")
	want[due] = append(want[due], fields{"id": id, "queue": "default", "payload": payload})
	o.deliver(n, want, "delayed")

	for _, q := range n.listed("queues") {
		if q.number("pending")+q.number("delayed")+q.number("reserved") > 0 {
			o.t.Errorf("jobs are left: %v", q)
		}
	}
	o.equalHashes()
}

// passDelay sets the clocks to a time when the delayed jobs are due.
func (o *opening) passDelay() {
	due := o.At.Add(storyDelay + time.Second)
	for _, n := range o.nodes {
		n.skew(time.Until(due.Add(time.Minute)))
	}
	eventually(o.t, "cluster time follows the clocks", func() bool {
		doc, err := o.nodes[o.leader()].clock(o.t.Context())
		return err == nil && doc.Time.After(due)
	})
}

func (o *opening) equalHashes() {
	if _, differ := o.sameState(); differ != nil {
		o.t.Error(differ)
	}
}

// tagsFind checks that each tag finds the jobs that have it.
func (o *opening) tagsFind(n *node, want listings) {
	tagged := listings{}
	for path, jobs := range want {
		for _, job := range jobs {
			tags, _ := job["tags"].([]any)
			for _, tag := range tags {
				path := fmt.Sprint(path, "&tag=", tag)
				tagged[path] = append(tagged[path], fields{"id": job["id"]})
			}
		}
	}

	for _, difference := range tagged.differences(n) {
		o.t.Error(difference)
	}
}

func (o *opening) keysRefuse(n *node) {
	for _, key := range o.Keys {
		got := n.api("POST", queuePath(key.Queue)+"/jobs", key.Push)
		if got["duplicate"] != true || got.text("id") != key.Job {
			o.t.Errorf("%s is a duplicate of %s, but was answered %v", key.Push, key.Job, got)
		}
	}
}

// deliver takes the jobs that were in a state, and acks them. They must come in the order of their list.
func (o *opening) deliver(n *node, want listings, state string) {
	worker := n.caller(link.RoleTool, "test")
	take := func(job fields, attempt int) *delivery {
		_, message := worker.call(reserveFrame(job.text("queue")))
		d := parseTaken(o.t, message)
		if d.Job != job.text("id") || d.Payload != job.text("payload") || d.Attempts != attempt {
			o.t.Fatalf("%+v was delivered, not attempt %d of %v", d, attempt, job)
		}
		return d
	}
	settle := func(f link.Builder) {
		if code, _ := worker.call(f); code != 1 {
			o.t.Fatalf("settling was answered %d", code)
		}
	}

	for _, q := range want["queues"] {
		name := q.text("queue")
		if q["paused"] == true {
			n.api("POST", queuePath(name)+"/resume", "")
		}

		for _, job := range want[jobsPath(name, state)] {
			attempt, last := int(job.number("attempts"))+1, o.LastAttempts[job.text("id")]
			if last == 0 {
				settle(ackFrame(take(job, attempt)))
				continue
			}

			for ; attempt <= last; attempt++ {
				settle(releaseFrame(take(job, attempt), 0))
			}
			if got := n.api("GET", queuePath(name)+"/jobs/"+job.text("id"), ""); got.text("state") != "failed" {
				o.t.Errorf("attempt %d was the last one of %v", last, got)
			}
		}
	}
}
