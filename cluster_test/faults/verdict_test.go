package faults_test

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/lists"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// judged is three nodes with a webhook.
type judged struct {
	*harness.Cluster
	flag string // a file without which the schedule, the daemon and the supervised command fail

	webhook harness.Webhook
}

// newJudged adds more to [notices]. Each node then goes through prepare.
func newJudged(t *testing.T, more string, prepare ...func(*harness.Node)) *judged {
	j := &judged{flag: filepath.Join(t.TempDir(), "well")}
	harness.WriteFile(t, j.flag, nil)
	receiver := httptest.NewServer(&j.webhook)
	t.Cleanup(receiver.Close)

	j.Cluster = harness.NewLoopbackCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.Settings += "\nmode = 'development'\n"
		n.PHP = harness.Schedule("job", fmt.Sprintf("%scommand = 'test -e %s'", rarely, j.flag)) +
			fmt.Sprintf("[notices]\nwebhook_url = %q\n%s", receiver.URL, more)
		for _, f := range prepare {
			f(n)
		}
	})
	return j
}

// notices returns each as "state kind".
func (j *judged) notices() []string {
	return lists.Map(j.webhook.Heard(), func(n harness.Notice) string { return n.State + " " + n.Kind })
}

func (j *judged) awaitNotices(want []string) {
	j.T.Helper()
	harness.Until(j.T, func() bool { return slices.Equal(j.notices(), want) },
		func() string { return fmt.Sprintf("the webhook has %q, want %q", j.notices(), want) })
}

// verdictCase is how to cause a problem of one kind, and how to end it.
type verdictCase struct {
	kind       string // a name may follow it
	level      api.Level
	isPosted   bool
	cause, end func()
}

// meet causes each trouble in turn, and asks that node. It returns the notices that it has expected.
func (j *judged) meet(n *harness.Node, all []verdictCase) (posted []string) {
	for _, c := range all {
		j.T.Log(c.kind)
		earlier := len(j.notices())
		var want []string
		kind := strings.TrimPrefix(c.kind, "elsewhere ") // of its notice
		hears := func(state string) {
			if c.isPosted {
				want = append(want, state+" "+kind)
			}
			harness.Until(j.T, func() bool {
				isOther := func(notice string) bool { return !strings.HasSuffix(notice, " "+kind) }
				return slices.Equal(slices.DeleteFunc(j.notices()[earlier:], isOther), want)
			}, func() string { return fmt.Sprintf("the webhook has %q, want %q", j.notices(), want) })
		}

		c.cause()
		line := n.AwaitVerdict(c.kind, c.level)
		hears("open")
		c.end()
		n.AwaitCleared(c.kind, line)
		hears("over")
		posted = append(posted, want...)
	}
	return posted
}

// reloading returns a function that gives a node its present file with one change.
func reloading(n *harness.Node) func(from, to string) func() {
	sound := string(harness.ReadFile(n.T, n.Config()))
	return func(from, to string) func() {
		return func() {
			edit := func(string) string { return strings.Replace(sound, from, to, 1) }
			if _, _, err := n.Reconfigured(n.T, edit); err != nil {
				n.T.Fatal(err)
			}
		}
	}
}

// supervise starts "pogod work" on a machine of that name.
func (j *judged) supervise(machine, command string) *exec.Cmd {
	urls := lists.Map(j.Nodes, func(n *harness.Node) string { return "http://" + n.Admin })
	cmd := exec.Command(j.Nodes[0].Bin, "work", "--", "sh", "-c", command)
	cmd.Dir = j.T.TempDir()
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "POGOD_URL=" + strings.Join(urls, ","), "POGOD_WORKER_NAME=" +
		machine}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		j.T.Fatal(err)
	}
	j.T.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGCONT) // it may have ended
		stopSupervisor(cmd)
	})

	harness.Eventually(j.T, "its beat has come", func() bool {
		_, body := j.Nodes[0].Ask("GET", api.ListSupervisors.Path, "")
		return strings.Contains(body, `"`+machine+"/")
	})
	return cmd
}

func stopSupervisor(cmd *exec.Cmd) {
	_ = cmd.Process.Signal(syscall.SIGTERM) // it may have ended
	_ = cmd.Wait()
}

// post returns the answer of a call that must succeed.
func post(n *harness.Node, path, body string) string {
	n.T.Helper()
	status, answer := n.Ask("POST", path, body)
	if status/100 != 2 {
		n.T.Fatalf("%s: %d %s", path, status, answer)
	}
	return answer
}

// takeRemotely has a remote worker take a job, and returns the path of its delivery.
func takeRemotely(n *harness.Node, queue string) string {
	n.T.Helper()
	n.Run("queue", "push", queue, "x")
	var polled api.Offered
	var taken struct{ ID string }
	err := json.Unmarshal([]byte(post(n, api.PollOffer.Path, `{"worker":"w","wait":20,"queues":["`+queue+`"]}`)),
		&polled)
	if err == nil {
		err = json.Unmarshal([]byte(post(n, api.AcceptOffer.At(queue, polled.Offer.ID), `{"worker":"w"}`)), &taken)
	}
	if err != nil {
		n.T.Fatal(err)
	}
	return admintest.QueuePath(queue, "deliveries", taken.ID)
}

// The troubles that need more are in the other files about verdicts, or in their own tests, with AwaitVerdict.
func TestEachTroubleHasOneVerdict(t *testing.T) {
	t.Parallel()
	j := newJudged(t, "over_after = '400ms'\nfailures = 2\nfailures_within = '10s'\nqueue_waits = { slow = '1s' }\n"+
		"outbox_wait = '10ms'\nremote_silence = '2s'\n[queue.slow]\n[queue.mail]\n[queue.forgotten]\n")
	n := j.Nodes[(j.Leader()+1)%3]
	fail := func() { post(n, takeRemotely(n, "mail")+"/fail", "") }
	spoil := func() { _ = os.Remove(j.flag) }
	mend := func() { harness.WriteFile(t, j.flag, nil) }
	reload := reloading(n)
	other := j.Nodes[j.Leader()]
	reloadOther, reloadThird := reloading(other), reloading(j.Nodes[(j.Leader()+2)%3])
	task := func(outcome string) func() {
		return func() {
			post(n, admintest.SchedulePath("job", "tasks"), fmt.Sprintf(`{"tasks":[{"key":"a","name":"a"}],`+
				`"runs":[{"key":"a","started_at":%d,"ended_at":%[1]d,"outcome":%q}]}`, time.Now().UnixMilli(), outcome))
		}
	}
	sweep := func(report string) func() {
		return func() { post(n, api.SweepOutbox.Path, `{"outbox":"shop","sweeper":"a",`+report+`}`) }
	}
	file := filepath.Join(t.TempDir(), "backup")
	var delivery string
	var supervisor *exec.Cmd

	posted := j.meet(n, []verdictCase{
		{
			"unserved", api.Warning, false,
			func() { n.Run("queue", "push", "forgotten", "x") },
			func() { n.Run("queue", "clear", "forgotten", "--yes") },
		},
		{
			"wait", api.Warning, true,
			func() {
				post(n, takeRemotely(n, "slow")+"/ack", "") // so it has a worker
				n.Run("queue", "push", "slow", "x")
			},
			func() { n.Run("queue", "clear", "slow", "--yes") },
		},
		{
			"queue_paused", api.Hint, false,
			func() { n.Run("queue", "pause", "mail") }, func() { n.Run("queue", "resume", "mail") },
		},
		{"failed_jobs", api.Warning, false, fail, func() { n.Ask("DELETE", api.PurgeFailed.At("mail"), "") }},
		{
			"failures", api.Warning, true, func() { fail(); fail() },
			func() { n.Ask("DELETE", api.PurgeFailed.At("mail"), "") },
		},
		{
			"remote_job_silent", api.Warning, true,
			func() { delivery = takeRemotely(n, "mail") }, func() { post(n, delivery+"/ack", "") },
		},
		{
			"schedule_paused", api.Warning, false,
			func() { n.Run("cron", "pause", "job") }, func() { n.Run("cron", "resume", "job") },
		},
		{
			"schedule_failed", api.Warning, true,
			func() { spoil(); n.Run("cron", "run", "job") }, func() { mend(); n.Run("cron", "run", "job") },
		},
		{"scheduled_task_trouble", api.Warning, true, task("failed"), task("ok")},
		{
			"outbox_trouble", api.Warning, true,
			sweep(`"waiting":3,"refused":1,"oldest":90,"refusal":"no"`),
			sweep(`"waiting":0,"refused":0,"oldest":0,"refusal":""`),
		},
		{
			"backup_overdue", api.Broken, true,
			func() {
				post(n, api.ReportBackup.Path, `{"node":"a","file":"/old","bytes":1,"age_ms":172800000,"regular":true}`)
			},
			func() { n.Run("backup", file) },
		},
		{"backup_file", api.Warning, false, func() { _ = os.Remove(file) }, func() { n.Run("backup", file) }},
		{
			"worker_failing", api.Warning, true,
			func() { supervisor = j.supervise("crashing", "exit 3") }, func() { stopSupervisor(supervisor) },
		},
		{
			"daemon_failing", api.Broken, true,
			reload("[notices]", "[[daemon]]\nname = 'd'\ncommand = 'exit 3'\n[notices]"), reload("", ""),
		},
		{"disk_low", api.Broken, true, reload("[node]", "[node]\nmin_free_bytes = 1099511627776"), reload("", "")},
		{
			"restart_needed", api.Warning, false, reload("[node]", "[node]\nmemory_bytes = 1099511627776"),
			reload("", ""),
		},
		{
			"elsewhere disk_low", api.Broken, true,
			reloadThird("[node]", "[node]\nmin_free_bytes = 1099511627776"), reloadThird("", ""),
		},
		{
			"definitions_differ", api.Warning, false, reloadOther("[queue.mail]", "[queue.mail]\nmax_attempts = 7"),
			reload("[queue.mail]", "[queue.mail]\nmax_attempts = 7"),
		},
	})
	j.awaitNotices(posted) // and no others
}

// The rolling restart and the clean stop come first, so their notices would be heard before the two that are due.
func TestADeadMemberAndASilentSupervisorEachGiveOneNotice(t *testing.T) {
	t.Parallel()
	j := newJudged(t, "over_after = '2s'\n")
	stopSupervisor(j.supervise("deployed", "sleep 600"))
	for _, n := range j.Nodes {
		n.Stop()
		n.Up()
		j.Whole()
	}

	cutOff := j.supervise("far", "sleep 600")
	leader := j.Leader()
	dead, n := j.Nodes[leader], j.Nodes[(leader+1)%3]
	began := time.Now()
	if err := cutOff.Process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	dead.Kill()

	down := n.AwaitVerdict("member_down", api.Warning)
	if !strings.Contains(down, "one more failure would stop the cluster") {
		t.Error(down)
	}
	silent := n.AwaitVerdict("supervisor_silent", api.Warning)
	n.Insist("cluster", "transfer") // the leader changes again, while both wait for their notices

	posted := []string{"open supervisor_silent", "open member_down"}
	j.awaitNotices(posted)
	if took := time.Since(began); took > 2*time.Minute {
		t.Error("the notices took", took)
	}
	n.Insist("cluster", "transfer") // and once more, while they are open

	_ = cutOff.Process.Signal(syscall.SIGCONT) // the notice shows whether it has worked
	n.AwaitCleared("supervisor_silent", silent)
	j.awaitNotices(append(posted, "over supervisor_silent"))
	dead.Up()
	n.AwaitCleared("member_down", down)
	j.awaitNotices(append(posted, "over supervisor_silent", "over member_down"))
}
