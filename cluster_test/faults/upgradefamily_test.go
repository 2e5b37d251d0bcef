//go:build upgrade

package faults_test

import (
	"net/http"
	"strings"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

const (
	noChildren = "child jobs need feature level 5"
	noReports  = "progress and results need feature level 5"
)

// isRefusedOn checks that a node of this version says why it has no children, progress and results at that level.
// The attempt must go on, and its job stay as it is.
func (k *keptFamily) isRefusedOn(n *harness.Node, level int) {
	n.T.Helper()
	refusesFamilyOverLink(n)
	if level >= remoteLevel {
		refusesFamilyOverHTTP(n)
	}

	is := n.Figures(harness.QueueFamilies)
	job := askAPI(n, "GET", jobPath(harness.QueueFamilies, k.Parent), "")
	if is.Enqueued != 1 || is.Waiting() != 1 || job.number("step_count") != 0 || job["progress"] != nil {
		n.T.Errorf("refused calls have left %v in %+v", job, is)
	}
}

func refusesFamilyOverLink(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	defer v.close()

	d := v.takeRelative("parent")
	for why, requests := range map[string][]link.Builder{
		noChildren: {
			d.request(link.Offspring).String(childrenStep), d.pushingChildren(keptChildren()),
			d.suspending(link.AwaitChildren, childrenStep, keptFor),
		},
		noReports: {d.reporting(jsonObject{"progress": jsonObject{"done": 9}}), d.reporting(jsonObject{"result": "9"})},
	} {
		for _, request := range requests {
			if a := v.ask(request); !a.HeldBack || !strings.Contains(a.Message, why) {
				n.T.Errorf("before the level has risen, %q was answered %+v", request, a)
			}
		}
	}
	v.must(d.request(link.Release).Int(0))
}

func refusesFamilyOverHTTP(n *harness.Node) {
	n.T.Helper()
	k := remoteCallerAt(n)
	defer k.close()

	id, _ := takeRemoteFrom(harness.QueueFamilies, k, k, longTimeout)
	progress := jsonObject{"progress": jsonObject{"done": 9}}
	for why, requests := range map[string][]remoteRequest{
		noChildren: {
			id.calling("children?name="+childrenStep, nil), id.pushingChildren(keptChildren()),
			id.calling("join", jsonObject{"name": childrenStep}),
		},
		noReports: {
			id.calling("report", progress), id.calling("release", progress),
			id.calling("ack", jsonObject{"result": "9"}),
		},
	} {
		for _, request := range requests {
			a := k.await(request)
			if a.status != http.StatusServiceUnavailable || !a.HeldBack || !strings.Contains(a.text, why) {
				n.T.Errorf("before the level has risen, %v was answered %s", request, a)
			}
		}
	}
	if a := k.await(id.calling("release", jsonObject{})); !a.hasSettled() {
		n.T.Errorf("after the refusals, the release of the job was answered %s", a)
	}
}
