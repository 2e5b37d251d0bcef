package faults_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"pogod/cluster_test/harness"
	"pogod/queue/queuejson"
)

// The calls for pauses by name and for replacing pushes. All go to harness.QueueAside.

// declareAsideQueue declares a queue in which a job ends only by its consumer's word. The releases know its keys.
func declareAsideQueue(n *harness.Node) {
	n.PHP += fmt.Sprintf(limitSection, harness.QueueAside, "max_crashes = 0\n")
}

// readAside returns the status of the queue, as the caller's node has it. It is empty if the caller was stopped.
func readAside(k *remoteCaller) (status queuejson.Status) {
	a := k.ask(remoteRequest{path: "/queues/" + harness.QueueAside})
	if a.isFinal() && (a.status != http.StatusOK || json.Unmarshal([]byte(a.text), &status) != nil) {
		harness.Errorf(k.nodes[0].T, "the status of queue %s is %s", harness.QueueAside, a)
	}
	return status
}

// pausingName pauses a name for a time, or with 0 until it is resumed.
func pausingName(name string, lasts time.Duration) remoteRequest {
	return posting(jsonObject{"name": name, "for": lasts.Seconds()}, "queues", harness.QueueAside, "pause")
}

func resumingName(name string) remoteRequest {
	return posting(jsonObject{"name": name}, "queues", harness.QueueAside, "resume")
}

func pushingAside(body jsonObject) remoteRequest {
	return posting(body, "queues", harness.QueueAside, "jobs")
}

// pushingNamed pushes so many jobs in one commit. A repeat with the same key pushes none.
func pushingNamed(queue, name, payload string, count int, key string) remoteRequest {
	body := jsonObject{"payloads": slices.Repeat([]string{payload}, count), "name": name, "idempotency_key": key}
	return posting(body, "queues", queue, "jobs", "batch")
}

func pauseOf(status queuejson.Status, name string) (p queuejson.PausedName, isPaused bool) {
	for _, p := range status.PausedNames {
		if p.Name == name {
			return p, true
		}
	}
	return p, false
}

// ownerAt returns a caller that stays with a node, and may do all that its operator may.
func ownerAt(n *harness.Node) *remoteCaller {
	k := remoteCallerAt(n)
	k.via = atOwnSocket
	return k
}
