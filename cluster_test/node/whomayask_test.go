package node_test

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// Users and a group that every Debian machine has.
var (
	nobody = &syscall.Credential{Uid: 65534, Gid: 65534}
	games  = &syscall.Credential{Uid: 5, Gid: 60}
	inAdm  = &syscall.Credential{Uid: 5, Gid: 60, Groups: []uint32{4}}
	root   = &syscall.Credential{}
)

// The commands of a node's own user reach it, of root, and of the group that its configuration
// names. Others see figures, and neither a payload nor a token to join with, also by asking
// the address that the web server's users can reach.
func TestWhoMayAskANode(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("it takes root to run commands as others")
	}
	t.Parallel()

	n := harness.NewNode(t, harness.Build(t, ""), "")
	program := harness.ReadFile(t, n.Bin)
	n.Bin = filepath.Join(n.Home, "pogod")
	n.PHP = "\n[queue.mail]\n"
	for _, step := range []error{
		harness.WriteProgram(n.Bin, program), os.Chmod(n.Home, 0o755),
		os.Chown(n.Home, int(nobody.Uid), int(nobody.Gid)),
	} {
		if step != nil {
			t.Fatal(step)
		}
	}

	const useSudo = `run this as nobody, with "sudo -u nobody pogod ..."`
	serveAsNobody(n, "")
	wantAccess(n, nobody, "")
	wantAccess(n, root, "")
	wantAccess(n, games, useSudo)
	wantAccess(n, inAdm, useSudo)
	testAdminAddressKeepsSecrets(t, n)
	testCommandsInAPrivateDirectory(t, n)
	n.Stop()

	serveAsNobody(n, `group = "adm"`)
	wantAccess(n, nobody, "")
	wantAccess(n, inAdm, "")
	wantAccess(n, games, `join the group adm, with "sudo usermod -aG adm games", and log in again; `+
		`or run this with "sudo -u nobody pogod ..."`)
	n.Stop()
}

// serveAsNobody starts the node as the user nobody, in the group adm, with more keys of [admin].
func serveAsNobody(n *harness.Node, adminKeys string) {
	t := n.T
	t.Helper()
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	harness.ReplaceInFile(t, n.Config(), "[admin]\n", "[admin]\n"+adminKeys+"\n")
	if err := os.Chmod(n.Config(), 0o644); err != nil {
		t.Fatal(err)
	}

	cmd := n.Command("serve")
	cmd.SysProcAttr.Credential = &syscall.Credential{Uid: nobody.Uid, Gid: nobody.Gid, Groups: inAdm.Groups}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	n.Adopt(cmd)
	n.Serving()
}

// wantAccess checks that a user may push, or else gets that advice. Every user may see the status.
func wantAccess(n *harness.Node, who *syscall.Credential, advice string) {
	t := n.T
	t.Helper()
	as := func(who *syscall.Credential, args ...string) (out string, code int) {
		cmd := n.Command(args...)
		cmd.SysProcAttr.Credential = who
		said, _ := cmd.CombinedOutput() // the code says
		return string(said), cmd.ProcessState.ExitCode()
	}

	out, code := as(who, "queue", "push", "mail", "a secret")
	want := advice == ""
	if want != (code == 0) || !want && !strings.Contains(out, "games may not use the node's socket "+n.Own()+": "+advice) {
		t.Errorf("a push by user %d: %d %s", who.Uid, code, out)
	}
	if out, code := as(who, "status"); code != 0 || !strings.Contains(out, "mail") {
		t.Errorf("status of user %d: %d %s", who.Uid, code, out)
	}
}

func testAdminAddressKeepsSecrets(t *testing.T, n *harness.Node) {
	for _, path := range []string{"/api/v1/queues/mail/jobs", "/api/v1/queues", "/api/v1/cluster/members"} {
		r, err := http.Get("http://" + n.Admin + path)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(r.Body)
		r.Body.Close()
		if err != nil || r.StatusCode != http.StatusForbidden || strings.Contains(string(body), "secret") {
			t.Errorf("%s: %s %s", path, r.Status, body)
		}
	}
}

// As after "sudo -u" in somebody's home: this user cannot look into the working directory.
func testCommandsInAPrivateDirectory(t *testing.T, n *harness.Node) {
	private := filepath.Join(n.Home, "private")
	if err := os.Mkdir(private, 0o700); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"queue", "ls", "--config", n.Config()}, 0, "mail"},
		{[]string{"queue", "ls", "--admin", n.Own()}, 0, "mail"},
		{[]string{"queue", "ls", "--data", n.Dir}, 3, "there is no such socket"}, // its file says where it is
		{[]string{"queue", "ls"}, 1, "say with --config or --data which node you mean"},
	} {
		cmd := exec.Command("setpriv",
			append([]string{"--reuid=nobody", "--regid=nogroup", "--clear-groups", n.Bin}, c.args...)...)
		cmd.Dir = private
		if out, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != c.code ||
			!strings.Contains(string(out), c.want) {
			t.Errorf("%q in another's directory: %d %s", c.args, cmd.ProcessState.ExitCode(), out)
		}
	}
}
