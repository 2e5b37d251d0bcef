package node_test

import (
	"encoding/json"
	"testing"

	"pogod/cluster_test/harness"
)

// TestPusherClients is a node with what an application has that knows nothing of it: pusher-js,
// Laravel Echo and Pusher's server SDK, as npm has them.
func TestPusherClients(t *testing.T) {
	t.Parallel()
	harness.NeedPusherJS(t)
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = "\n[websocket]\nlisten = \"127.0.0.1:0\"\n[[websocket.app]]\nid = \"shop\"\nkey = \"app-key\"\n" +
		"secret = \"app secret\"\nsubscription_count = true\n"
	n.Up()
	text, err := n.Get(t.Context(), "/status")
	if err != nil {
		t.Fatal(err)
	}
	var status struct{ Hub struct{ Listen string } }
	if err := json.Unmarshal(text, &status); err != nil {
		t.Fatal(err)
	}
	harness.CheckStockClients(t, status.Hub.Listen)
}
