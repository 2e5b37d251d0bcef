package faults_test

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

const (
	remoteToken = "of-remote-workers"

	// answerWithin is how long a remoteCaller waits for a node, beyond the wait of a poll.
	answerWithin = 5 * time.Second
)

// declareRemoteQueues declares the queues of remote workers. The releases know their keys.
func declareRemoteQueues(n *harness.Node) {
	const section = stepSection + "max_crashes = 0\n"
	n.PHP += fmt.Sprintf(section+section, harness.QueueRemote, harness.QueueStepsRemote)
}

// admitRemoteWorkers declares their queues, and the token with which they come to the admin port.
func admitRemoteWorkers(n *harness.Node) {
	declareRemoteQueues(n)
	n.PHP += fmt.Sprintf("\n[[admin.tokens]]\nname = 'remote'\nrole = 'app'\nhash = 'sha256:%x'\n",
		sha256.Sum256([]byte(remoteToken)))
}

// entrance is where a node takes HTTP.
type entrance struct {
	network, token string
	address        func(*harness.Node) string
}

var (
	atPort      = entrance{"tcp", remoteToken, func(n *harness.Node) string { return n.Admin }}
	atSocket    = entrance{"unix", "", (*harness.Node).Socket}
	atOwnSocket = entrance{"unix", "", (*harness.Node).Own}
)

// jsonObject is the body of a request.
type jsonObject = map[string]any

// remoteRequest is a call of the HTTP API.
type remoteRequest struct {
	path string     // below /api/v1
	body jsonObject // nil: it is a GET
	wait time.Duration
	call string // its api.CallHeader, if it has one

	origin string // its api.OriginHeader, if it has one

	deletes bool // it is a DELETE, and has no body
}

// remoteAnswer is the answer to any remoteRequest.
type remoteAnswer struct {
	stepAnswer
	status    int // 0: there was no answer
	text      string
	forgotten string // the id in an earlier answer that was taken for lost

	Offer       *remoteID
	Delivery    *remoteAnswer
	AcceptsNext bool `json:"accepts_next"`
	State       string
	Progress    *queuejson.Progress
	Queue       string
	Payload     string
	Group       string
	Attempts    int
	Retried     bool
	Replaced    bool
	IDs         []string
	Timeout     float64
	Fence       uint64
	Tied        bool
	Lock        kv.LockStatus
	Locks       []kv.LockStatus
	NotAccepted bool `json:"not_accepted"`
}

func (a remoteAnswer) String() string { return fmt.Sprint(a.status, " ", a.text) }

// isFinal reports whether repeating the call would not help.
func (a remoteAnswer) isFinal() bool {
	return a.HeldBack || a.status != 0 && a.status < http.StatusInternalServerError
}

// hasSettled reports whether a call that settles was accepted, or an earlier try of it may have been.
func (a remoteAnswer) hasSettled() bool { return a.accepted() || a.NotHeld && a.repeated }

// remoteCaller makes one call at a time, over a connection that it keeps.
type remoteCaller struct {
	ctx    context.Context
	nodes  []*harness.Node
	via    entrance
	forget int // it takes one in so many answers for lost; 0: none

	transport *http.Transport // to one of the nodes; nil: the next call chooses one
}

// remoteCallerAt returns one that stays with the socket of a node, until the test ends.
func remoteCallerAt(n *harness.Node) *remoteCaller {
	k := &remoteCaller{ctx: n.T.Context(), nodes: []*harness.Node{n}, via: atSocket}
	n.T.Cleanup(k.close)
	return k
}

// must makes a call that has to be accepted, as soon as the node can answer.
func (k *remoteCaller) must(r remoteRequest) remoteAnswer {
	t := k.nodes[0].T
	t.Helper()
	a := k.await(r)
	if !a.accepted() {
		t.Fatalf("%v was answered %s", r, a)
	}
	return a
}

// await is ask for nodes that are well. It gives up if they do not answer for long.
func (k *remoteCaller) await(r remoteRequest) remoteAnswer {
	ctx, cancel := context.WithTimeout(k.ctx, harness.ReadyWithin)
	defer cancel()
	return k.askUntil(ctx, r)
}

// ask repeats a call on any node until its outcome is known. The answer's code is 0 if the caller was stopped first.
func (k *remoteCaller) ask(r remoteRequest) remoteAnswer { return k.askUntil(k.ctx, r) }

func (k *remoteCaller) askUntil(ctx context.Context, r remoteRequest) remoteAnswer {
	repeated, forgotten := false, ""
	for {
		a := k.try(r, r.wait+answerWithin)
		a.repeated, a.forgotten = repeated, forgotten
		isForgotten := k.forget > 0 && testseed.N(k.forget) == 0
		if a.isFinal() && !isForgotten {
			return a
		}

		repeated = repeated || !a.NotAccepted
		forgotten = cmp.Or(forgotten, a.ID)
		k.close()
		if !harness.Pause(ctx, repeatAfter) {
			return remoteAnswer{text: "the last try got " + a.String()}
		}
	}
}

// askImpatiently soon gives up on a node that is silent. A remote lease outlasts its node, and would keep its place
// under the limits from all other consumers.
func (k *remoteCaller) askImpatiently(r remoteRequest) remoteAnswer {
	repeated := false
	for patience := 500 * time.Millisecond; ; patience = min(patience+patience/2, answerWithin) {
		a := k.try(r, patience)
		a.repeated = repeated
		if a.status == http.StatusBadRequest {
			harness.Errorf(k.nodes[0].T, "%v was answered %s", r, a)
		}
		if a.isFinal() || !harness.Pause(k.ctx, repeatAfter) {
			return a
		}

		repeated = repeated || !a.NotAccepted
		k.close()
	}
}

// try makes one call, and closes its connection if there is no answer in time.
func (k *remoteCaller) try(r remoteRequest, within time.Duration) (a remoteAnswer) {
	ctx, cancel := context.WithTimeout(k.ctx, within)
	defer cancel()
	response, err := k.send(ctx, r)
	if err != nil {
		return remoteAnswer{text: err.Error()}
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return remoteAnswer{text: err.Error()}
	}

	a.status, a.text = response.StatusCode, string(body)
	if json.Unmarshal(body, &a) == nil && a.status < http.StatusMultipleChoices {
		a.Code = cmp.Or(a.Code, command.Accepted) // not every document has a code
	} else {
		a.Code = cmp.Or(a.Code, command.Failure)
	}
	return a
}

func (k *remoteCaller) send(ctx context.Context, r remoteRequest) (*http.Response, error) {
	method, body := http.MethodGet, ""
	if r.body != nil {
		method, body = http.MethodPost, asJSON(r.body)
	} else if r.deletes {
		method = http.MethodDelete
	}
	request, err := http.NewRequestWithContext(ctx, method, "http://localhost/api/v1"+r.path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if r.call != "" {
		request.Header.Set(api.CallHeader, r.call)
	}
	if r.origin != "" {
		request.Header.Set(api.OriginHeader, r.origin)
	}
	if k.via.token != "" {
		request.Header.Set("Authorization", "Bearer "+k.via.token)
	}

	if k.transport == nil {
		k.transport = k.via.transportTo(k.nodes[testseed.N(len(k.nodes))])
	}
	return k.transport.RoundTrip(request)
}

func (e entrance) transportTo(n *harness.Node) *http.Transport {
	return &http.Transport{DialContext: func(context.Context, string, string) (conn net.Conn, err error) {
		err = n.Within(func() (err error) {
			conn, err = net.DialTimeout(e.network, e.address(n), answerWithin)
			return err
		})
		return conn, err
	}}
}

// close ends the connection. The next call goes to any node.
func (k *remoteCaller) close() {
	if k.transport != nil {
		k.transport.CloseIdleConnections()
		k.transport = nil
	}
}

// remoteID names an offer or a delivery.
type remoteID struct{ Queue, ID string }

func (id remoteID) parsed() queue.Delivery {
	job, lease, _ := queue.ParseDeliveryID(id.ID)
	return queue.Delivery{Queue: id.Queue, Job: job, Lease: lease}
}

func (id remoteID) job() string { return id.parsed().Job.String() }

func (id remoteID) accepting(worker string, timeout time.Duration) remoteRequest {
	return posting(jsonObject{"worker": worker, "timeout": timeout.Seconds()},
		"queues", id.Queue, "offers", id.ID, "accept")
}

func (id remoteID) declining() remoteRequest {
	return posting(jsonObject{}, "queues", id.Queue, "offers", id.ID, "decline")
}

// calling is any call of a delivery.
func (id remoteID) calling(call string, body jsonObject) remoteRequest {
	return posting(body, "queues", id.Queue, "deliveries", id.ID, call)
}

func (id remoteID) acking() remoteRequest { return id.calling("ack", jsonObject{}) }

func (id remoteID) freeing(worker string) remoteRequest {
	return posting(jsonObject{"worker": worker}, "queues", id.Queue, "jobs", id.job(), "free")
}

// locking takes a lock that only the end of the delivery frees. The delivery is its owner.
func (id remoteID) locking(name string) remoteRequest {
	return posting(jsonObject{"name": name, "owner": id.ID, "delivery": id.ID}, "locks", "acquire")
}

func (id remoteID) untying(name string) remoteRequest {
	return posting(jsonObject{"name": name, "owner": id.ID, "untie": id.ID, "ttl": 3600}, "locks", "refresh")
}

func (id remoteID) unlocking(name string) remoteRequest {
	return posting(jsonObject{"name": name, "owner": id.ID}, "locks", "release")
}

func askingForHolder(lock string) remoteRequest {
	return remoteRequest{path: "/locks/holder?name=" + url.QueryEscape(lock)}
}

func polling(worker string, wait time.Duration, queues ...string) remoteRequest {
	body := jsonObject{"worker": worker, "queues": queues, "wait": wait.Seconds()}
	return remoteRequest{path: "/offers", body: body, wait: wait}
}

// pushingRemote pushes a job to QueueRemote, once for each payload.
func pushingRemote(payload string) remoteRequest {
	return posting(jsonObject{"payload": payload, "idempotency_key": payload}, "queues", harness.QueueRemote, "jobs")
}

func posting(body jsonObject, path ...string) remoteRequest {
	return remoteRequest{path: "/" + strings.Join(path, "/"), body: body}
}
