package harness

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"testing"
	"time"
)

// slowNode has a process, and says its Raft state after some time.
func slowNode(t *testing.T, state string, after time.Duration) *Node {
	n := NewNode(t, "", "")
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	process := exec.Command("sleep", "60")
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	n.Adopt(process)

	listener, err := net.Listen("unix", n.Own())
	if err != nil {
		t.Fatal(err)
	}
	answer := func(w http.ResponseWriter, r *http.Request) {
		Pause(r.Context(), after)
		fmt.Fprintf(w, `{"raft":{"state":%q,"term":1}}`, state)
	}
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: http.HandlerFunc(answer)}}
	server.Start()
	t.Cleanup(server.Close)
	return n
}

func TestWhoLeads(t *testing.T) {
	t.Parallel()
	c := &Cluster{T: t, Nodes: []*Node{slowNode(t, "Follower", 0), slowNode(t, "Leader", 500*time.Millisecond)}}
	if got := c.Leads(); got != 1 {
		t.Errorf("with a slow leader, node %d leads", got)
	}

	if err := c.Nodes[1].Freeze(); err != nil {
		t.Fatal(err)
	}
	if got := c.Leads(); got != -1 {
		t.Errorf("with a paused leader, node %d leads", got)
	}
}
