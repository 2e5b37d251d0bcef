package node_test

import (
	"encoding/json"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"pogod/cluster_test/harness"
)

const remoteExample = "../../examples/remote"

// The example's token, configuration and worker fit together, and KEDA's request shows the backlog.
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
	stop := startRemoteWorker(t,
		boundedCommand(t, remoteExample, "php -n worker.php", "POGOD_URL=http://"+n.Admin, "POGOD_TOKEN="+token))
	harness.Eventually(t, "the example has done a job", func() bool { return n.Figures("default").Acked == 1 })
	expect("1", "with one running job")
	if !strings.Contains(stop(), "Hello, Ada\n") {
		t.Error("the worker has not greeted")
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
