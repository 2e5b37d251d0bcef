package harness

import (
	"bufio"
	"os/exec"
	"testing"
)

// The clean-up fails the test if it does not wait.
func TestACgroupOutlivesItsLastProcess(t *testing.T) {
	t.Parallel()
	var cmd *exec.Cmd
	t.Cleanup(func() {
		if cmd != nil {
			_ = cmd.Wait() // it has ended by itself
		}
	})
	group := NewCgroup(t, 64<<20)

	cmd = exec.Command("sh", "-c", "echo inside; sleep 0.5")
	group.Enclose(cmd)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
}
