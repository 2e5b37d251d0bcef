package node_test

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate/certtest"
)

// A real node serves its admin endpoint over TLS to clients with a token. The command line
// makes and uses the tokens. A renewed certificate needs no restart.
func TestAdminWithTLSAndTokens(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	cert, key := filepath.Join(n.Home, "a.crt"), filepath.Join(n.Home, "a.key")
	pool := certtest.Issue(t, 1, cert, key)
	tokens, entries := makeAdminTokens(t, n)
	n.PHP = "\n[admin.tls]\ncert = \"a.crt\"\nkey = \"a.key\"\n" + entries // appended to the configuration
	n.Start()

	client := &http.Client{Transport: &http.Transport{TLSClientConfig: trusting(pool), DisableKeepAlives: true}}
	ready := func() bool {
		r, err := client.Get("https://" + n.Admin + "/readyz")
		if err != nil {
			return false
		}
		defer r.Body.Close()
		return r.StatusCode == 200
	}
	harness.Eventually(t, "the node is ready", ready)
	testCommandsWithTokens(t, n, cert, tokens)

	pool = certtest.Issue(t, 2, cert, key)
	client.Transport = &http.Transport{TLSClientConfig: trusting(pool), DisableKeepAlives: true}
	harness.Eventually(t, "the new certificate is served", ready)

	said := harness.ReadFile(t, n.LogPath())
	for _, line := range []string{
		`msg="asked for a change" who=the-operate from=127.0.0.1:`,
		"method=POST path=/api/v1/queues/now/pause status=200", "who=the-read",
		"path=/api/v1/queues/now/pause status=403", "status    https://" + n.Admin + "/status",
		"dashboard https://" + n.Admin + "/ ",
	} {
		if !strings.Contains(string(said), line) {
			t.Errorf("no %q in the log", line)
		}
	}
	n.Stop()
}

// makeAdminTokens returns the file of a token for each role, and the text that configures them.
func makeAdminTokens(t *testing.T, n *harness.Node) (tokens map[string]string, text string) {
	t.Helper()
	tokens = map[string]string{}
	for _, role := range []string{"read", "operate"} {
		out, err := exec.Command(n.Bin, "admin", "token", "the-"+role, "--role", role, "--json").Output()
		var made struct{ Name, Role, Token, Hash string }
		if err == nil {
			err = json.Unmarshal(out, &made)
		}
		if err != nil {
			t.Fatal(err, string(out))
		}

		tokens[role] = filepath.Join(n.Home, role)
		harness.WriteFile(t, tokens[role], []byte(made.Token))
		text += fmt.Sprintf("\n[[admin.tokens]]\nname = %q\nrole = %q\nhash = %q\n", made.Name, made.Role, made.Hash)
	}
	return tokens, text
}

func testCommandsWithTokens(t *testing.T, n *harness.Node, cert string, tokens map[string]string) {
	pogod := func(args ...string) (string, int) {
		cmd := exec.Command(n.Bin, args...)
		out, _ := cmd.CombinedOutput() // the code says
		return string(out), cmd.ProcessState.ExitCode()
	}
	where := []string{"--admin", "https://" + n.Admin, "--admin-ca", cert}
	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{append([]string{"status"}, where...), 1, "answers 401: a token is needed"},
		{append([]string{"status", "--token-file", tokens["read"]}, where...), 0, "leader, production"},
		{[]string{"status", "--config", n.Config(), "--token-file", tokens["read"]}, 0, "leader, production"},
		{
			append([]string{"queue", "pause", harness.QueueNow, "--token-file", tokens["read"]}, where...), 1,
			"answers 403: the token the-read has the role read, but this request needs operate",
		},
		{
			append([]string{"queue", "pause", harness.QueueNow, "--token-file", tokens["operate"]}, where...), 0,
			"now is paused",
		},
		{append([]string{"cluster", "token", "--token-file", tokens["operate"]}, where...), 1, "request needs admin"},
		{[]string{"queue", "pause", harness.QueueLater, "--config", n.Config()}, 0, "later is paused"},
		{[]string{"status", "--admin", "https://" + n.Admin, "--token-file", tokens["read"]}, 1, "is not trusted"},
		{
			[]string{"status", "--admin", n.Admin, "--token-file", tokens["read"]},
			3,
			"no node answers at http://" + n.Admin,
		},
	} {
		if out, code := pogod(c.args...); code != c.code || !strings.Contains(out, c.want) {
			t.Errorf("%q: %d %s", c.args, code, out)
		}
	}

	for env, want := range map[string]string{
		"POGOD_TOKEN_FILE=" + tokens["read"]: " is ready: node ", "POGOD_TOKEN=": " is ready: node ",
	} {
		cmd := n.Command("doctor")
		cmd.Env = append(cmd.Env, env)
		if out, _ := cmd.CombinedOutput(); !strings.Contains(string(out), want) { // the findings say
			t.Errorf("doctor with %s says %s", env, out)
		}
	}
}

func trusting(pool *x509.CertPool) *tls.Config {
	return &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
}
