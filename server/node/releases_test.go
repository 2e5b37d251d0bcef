package node

import (
	"testing"

	"pogod/server/history"
)

func TestARemoteWorkerTellsItsRelease(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /offers", `{"worker":"pod","queues":["mail"],"release":"a\nb"}`, "release must be")
	w.expect("GET /rollout", "", "release is required")

	w.push(`{"payload":"a"}`)
	w.call(w.accept(w.poll()).ID, "ack", `{"next":{"worker":"other","queues":["mail"],"release":"v1"}}`, isOK)
	w.command("workers", "RELEASE", "v1")
	w.command("await-release v2 --timeout 1ms", "other runs v1", "pod tells no release", "may not know all its workers")
}

func TestAReloadIsNoTimeWhereRemoteWorkersRun(t *testing.T) {
	w := newRemoteWorker(t)
	w.history.History.Mark(history.Reload)
	w.push(`{"payload":"a"}`)
	w.command("failed mail --since reload", "no ")
	w.call(w.accept(w.poll()).ID, "fail", `{}`, isOK)

	const refusal = "this cluster has remote workers"
	w.command("retry --all-queues --since reload --yes", refusal)
	w.command("failed mail --since previous-reload", refusal)
	w.expect("GET /queues/mail/failed?before=reload", "", `"status":400`, refusal)
	w.expect("GET /queues/mail", "", `"failed":1`)
}
