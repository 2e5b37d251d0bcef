package node_test

import (
	"encoding/json"
	"errors"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"pogod/cluster_test/harness"
)

const remoteExample = "../../examples/remote"

// withoutIni keeps PHP from loading pogod's extension, which the official image does not have.
var withoutIni = []string{"PHP_INI_SCAN_DIR=", "PHPRC=" + os.DevNull}

// The example's token, configuration and worker's image fit together, and KEDA's request shows the backlog.
func TestExampleOfRemoteWorkers(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("php"); err != nil {
		t.Skip(err)
	}
	n, token := exampleNode(t)
	serveAsConfigured(n)
	expect := func(want, when string) {
		t.Helper()
		if got := askAsKEDA(t, n, token); got != want {
			t.Fatalf("%s, the backlog is %s, not %s", when, got, want)
		}
	}

	expect("0", "at first")
	n.Done("push", "default", "Grace")
	n.Done("push", "default", "Ada")
	n.Done("push", "default", "later", "--delay", "1h")
	expect("2", "with two ready jobs")

	harness.Eventually(t, "another worker has a job", func() bool {
		var poll struct{ Offer struct{ ID string } }
		_, answer := n.Ask("POST", "/api/v1/offers", `{"worker":"other","queues":["default"],"wait":1}`)
		_ = json.Unmarshal([]byte(answer), &poll) // without an offer, the accept fails
		status, _ := n.Ask("POST", "/api/v1/queues/default/offers/"+poll.Offer.ID+"/accept", `{"worker":"other"}`)
		return status == 200
	})
	supervisor := asSupervisor(t, n, token, "../..", imageCommand(t, "CMD"))
	stop := startRemoteWorker(t, supervisor)
	harness.Eventually(t, "the example has done a job", func() bool { return n.Figures("default").Acked == 1 })
	expect("1", "with one running job")

	drainSupervisor(t, supervisor)
	if !strings.Contains(stop(), "Hello, Ada\n") {
		t.Error("the worker has not greeted")
	}
}

// The image's command works as process 1, and passes the image's health check while no node answers. It gets a network
// of its own, in which the check finds no other test's supervisor.
func TestExampleImageAsProcessOne(t *testing.T) {
	t.Parallel()
	const unshare = "unshare --map-root-user --net --pid --mount-proc --kill-child"
	if out, err := boundedCommand(t, ".", unshare+" php -n -v").CombinedOutput(); err != nil {
		t.Skipf("needs php and namespaces: %v: %s", err, out)
	}

	bin := harness.Build(t, "")
	line := func(instruction string) string {
		return bin + " " + strings.Join(imageCommand(t, instruction)[1:], " ")
	}
	container := boundedCommand(t, "../..", unshare+" sh -c", slices.Concat(withoutIni, []string{
		"POGOD_URL=http://127.0.0.1:8082", "POGOD_TOKEN=pogod_unused",
	})...)
	container.Args = append(container.Args,
		"(until "+line("HEALTHCHECK")+" | grep -q 'no node answers'; do sleep 0.2; done; "+
			line("HEALTHCHECK")+" && echo is well; kill -TERM 1) & exec "+line("CMD"))

	out, err := container.CombinedOutput()
	if err != nil || !regexp.MustCompile(`(?s)work-\w+: processes: 1;.*is well.*supervisor has stopped`).Match(out) {
		t.Errorf("%v\n%s", err, out)
	}
}

// No example has the supervisor killed before it has given back the jobs that outlast its --stop-timeout.
func TestExamplesLetTheSupervisorStop(t *testing.T) {
	t.Parallel()
	image, unit := imageCommand(t, "CMD"), strings.Fields(inExample(t, "pogod-work.service", `^ExecStart=(.+)`))

	for _, example := range []struct {
		file, grace string
		command     []string
	}{
		{"compose.yaml", `stop_grace_period: (\w+)s`, image},
		{"workers.yaml", `terminationGracePeriodSeconds: (\d+)`, image},
		{"pogod-work.service", `^TimeoutStopSec=(\w+)s$`, unit},
	} {
		grace, err := time.ParseDuration(inExample(t, example.file, example.grace) + "s")
		if err != nil {
			t.Fatal(err)
		}
		timeout, err := time.ParseDuration(example.command[slices.Index(example.command, "--stop-timeout")+1])
		if err != nil || grace < timeout+10*time.Second {
			t.Errorf("%s allows %v for a --stop-timeout of %v: %v", example.file, grace, timeout, err)
		}
	}

	probe := strings.Split(inExample(t, "workers.yaml", `exec: \{command: \[(.+)]`), ", ")
	if !slices.Equal(probe, imageCommand(t, "HEALTHCHECK")) {
		t.Errorf("the pod's probe is %q, and not the image's", probe)
	}
}

// The unit's command starts each process in the release that the link leads to, and systemd accepts the unit.
func TestExampleUnitOfSupervisor(t *testing.T) {
	t.Parallel()
	n, token := exampleNode(t)
	serveAsConfigured(n)
	top := t.TempDir()
	deploy := func(release string) (hasRun func() bool) {
		dir := filepath.Join(top, "releases", release)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		harness.WriteFile(t, dir+"/pogod-work.toml", []byte("[[worker]]\ncommand = 'touch ran'\n"))
		if err := errors.Join(os.Symlink(dir, top+"/next"), os.Rename(top+"/next", top+"/current")); err != nil {
			t.Fatal(err)
		}
		return func() bool { _, err := os.Stat(dir + "/ran"); return err == nil }
	}
	here := strings.NewReplacer("/srv/shop", top, "/usr/local/bin/pogod", n.Bin, "User=www-data", "User=root").Replace

	hasRun := deploy("1")
	dir := here(inExample(t, "pogod-work.service", `^WorkingDirectory=(.+)`))
	line := here(inExample(t, "pogod-work.service", `^ExecStart=(.+)`))
	supervisor := asSupervisor(t, n, token, dir, strings.Fields(line))
	startRemoteWorker(t, supervisor)
	harness.Eventually(t, "the first release runs", hasRun)
	harness.Eventually(t, "the second release runs", deploy("2"))
	drainSupervisor(t, supervisor)

	if _, err := exec.LookPath("systemd-analyze"); err != nil {
		t.Skip("needs systemd-analyze (Debian: systemd): ", err)
	}
	unit := filepath.Join(top, "pogod-work.service")
	harness.WriteFile(t, unit, []byte(here(string(harness.ReadFile(t, remoteExample+"/pogod-work.service")))))
	out, err := boundedCommand(t, top, "systemd-analyze verify --man=no "+unit).CombinedOutput()
	if err != nil || len(out) > 0 {
		t.Errorf("%v\n%s", err, out)
	}
}

// inExample returns what the pattern's group matches in a file of the example.
func inExample(t *testing.T, file, pattern string) string {
	t.Helper()
	found := regexp.MustCompile("(?m)" + pattern).FindSubmatch(harness.ReadFile(t, filepath.Join(remoteExample, file)))
	if found == nil {
		t.Fatalf("%s has no %s", file, pattern)
	}
	return string(found[1])
}

// imageCommand returns the words of the CMD or the HEALTHCHECK of the worker's image.
func imageCommand(t *testing.T, instruction string) (words []string) {
	t.Helper()
	list := inExample(t, "Dockerfile", `(?s)AS worker$.*?^`+instruction+` [^\[]*(\[.*?])`)
	if err := json.Unmarshal([]byte(strings.ReplaceAll(list, "\\\n", "")), &words); err != nil {
		t.Fatal(err)
	}
	return words
}

// asSupervisor returns a command of pogod, whose first word stands for the program of n.
func asSupervisor(t *testing.T, n *harness.Node, token, dir string, words []string) *exec.Cmd {
	env := slices.Concat(withoutIni, []string{"POGOD_URL=http://" + n.Admin, "POGOD_TOKEN=" + token})
	return boundedCommand(t, dir, n.Bin+" "+strings.Join(words[1:], " "), env...)
}

// drainSupervisor stops it as a container's runtime or systemd does.
func drainSupervisor(t *testing.T, supervisor *exec.Cmd) {
	t.Helper()
	if err := errors.Join(supervisor.Process.Signal(syscall.SIGTERM), supervisor.Wait()); err != nil {
		t.Error("the supervisor has not stopped well:", err)
	}
}

// exampleNode returns a node with the example's configuration, and the token that make-token.sh has made for it.
func exampleNode(t *testing.T) (n *harness.Node, token string) {
	n = nodeWithoutFile(t)
	for _, name := range []string{"pogod.toml", "make-token.sh"} {
		harness.WriteFile(t, filepath.Join(n.Home, name), harness.ReadFile(t, filepath.Join(remoteExample, name)))
	}
	if out, err := boundedCommand(t, n.Home, "sh make-token.sh").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	variables := strings.Fields(string(harness.ReadFile(t, filepath.Join(n.Home, ".env"))))
	n.Env = append(n.Env, variables...)
	return n, strings.TrimPrefix(variables[0], "TOKEN=")
}

// askAsKEDA returns the value that the trigger in scaling.yaml points at, as JSON.
func askAsKEDA(t *testing.T, n *harness.Node, token string) string {
	var scaled struct {
		Spec struct {
			Triggers []struct{ Metadata map[string]string }
		}
	}
	if err := yaml.Unmarshal(harness.ReadFile(t, remoteExample+"/scaling.yaml"), &scaled); err != nil {
		t.Fatal(err)
	}
	trigger := scaled.Spec.Triggers[0].Metadata
	address, err := url.Parse(trigger["url"])
	if err != nil {
		t.Fatal(err)
	}
	address.Host = n.Admin

	filter := regexp.MustCompile(`\.(\d+)`).ReplaceAllString("."+trigger["valueLocation"], "[$1]")
	const ask = `curl -fsS --max-time 60 --noproxy '*' --oauth2-bearer "$1" "$2" | jq -j "$3"`
	out, err := exec.Command("sh", "-c", ask, "sh", token, address.String(), filter).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return string(out)
}
