package processes

import (
	"os/exec"
	"syscall"
	"testing"
	"time"

	"pogod/server/config"
)

// The shell waits for its program to clean up, and runs nothing further.
func TestTheShellOfARunOutlivesSIGTERM(t *testing.T) {
	t.Parallel()
	s := config.Schedule{Command: `sh -c 'trap "echo clean" TERM; kill 0'; echo further`}
	for _, p := range []*Plan{{}, {HasPHP: true}} {
		args := p.program(&config.Config{}, &s).Args
		cmd := exec.Command(args[0], args[1:]...)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}

		if out, err := cmd.Output(); string(out) != "clean\n" || cmd.ProcessState.ExitCode() != 143 {
			t.Errorf("it says %q, and ends with %v", out, err)
		}
	}
}

func TestRunsStayOnlyWhereTheirKeysAllowIt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		schedule config.Schedule
		stays    bool
	}{
		{config.Schedule{Every: time.Second, Overlap: config.OverlapQueue}, true},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapSkip}, true},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapSkip, Expires: time.Minute}, true},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapQueue, Expires: time.Minute}, false},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapQueue, Exclude: []string{"12-25"}}, false},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapAllow}, false},
		{config.Schedule{Every: time.Second, Overlap: config.OverlapReplace}, false},
		{config.Schedule{Cron: "* * * * *", Overlap: config.OverlapQueue}, true},
		{config.Schedule{Cron: "* 8-18 * * *", Overlap: config.OverlapQueue}, false},
	} {
		if stays := new(Plan).program(&config.Config{}, &c.schedule).Stay != nil; stays != c.stays {
			t.Errorf("%+v: its runs stay: %v", c.schedule, stays)
		}
	}
}
