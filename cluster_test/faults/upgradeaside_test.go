//go:build upgrade

package faults_test

import (
	"net/http"
	"strings"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// setsAsideOrRefuses asks a node for a pause by name and for a replacing push. Below asideLevel it must refuse both:
// if it overlooked what it does not know, it would pause the whole queue, or drop the push.
func (u *upgrade) setsAsideOrRefuses(n *harness.Node, level int) {
	t, k := u.T, ownerAt(n)
	t.Helper()
	defer k.close()

	holder := k.must(pushingAside(jsonObject{"payload": "old", "name": "Wild", "unique_key": "k"})).ID
	replacing := pushingAside(jsonObject{"payload": "new", "name": "Wild", "unique_key": "k", "on_duplicate": "replace"})
	want := "old"
	if level < asideLevel {
		u.refuses(k, pausingName("Wild", 0), "name")
		u.refuses(k, replacing, "on_duplicate")
		u.refusesOverLink(n)
	} else {
		k.must(pausingName("Wild", 0))
		if a := k.must(replacing); a.ID != holder {
			t.Errorf("job %s was not replaced: %s", holder, a)
		}
		want = "new"
	}

	is, status := n.Figures(harness.QueueAside), readAside(k)
	_, isPaused := pauseOf(status, "Wild")
	if status.Paused || is.Waiting() != 1 || isPaused != (level >= asideLevel) || isPaused != (is.Delayed == 1) {
		t.Fatalf("%s; at level %d the queue is %s", u, level, asJSON(status))
	}

	if level < asideLevel {
		u.refuses(k, resumingName("Wild"), "name")
	} else {
		k.must(resumingName("Wild"))
	}
	id, got := takeRemoteFrom(harness.QueueAside, k, k, longTimeout)
	if id.job() != holder || got.Payload != want {
		t.Errorf("%s; at level %d, job %s should have the payload %q: %s", u, level, holder, want, got)
	}
	k.await(id.acking())
}

// refuses requires that the release names the member that it does not know, and that this version holds the call back.
func (u *upgrade) refuses(k *remoteCaller, r remoteRequest, member string) {
	u.T.Helper()
	a := k.await(r)
	isRefused := a.HeldBack
	if k.nodes[0].Bin == u.release {
		isRefused = a.status == http.StatusBadRequest && strings.Contains(a.text, member)
	}
	if !isRefused {
		u.T.Errorf("%s; %v was answered %s", u, r, a)
	}
}

// refusesOverLink pushes as PHP does.
func (u *upgrade) refusesOverLink(n *harness.Node) {
	u.T.Helper()
	k := n.Caller(link.RolePHP, "")
	defer k.C.Close()

	options := asJSON(jsonObject{"unique_key": "k", "on_duplicate": "debounce"})
	code, body := k.Call(link.Request(nil, link.PushWith).String(harness.QueueAside).String("new").String(options))
	if code == 1 {
		u.T.Errorf("%s; a push with %s was answered %s", u, options, body)
	}
}
