//go:build php && extension

package phpext

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"testing"
)

// valgrind runs php, which must leave no memory behind and use none wrongly.
func valgrind(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	path, err := exec.LookPath("valgrind")
	if err != nil || testing.Short() {
		t.Skip("it is slow, and needs valgrind")
	}

	cmd.Path, cmd.Args = path, append([]string{
		"valgrind", "-q", "--error-exitcode=99",
		"--leak-check=full", "--show-leak-kinds=definite", "--errors-for-leak-kinds=definite",
	}, cmd.Args...)
	cmd.Env = append(cmd.Env, "USE_ZEND_ALLOC=0", "POGO_WORKER=w")
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil || cmd.ProcessState.ExitCode() == 99 || bytes.Contains(out, []byte("==")) {
		t.Errorf("%v: %v\n%s", cmd.Args, err, out)
	}
}

func TestValgrind(t *testing.T) {
	n := newNode(t)
	script, err := filepath.Abs("testdata/ways.php")
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"-r", `for ($i = 0; $i < 3; $i++) { pogo_queue_push('echo', str_repeat('x', $i << 20));
			pogo_queue_ack('q', 'd'); pogo_queue_status(); pogo_queue_failed('q');
			pogo_queue_reserve(['q', 'r'], 1); try { pogo_queue_reserve(['q', '']); } catch (ValueError) {}
			try { pogo_queue_reserve(['q', []]); } catch (TypeError) {}
			try { pogo_queue_push('q', 'p', -1); } catch (ValueError) {} }`},
		{"-r", noNode},
		{script},
	} {
		cmd := php(t, n.path, args...)
		if args[1%len(args)] == noNode {
			cmd = php(t, "", args...)
		}
		for _, payload := range []string{"echo a", "late", "buffer b", "forget", "throw t"} {
			if len(args) == 1 {
				n.push("q", payload)
			}
		}
		valgrind(t, cmd)
	}
}
