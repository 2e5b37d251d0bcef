package supervisor_test

import (
	"fmt"
	"os"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

func TestCommandsShareABudget(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = "[queue.mail]\nvisibility_timeout = '1h'\n"
	declare(n)
	n.Up()

	s := newSupervisor(t, urlsOf(n))
	write := func(budget, mailers int) {
		member := func(queue string, least int) string {
			return announced(queue, queue, must(os.Executable())+" "+asWorker) + fmt.Sprintf(
				"queues = [%q]\nenv = { %s = %[1]q }\nprocesses = %[3]d\nbudget = 'all'\n", queue, workerQueueEnv, least)
		}
		members := member(queue, 1) + member("mail", mailers)
		s.writeFile(fmt.Sprintf("[budget.all]\nmax_processes = %d\n", budget) + members)
	}
	awaitHeld := func(imports, mails int) {
		t.Helper()
		harness.Eventually(t, fmt.Sprint(imports, " imports and ", mails, " mails"), func() bool {
			all := get[api.SupervisorList](n, api.ListSupervisors.Path).Supervisors
			if len(all) == 0 {
				return false
			}
			a, b := all[0].Commands[0], all[0].Commands[1]
			if len(a.Running)+len(b.Running) > 10 {
				t.Fatalf("%+v", all)
			}
			return len(a.Running) == imports && len(b.Running) == mails && a.Held == "budget"
		})
	}
	flood := func(queue, gate string, jobs int) {
		for range jobs {
			n.Run("queue", "push", queue, "await "+gate)
		}
	}

	write(10, 1)
	s.start()
	flood(queue, "first", 9)
	flood(queue, "last", 8)
	awaitHeld(9, 1)
	n.Run("queue", "push", "mail", "sleep 0s")
	if pid := s.pidAfter("end", 1); pid != s.pidAfter("mail", 1) {
		t.Errorf("process %d has run the mail", pid)
	}

	flood("mail", "last", 6)
	s.awaitLog("to make room in its budget\" worker=" + queue + " to=4") // the node knows of four that stop
	awaitHeld(9, 1)
	harness.WriteFile(t, s.Dir+"/first", nil)
	awaitHeld(5, 5)

	write(4, 0)
	if said, err := s.ask(s.Dir, "--reload"); err != nil {
		t.Fatal(said, err)
	}
	s.awaitLog("to make room in its budget\" worker=mail to=2")
	harness.WriteFile(t, s.Dir+"/last", nil)
	s.pidAfter("end", 24)
	s.stop(syscall.SIGTERM)
	if begun := len(s.printed("begin")); begun != 24 {
		t.Errorf("24 jobs were begun %d times", begun)
	}
}
