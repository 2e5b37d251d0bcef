package clustercmd

import (
	"testing"

	"pogod/server/cli/remote"
)

func TestTypedAddressesOfNodes(t *testing.T) {
	t.Parallel()
	if got, err := memberAddress(" node1\n"); got != "node1:8083" || err != nil {
		t.Errorf("a member is at %q, %v", got, err)
	}
	if got, err := remote.AdminURL(" node1:1 "); err != nil || got.Host != "node1:1" {
		t.Errorf("a node is at %q, %v", got, err)
	}

	for _, two := range []string{"node1,node2", "node1,node2:1", "node1:1,node2:1", "node1 node2", "node1;node2"} {
		if got, err := memberAddress(two); err == nil {
			t.Errorf("%q is the member %q", two, got)
		}
		if got, err := remote.AdminURL(two); err == nil {
			t.Errorf("%q is the node %q", two, got)
		}
	}
}

func TestWithPort(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"node1": "node1:8083", "node1:1": "node1:1", "10.0.0.1": "10.0.0.1:8083", "fd00::1": "[fd00::1]:8083",
		"[fd00::1]": "[fd00::1]:8083", "[fd00::1]:1": "[fd00::1]:1",
	} {
		if got := withPort(in); got != want {
			t.Errorf("%s: %s", in, got)
		}
	}
}
