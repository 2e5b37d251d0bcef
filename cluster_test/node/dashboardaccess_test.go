package node_test

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// askWith sends a request with headers, given as names and values, and returns the status and body of its answer.
func askWith(t *testing.T, network, address, line, body string, headers ...string) (int, string) {
	t.Helper()
	method, path, _ := strings.Cut(line, " ")
	req, err := http.NewRequestWithContext(t.Context(), method, "http://localhost"+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}

	dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial(network, address) }
	r, err := (&http.Transport{DialContext: dial, DisableKeepAlives: true}).RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	answer, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.StatusCode, string(answer)
}

// A link from the admin socket works at the port of a real node. A reload ends the session of a removed token.
func TestSigningInToARealNode(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	tokens, entries := makeAdminTokens(t, n)
	n.PHP = entries
	n.Start()
	harness.Eventually(t, "the node serves", func() bool {
		_, err := n.Get(t.Context(), "/readyz")
		return err == nil
	})

	signIn := func(member, secret string) string {
		_, body := askWith(t, "tcp", n.Admin, "POST /api/v1/session", `{"`+member+`":"`+secret+`"}`)
		var session struct{ Secret string }
		if err := json.Unmarshal([]byte(body), &session); err != nil || session.Secret == "" {
			t.Fatal(err, body)
		}
		return "Bearer " + session.Secret
	}
	const pause = "POST /api/v1/queues/" + harness.QueueNow + "/pause"

	var link struct{ URL string }
	if err := json.Unmarshal([]byte(n.Run("dashboard", "--json", "--config", n.Config())), &link); err != nil {
		t.Fatal(err)
	}
	byLink := signIn("code", strings.TrimPrefix(link.URL, "http://"+n.Admin+"/#/sign-in?code="))
	byToken := signIn("token", string(harness.ReadFile(t, tokens["operate"])))

	withoutTokens := func(text string) string { return strings.Replace(text, entries, "", 1) }
	if _, _, err := n.Reconfigured(t, withoutTokens); err != nil {
		t.Fatal(err)
	}
	for session, want := range map[string]int{byLink: 200, byToken: 401} {
		if status, body := askWith(t, "tcp", n.Admin, pause, "", "Authorization", session); status != want {
			t.Error(status, want, body)
		}
	}

	for role, want := range map[string]int{"read": 403, "operate": 200} {
		status, body := askWith(t, "unix", n.Socket(), pause, "", "Pogod-Role", role, "Pogod-User", "ada")
		if status != want {
			t.Error(role, status, body)
		}
	}
	n.Logged(t, "who=ada", "status=200", "role=operate")
	n.Stop()
}
