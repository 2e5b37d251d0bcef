package node_test

import (
	"os"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestDoctor asks about a node that runs, in good health and with this and that broken.
func TestDoctor(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()
	if found, code := harness.Doctor(t, n.Command("doctor")); code != 0 {
		t.Errorf("%d\n%s", code, found)
	}
	out, err := n.Command("doctor").Output()
	if err != nil || !strings.Contains(string(out), "\nok       node ") ||
		!strings.Contains(string(out), "[admin] listen  "+n.Admin+" is in use, by the running node\n") {
		t.Errorf("%v\n%s", err, out)
	}
	broken := func(want string) {
		t.Helper()
		found, code := harness.Doctor(t, n.Command("doctor"))
		if !strings.Contains(found, want) || strings.HasPrefix(want, "problem") && code != 1 {
			t.Errorf("code %d, no %s in\n%s", code, want, found)
		}
	}
	good := harness.ReadFile(t, n.Config())
	write := func(text string) {
		t.Helper()
		harness.WriteFile(t, n.Config(), []byte(text))
	}
	// What a reload has left for a restart.
	write(string(good) + "\n[cluster]\njoin = [\"other:8083\"]\n")
	if out, err := n.Command("config", "reload").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	broken("warning: node: [cluster] join changed in the configuration, which needs a restart")
	write(string(good))
	// Its socket is gone.
	if err := os.Rename(n.Socket(), n.Socket()+".away"); err != nil {
		t.Fatal(err)
	}
	broken("problem: [node] socket: PHP cannot connect: link: no node is reachable at " + n.Socket())
	if err := os.Rename(n.Socket()+".away", n.Socket()); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(n.Own(), n.Own()+".away"); err != nil {
		t.Fatal(err)
	}
	broken("problem: [admin] socket: commands cannot reach the node: dial unix " + n.Own())
	if err := os.Rename(n.Own()+".away", n.Own()); err != nil {
		t.Fatal(err)
	}
	// Nobody answers where its configuration says that it listens.
	free := harness.FreeAddress(t)
	write(strings.Replace(string(good), n.Admin, free, 1))
	broken("warning: [admin] listen: " + free + " is free: the running node listens elsewhere")
	write(string(good))
	// It hangs: the lock is held, and nothing is answered.
	if err := n.Freeze(); err != nil {
		t.Fatal(err)
	}
	broken("but its admin endpoint gives no status")
	n.Kill()
	if found, code := harness.Doctor(t, n.Command("doctor")); code != 0 || strings.Contains(found, ": node:") {
		t.Errorf("of a node that ended: %d\n%s", code, found)
	}
}
