package cli

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/server/cli/clustercmd"
)

func TestToken(t *testing.T) {
	t.Parallel()
	addr, _ := endpointOf(t, "follower.json", true)
	code, out, errs := run(Deps{}, "cluster", "token", "--admin", addr)
	if code != 0 || out != "pogod1_abc\n" || errs != "" {
		t.Errorf("%d %q %q", code, out, errs)
	}

	code, out, errs = run(Deps{}, "cluster", "token", "--json", "--admin", addr)
	var k api.Token
	err := json.Unmarshal([]byte(out), &k)
	if code != 0 || errs != "" || err != nil || k.Token != "pogod1_abc" ||
		!k.ExpiresAt.Equal(noon.Add(15*time.Minute)) {
		t.Errorf("%d %q %q %v", code, out, errs, err)
	}

	code, out, errs = run(Deps{}, "cluster", "token", "--worker", "--admin", addr)
	if code != 0 || out != "pogod1_worker\n" || errs != "" {
		t.Errorf("%d %q %q", code, out, errs)
	}

	// A terminal also gets the next step.
	code, out, errs = runOn(screens{true, true}, Deps{}, "cluster", "token", "--admin", addr)
	if code != 0 || out != "pogod1_abc\n" ||
		errs != "\non the new node, within 15m:\n  pogod cluster join 10.0.0.2:8083 pogod1_abc\n" {
		t.Errorf("%d %q %q", code, out, errs)
	}
	for _, on := range []screens{{stdout: true}, {stderr: true}} { // the other one is piped
		code, out, errs = runOn(on, Deps{}, "cluster", "token", "--admin", addr)
		if code != 0 || out != "pogod1_abc\n" || errs != "" {
			t.Errorf("%+v: %d %q %q", on, code, out, errs)
		}
	}
	lone, _ := endpointOf(t, "small.json", true) // does not know where it is
	_, _, errs = runOn(screens{true, true}, Deps{}, "cluster", "token", "--admin", lone)
	if !strings.Contains(errs, "pogod cluster join ADDRESS pogod1_abc\n") {
		t.Errorf("%q", errs)
	}
}

func TestMembersTable(t *testing.T) {
	t.Parallel()
	addr, s := endpointOf(t, "follower.json", true)
	var m api.Members
	shownAndJSON(t, "members", addr, &m)
	if len(m.Members) != 5 {
		t.Errorf("%+v", m)
	}
	var b bytes.Buffer
	clustercmd.PrintMembers(&b, s.Raft.Members, noon, true)
	golden(t, "members.colour.txt", b.String())
}

// shownAndJSON has "cluster NAME" answer as NAME.txt says, and as one line of JSON.
func shownAndJSON(t *testing.T, name, addr string, into any) {
	t.Helper()
	code, out, errs := run(Deps{}, "cluster", name, "--admin", addr)
	if code != 0 || errs != "" || strings.Contains(out, "\x1b") {
		t.Errorf("%d %q %q", code, out, errs)
	}
	golden(t, name+".txt", out)
	code, out, errs = run(Deps{}, "cluster", name, "--json", "--admin", addr)
	err := json.Unmarshal([]byte(out), into)
	if code != 0 || errs != "" || err != nil || strings.Count(out, "\n") != 1 {
		t.Errorf("%d %q %q %v", code, out, errs, err)
	}
}

func TestAskingWithoutCluster(t *testing.T) {
	t.Parallel()
	addr, _ := endpointOf(t, "small.json", false)
	want := "pogod: the node at http://" + addr + ` answers 409: this node is part of no cluster: ` +
		`stop it, run "pogod cluster init", and start it again` + "\n"
	for _, name := range []string{"token", "members", "transfer"} {
		code, out, errs := run(Deps{}, "cluster", name, "--admin", addr)
		if code != ExitFailed || out != "" || errs != want {
			t.Errorf("%s: %d %q %q", name, code, out, errs)
		}
	}

	code, _, errs := run(Deps{}, "cluster", "compare", "--admin", addr)
	if code != ExitFailed || !strings.Contains(errs, "no other state to compare") || strings.Contains(errs, "init") {
		t.Errorf("compare: %d %q", code, errs)
	}
}

func TestLeave(t *testing.T) {
	t.Parallel()
	addr, _ := endpointOf(t, "follower.json", true)
	for _, c := range []struct {
		typed, args string
		code        int
		out, errs   string
	}{
		{"", "", ExitDone, "this node has left the cluster\n", ""},
		{"", "abc --json", ExitDone, `{"left":"abc"}` + "\n", ""},
		{"", "up", ExitFailed, "", "answers 409: declined: node up stays\n"},
		{"", "up --force", ExitDone, "node up was removed from the cluster\n", ""},
		{"n\n", "", ExitFailed, "", "pogod: nothing was changed\n"},
		{
			"y\n", "abc", ExitDone, "node abc was removed from the cluster\n",
			"permanently remove node abc from the cluster? [y/N] ",
		},
		{"n\n", "--yes", ExitDone, "this node has left the cluster\n", ""},
	} {
		d := Deps{Stdin: strings.NewReader(c.typed)}
		code, out, errs := runOn(screens{stderr: c.typed != ""}, d,
			append([]string{"cluster", "leave", "--admin", addr}, strings.Fields(c.args)...)...)
		if code != c.code || out != c.out || !strings.HasSuffix(errs, c.errs) || c.errs == "" && errs != "" {
			t.Errorf("%q %q: %d %q %q", c.typed, c.args, code, out, errs)
		}
	}
}

func TestTransfer(t *testing.T) {
	t.Parallel()
	addr, _ := endpointOf(t, "follower.json", true)
	for _, c := range []struct {
		args      []string
		code      int
		out, errs string
	}{
		{nil, ExitDone, "led-by-\n", ""},
		{[]string{"abc"}, ExitDone, "led-by-abc\n", ""},
		{[]string{"abc", "--json"}, ExitDone, `{"leader":"led-by-abc"}` + "\n", ""},
		{
			[]string{"none"},
			ExitFailed, "",
			"pogod: the node at http://" + addr + " answers 409: declined: node none is no member\n",
		},
		{
			[]string{"a", "b"},
			ExitUsage, "",
			`pogod: pogod cluster transfer takes the id of one node at most: "pogod cluster members" lists them` + "\n",
		},
	} {
		code, out, errs := run(Deps{}, append([]string{"cluster", "transfer", "--admin", addr}, c.args...)...)
		if code != c.code || out != c.out || errs != c.errs {
			t.Errorf("%q: %d %q %q", c.args, code, out, errs)
		}
	}
}

func TestAskingOthers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ body, want string }{
		{`{}`, "sent an answer that this pogod cannot read (it is empty): use the node's version of pogod, or --json"},
		{`{"token":7}`, "sent an answer that this pogod cannot read ("},
		{`<html>`, "is not pogod's admin endpoint: give its address with --admin"},
	} {
		h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte(c.body))
		}))
		code, out, errs := run(Deps{}, "cluster", "token", "--admin", h.URL)
		if code != ExitFailed || out != "" || !strings.Contains(errs, c.want) {
			t.Errorf("%s: %d %q %q", c.body, code, out, errs)
		}
		h.Close()
	}
}
