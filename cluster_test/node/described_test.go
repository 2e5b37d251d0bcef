package node_test

import (
	"encoding/json"
	"net/http"
	"strings"

	"pogod/cluster_test/harness"
	"pogod/queue/queuejson"
)

// described returns "NAME < ORIGIN" for each job of a state that has the payload.
func described(n *harness.Node, name, state, payload string) (all []string) {
	n.T.Helper()
	var page struct{ Jobs []queuejson.JobStatus }
	status, body := n.Ask("GET", "/api/v1/queues/"+name+"/jobs?state="+state, "")
	if err := json.Unmarshal([]byte(body), &page); err != nil || status != http.StatusOK {
		n.T.Fatalf("%d %s: %v", status, body, err)
	}

	for _, j := range page.Jobs {
		origin := ""
		if o := j.Origin; o != nil {
			origin = strings.Join(strings.Fields(o.Kind+" "+o.Name+" "+o.Queue+" "+o.ID), " ")
		}
		if j.Payload == payload {
			all = append(all, j.Name+" < "+origin)
		}
	}
	return all
}
