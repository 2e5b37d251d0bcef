package faults_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/vault"
)

// TestMakeFixtures runs the release that POGOD_FIXTURES names, and saves what it writes. It is what
// "make fixtures" does.
func TestMakeFixtures(t *testing.T) {
	release := os.Getenv("POGOD_FIXTURES")
	if release == "" {
		t.Skip("make fixtures runs it")
	}
	programs := harness.Released(t, release)
	commit, err := exec.CommandContext(t.Context(), "git", "rev-parse", release+"^{commit}").Output()
	if err != nil {
		t.Fatal(err)
	}

	m := &fixtureMaker{t: t, commit: string(commit[:7]), bin: filepath.Join(programs, "pogod"), dir: t.TempDir()}
	if m.commit == harness.FirstRelease {
		m.bin = withStandIn(t, filepath.Dir(programs))
	}
	network := harness.NewLAN(t, 3)
	m.single()
	m.members(network)

	// Only a whole set replaces the old one.
	to := filepath.Join(fixturesDir, m.commit)
	if err := os.RemoveAll(to); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(to, os.DirFS(m.dir)); err != nil {
		t.Fatal(err)
	}
}

// withStandIn builds the first release from its sources, with PHP hosts that have no PHP. They crash when told to,
// because that release has suspects only after a host has died.
func withStandIn(t *testing.T, sources string) (bin string) {
	t.Helper()
	standIn, err := filepath.Abs("../testdata/standin/nophp.go")
	if err != nil {
		t.Fatal(err)
	}
	bin = filepath.Join(t.TempDir(), "pogod")
	harness.WriteFile(t, bin+".json", fmt.Appendf(nil, `{"Replace":{"nophp.go":%q}}`, standIn))

	cmd := exec.CommandContext(t.Context(), "go", "build", "-buildvcs=false", "-overlay", bin+".json",
		"-ldflags", "-X main.version="+harness.FirstRelease, "-o", bin, ".")
	cmd.Dir = sources
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build the first release: %v\n%s", err, out)
	}
	return bin
}

// fixtureMaker makes the fixtures of one release.
type fixtureMaker struct {
	t           *testing.T
	commit, bin string
	dir         string // where they go
}

// single takes one node through the story, and saves its files at several moments.
func (m *fixtureMaker) single() {
	s := newStory(newReleasedNode(m.t, m.commit, m.bin))
	s.begin("")
	m.saveAccount("empty", account{Lists: s.everything()})
	s.Stop()
	empty := readFiles(m.t, s.Dir)
	m.save("empty", empty)

	if s.level >= remoteLevel {
		s.standStill()
	}
	m.firstLives(s)
	s.begin(s.Config)
	s.past()
	s.present()
	s.askWhole()
	s.openOffer()
	killed := s.cutShort()
	s.askAgain("made", offersQueue)
	backup := s.takeBackup()
	s.requireOffer()
	m.saveAccount("killed", s.account)
	m.save("backup", backup)
	m.save("killed", killed)

	// With the data file of the empty node, every command of the story is applied again.
	replayed := maps.Clone(killed)
	maps.DeleteFunc(replayed, func(name string, _ fixtureFile) bool { return isState(name) })
	for name, f := range empty {
		if isState(name) {
			replayed[name] = f
		}
	}
	m.save("replayed", replayed)

	s.letGo()
	s.ask()
	m.saveAccount("stopped", s.account)
	s.Stop()
	m.save("stopped", readFiles(m.t, s.Dir))

	s.restore(backup)
	m.save("restored", readFiles(m.t, s.Dir))
	s.requireChore()
}

// firstLives tells the parts of the story that need a start of their own.
func (m *fixtureMaker) firstLives(s *story) {
	if s.level >= vault.Level {
		s.certify(m.commit)
	}
	s.refusals()
}

func (s *story) takeBackup() fixtureFiles {
	status, backup := s.Ask("POST", "/api/v1/cluster/backup", "")
	if status != http.StatusOK {
		s.T.Fatal(status, backup)
	}
	return fixtureFiles{backupName: {[]byte(backup), int64(len(backup))}}
}

// restore gives the stopped node a new data directory, made from a backup.
func (s *story) restore(backup fixtureFiles) {
	backup.write(s.T, s.Home)
	s.Dir = filepath.Join(s.Home, "restored")
	configureWith(s.Node, s.Config)
	s.Run("restore", "--paused=false", filepath.Join(s.Home, backupName))
}

func isState(name string) bool { return name == dataFile || name == "snapshot.json" }

// members takes a cluster through the story. The third member is killed half way, the others at the end.
func (m *fixtureMaker) members(network *harness.LAN) {
	c := &harness.Cluster{T: m.t, LAN: network}
	var members []*releasedNode
	for i := range network.Hosts {
		n := newReleasedNode(m.t, m.commit, m.bin)
		n.Enter(network, i)
		members, c.Nodes = append(members, n), append(c.Nodes, n.Node)
	}

	// A cluster that begins with a backup is like an old one: its logs do not begin with the first entry.
	s := newStory(members[0])
	m.firstLives(s)
	s.begin(s.Config)
	backup := s.takeBackup()
	s.Stop()
	s.restore(backup)

	s.Run("cluster", "init")
	s.begin(s.Config)
	for _, n := range members[1:] {
		configureWith(n.Node, s.Config)
		token := regexp.MustCompile(`pogod1_\S+`).FindString(s.Run("cluster", "token"))
		n.Run("cluster", "join", s.Addr, token)
		serveWith(n.Node, s.Config)
		n.Serving()
	}
	c.Whole()

	s.past()
	if s.level >= stepsLevel {
		s.compared(members[2].Node)
	}
	members[2].Kill()
	s.present()
	s.push("made", lastPayload, 0)
	s.askWhole()
	s.Lists.awaitOn(members[1].Node)
	s.openOffer()
	s.askAgain(offersQueue).awaitOn(members[1].Node)
	s.requireOffer()

	// The second member goes first, so that no quorum sees the hosts of the first one end.
	members[1].Kill()
	s.Kill()
	m.saveAccount("members", s.account)
	for i, n := range members {
		m.save(fmt.Sprint("member", i+1), readFiles(m.t, n.Dir))
	}
}

// awaitOn waits until another member has these lists.
func (l listings) awaitOn(member *harness.Node) {
	var differ []string
	harness.Until(member.T, func() bool {
		differ = l.differences(member)
		return differ == nil
	}, func() string { return fmt.Sprint("the member does not say the same: ", differ) })
}

// cutShort pushes a last job, and returns the node's files as a kill leaves them before the data file
// has that job. The node is only frozen meanwhile, so that it can still say what it holds.
func (s *story) cutShort() fixtureFiles {
	listed(s.Node, jobsPath("made", "ready")) // commits the data file, so the next commit is as far away as it can be
	s.push("made", lastPayload, 0)
	if err := s.Freeze(); err != nil {
		s.T.Fatal(err)
	}
	files := readFiles(s.T, s.Dir)
	if err := s.Cmd.Process.Signal(syscall.SIGCONT); err != nil {
		s.T.Fatal(err)
	}

	files.requireBehind(s.T)
	return files
}

// everything asks the node for all its lists.
func (n *releasedNode) everything() listings {
	n.T.Helper()
	lists := listings{"queues": listed(n.Node, "queues")}
	states := []string{"ready", "delayed", "reserved", "suspect"}
	if !n.first {
		states = []string{"ready", "delayed", "reserved", "failed", "completed"}
		lists["schedules"] = listed(n.Node, "schedules")
	}

	for _, schedule := range lists["schedules"] {
		path := scheduleRunsPath(schedule.text("name"))
		lists[path] = listed(n.Node, path)
	}
	for _, q := range lists["queues"] {
		name := q.text("queue")
		lists[failedPath(name)] = listed(n.Node, failedPath(name))
		if n.level >= limitsLevel {
			lists[groupsPath(name)] = listed(n.Node, groupsPath(name))
		}
		for _, state := range states {
			lists[jobsPath(name, state)] = listed(n.Node, jobsPath(name, state))
		}
	}
	return lists
}

// ask puts what the node says now into the account.
func (s *story) ask() {
	s.Lists = s.everything()
	if s.level >= limitsLevel {
		s.Store = storeAnswers(s.Node)
	}
	if s.level >= stepsLevel {
		s.Details = detailsOf(s.Node, s.Lists)
		s.Outboxes = outboxAnswers(s.Node)
	}
	if s.level >= remoteLevel {
		s.Tasks = taskAnswers(s.Node)
	}
	if s.level >= childrenLevel {
		s.askAnswers()
	}
}

// askAgain renews the account's lists of these queues, and returns them. Asking for all may outlast an offer.
func (s *story) askAgain(queues ...string) listings {
	renewed := listings{"queues": listed(s.Node, "queues")}
	for _, name := range queues {
		for path := range s.Lists {
			if strings.HasPrefix(path, queuePath(name)+"/") {
				renewed[path] = listed(s.Node, path)
			}
		}
	}
	maps.Copy(s.Lists, renewed)
	return renewed
}

// askWhole is ask at the end of the story. It fails if two figures of "mail" could be mixed up unseen.
func (s *story) askWhole() {
	s.ask()
	mail := askAPI(s.Node, "GET", "queues/mail", "")
	if !s.first {
		delete(mail, "suspects")
	}

	names := map[float64]string{0: "a figure that is not stored"}
	for name, value := range mail {
		if n, ok := value.(float64); ok {
			if other := names[n]; other != "" {
				s.T.Fatalf("%s cannot be told from %s: give it another value in the story\n%v", name, other, mail)
			}
			names[n] = name
		}
	}
}

func (m *fixtureMaker) save(name string, files fixtureFiles) {
	m.t.Helper()
	m.anonymous(files)
	files.pack(m.t, filepath.Join(m.dir, name+".tar.gz"))
}

// saveAccount writes an account with one line for each queue, job, schedule and run.
func (m *fixtureMaker) saveAccount(name string, a account) {
	m.t.Helper()
	a.At = time.Now().UTC().Truncate(time.Second)
	text, err := json.MarshalIndent(a, "", "\t")
	if err != nil {
		m.t.Fatal(err)
	}
	text = regexp.MustCompile(`\n\t{4,}|\n\t{3}(\})`).ReplaceAll(text, []byte("$1"))

	m.anonymous(fixtureFiles{name: {data: text}})
	harness.WriteFile(m.t, filepath.Join(m.dir, name+".json"), append(text, '\n'))
}

// anonymous fails if files name this machine, or a path on it.
func (m *fixtureMaker) anonymous(files fixtureFiles) {
	m.t.Helper()
	host, err := os.Hostname()
	if err != nil {
		m.t.Fatal(err)
	}
	if len(host) < 6 { // so few bytes also come together by chance
		host = `"` + host + `"`
	}

	for _, text := range []string{host, filepath.Join(os.TempDir(), "pogod"), filepath.Dir(m.bin)} {
		if names := files.holding(text); names != nil {
			m.t.Fatalf("%s has %s in it", strings.Join(names, ", "), text)
		}
	}
}
