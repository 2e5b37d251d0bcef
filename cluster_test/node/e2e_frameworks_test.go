//go:build php

package node_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// frameworkSite is a site that runs the distribution's Laravel and Symfony.
func frameworkSite(t *testing.T, settings string) *site {
	t.Helper()
	s := newSite(t, inApp(t, ""), settings)
	const load = `require 'Illuminate/autoload.php'; require 'Symfony/Component/Messenger/autoload.php';`
	if out, err := s.php(t, "", "-r", load).CombinedOutput(); err != nil {
		t.Skipf("scripts/system.sh installs the frameworks: %s", out)
	}
	s.serve(t)
	return s
}

// consume starts messenger:consume on the command line. The function waits for its end, which must be a good one.
func (s *site) consume(t *testing.T) (*os.Process, func()) {
	t.Helper()
	var out strings.Builder
	cmd := s.php(t, s.Socket(), inApp(t, "frameworks/messenger.php"))
	cmd.Env, cmd.Stdout, cmd.Stderr = append(cmd.Env, "POGO_WORKER=outside"), &out, &out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	return cmd.Process, func() {
		t.Helper()
		began := time.Now()
		harness.Eventually(t, "messenger:consume ends", func() bool { return !runs(cmd.Process.Pid) })
		t.Logf("messenger:consume ended after %s", time.Since(began).Round(time.Millisecond))
		if err := cmd.Wait(); err != nil || strings.ReplaceAll(out.String(), "handled a job\n", "") != "" {
			t.Errorf("%v: %s", err, &out)
		}
	}
}

// Symfony's messenger:consume and Laravel's scheduler, in PHP hosts and on the command line, through three
// reloads and a stop. A host that does not leave by itself within 5 seconds logs a warning.
func TestE2EFrameworks(t *testing.T) {
	t.Parallel()
	const consumer = "[[worker]]\nname = %[1]q\nqueues = [%[1]q]\nscript = 'frameworks/messenger.php'\nprocesses = %d\n"
	s := frameworkSite(t, fmt.Sprintf(consumer, "hosted", 2)+fmt.Sprintf(consumer, "outside", 0)+
		harness.Schedule("host", harness.ByHand+"worker = 'frameworks/scheduler.php'")+
		harness.Schedule("cli", harness.ByHand+"command = 'php frameworks/scheduler.php'"))

	rounds := 0
	work := func() {
		rounds++
		s.push(t, "outside", "a job")
		for _, name := range []string{"host", "cli"} {
			if r := runNow(t, s.Node, name); r.Outcome != "ok" {
				t.Fatalf("%s: %s", name, r)
			}
		}
		harness.Eventually(t, "all is handled", func() bool {
			return s.queue(t, "hosted").Acked == 2*rounds && s.queue(t, "outside").Acked == rounds
		})
	}

	process, ended := s.consume(t)
	work()
	if err := process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	ended()

	_, ended = s.consume(t)
	for step := range 4 {
		work()
		old, began := append(s.parents(t), s.document(t).allPIDs()...), time.Now()
		stays := 1 // the process that speaks HTTP
		if step == 3 {
			s.Stop()
			stays = 0
		} else if err := s.reload(t); err != nil {
			t.Fatal(err)
		}
		harness.Eventually(t, "the old hosts are gone", func() bool {
			old = slices.DeleteFunc(old, func(pid int) bool { return !runs(pid) })
			return len(old) == stays
		})
		t.Logf("the old hosts were gone after %s", time.Since(began).Round(time.Millisecond))
	}
	ended()

	for _, line := range regexp.MustCompile(`.*(level=WARN|level=ERROR|Warning).*`).FindAllString(s.log(t), -1) {
		if !strings.Contains(line, "disk") { // that of a busy machine
			t.Error(line)
		}
	}
}

func TestE2ELaravelReportsErrorsAsText(t *testing.T) {
	t.Parallel()
	s := frameworkSite(t, harness.Schedule("throws", harness.ByHand+"worker = 'frameworks/throws.php'"))
	r := runNow(t, s.Node, "throws")
	if !strings.HasPrefix(r.Reason, "DomainException: the real error in ") || strings.Contains(r.Output, "<") {
		t.Errorf("%.1000s", r)
	}
	s.Logged(t, "In throws.php line") // as its console says it
}
