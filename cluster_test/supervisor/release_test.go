package supervisor_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// phpWorker does jobs that last while the file "hold" of its site exists.
const phpWorker = `<?php require %q;
Pogod\Worker::run(function () {
    echo 'begin ', getmypid(), "\n";
    for (; file_exists(__DIR__ . '/../../../hold'); clearstatcache()) usleep(50000);
}, queues: %q);`

func TestADeploymentIsAwaited(t *testing.T) {
	t.Parallel()
	c, site := threeNodes(t), must(filepath.EvalSymlinks(t.TempDir()))
	current, hold := filepath.Join(site, "current"), filepath.Join(site, "hold")
	good := fmt.Sprintf(phpWorker, must(filepath.Abs("../../php/src/autoload.php")), queue)
	write := func(path, text string) {
		must(0, os.MkdirAll(filepath.Dir(path), 0o755))
		must(0, os.WriteFile(path, []byte(text), 0o644))
	}
	deploy := func(name, script string) {
		dir := filepath.Join(site, "releases", name)
		write(dir+"/bin/worker.php", script)
		write(dir+"/composer.json", "{}")
		write(dir+"/.env", "POGOD_URL="+urlsOf(c.Nodes[2], c.Nodes[1])+"\nPOGOD_TOKEN="+token+"\n")
		must(0, os.Symlink(dir, current+".new"))
		must(0, os.Rename(current+".new", current))
	}
	await := func(timeout string, succeeds bool, want string) {
		t.Helper()
		cmd := exec.Command(harness.Build(t, ""), "queue", "await-release", current, "--timeout", timeout)
		cmd.Dir, cmd.Env = site, []string{}
		if said, err := cmd.CombinedOutput(); (err == nil) != succeeds || !strings.Contains(string(said), want) {
			t.Fatalf("no %q, or %v: %s", want, err, said)
		}
	}

	deploy("1", good)
	s := newSupervisor(t, urlsOf(c.Nodes[0]), "--", "php", "-n", "bin/worker.php") // no other node gets its polls
	s.Dir, s.Env = current, append(s.Env, "PWD="+current)
	s.start()
	await("90s", true, "all remote workers run "+site+"/releases/1")

	write(hold, "")
	push(c.Nodes[0], "a")
	s.pidAfter("begin", 1)
	deploy("2", good)
	await("2s", false, "runs "+site+"/releases/1")
	must(0, os.Remove(hold))

	began := time.Now()
	await("20s", true, "all remote workers run "+site+"/releases/2") // before the old worker is forgotten
	t.Log("a deployment took", time.Since(began))

	deploy("3", "<?php exit(3);")
	await("60s", false, "does not work: worker ")

	deploy("4", good)
	await("60s", true, "all remote workers run")

	c.Nodes[2].Kill()
	deploy("5", good)
	await("90s", true, "all remote workers run")

	deploy("6", "<?php sleep(900);")
	await("20s", false, "has not asked for a job yet")
	deploy("7", good)
	await("30s", true, "all remote workers run")
}
