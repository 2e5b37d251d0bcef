package work

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/config"
)

const (
	answerWithin = 3 * time.Second
	maxAnswer    = 16 << 20 // bytes
)

// Access is how the nodes are reached.
type Access struct {
	URLs  []*url.URL // at least one
	Token string
	TLS   *tls.Config // nil: the system's authorities
}

// nodes calls one node for as long as that answers, and then the next. It is safe for concurrent use.
type nodes struct {
	read func(*config.Supervisor) (Access, error)

	mu     sync.Mutex // guards the rest
	way               // in use
	proven way        // the last on which a node has answered, or else the first
	next   int        // in access.URLs
}

type way struct {
	access Access
	client *http.Client
}

func newNodes(read func(*config.Supervisor) (Access, error), cfg *config.Supervisor) (*nodes, error) {
	n := &nodes{read: read}
	err := n.readAgain(cfg)
	n.proven = n.way
	return n, err
}

// chooseWay follows a failed beat. The present access and the proven one take turns, each for a round of its nodes.
// A release may have a wrong one, while the processes of the former release need the beats for their jobs.
func (n *nodes) chooseWay(cfg *config.Supervisor, failures int) {
	if (failures-1)/n.count()%2 == 0 {
		_ = n.readAgain(cfg) // the former access stays
		return
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	n.way = n.proven
}

// readAgain keeps the former access if there is an error. The workers read theirs at each start, so a supervisor that
// kept an old token or address would fall silent while they work.
func (n *nodes) readAgain(cfg *config.Supervisor) error {
	access, err := n.read(cfg)
	if err != nil {
		return err
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	if n.client != nil {
		n.client.CloseIdleConnections()
	}
	n.access = access
	n.client = &http.Client{ // like PHP's client, it uses no proxy of the environment
		Transport: &http.Transport{
			TLSClientConfig: access.TLS, IdleConnTimeout: 5 * time.Second, DisableCompression: true,
			MaxIdleConnsPerHost: api.MaxSupervisedProcesses, // each tray makes its own calls
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return nil
}

func (n *nodes) count() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.access.URLs)
}

// refusal is a problem that a node has answered with.
type refusal struct {
	node   string
	status int
	detail string
}

func (r *refusal) Error() string {
	return fmt.Sprintf("the node at %s answers %d: %s", r.node, r.status, terminal.Line(r.detail))
}

func isRefusal(err error, statuses ...int) bool {
	r, is := errors.AsType[*refusal](err)
	return is && slices.Contains(statuses, r.status)
}

func isOfToken(err error) bool { return isRefusal(err, http.StatusUnauthorized, http.StatusForbidden) }

func (n *nodes) beat(beat *api.Beat) (answer api.BeatAnswer, err error) {
	err = n.post(api.SendBeat.Path, beat, &answer)
	if err == nil && answer.Backlogs == nil {
		err = errors.New("the answer is not that of pogod")
	}
	return answer, err
}

// release fails also if the job is no longer held.
func (n *nodes) release(job api.SupervisedJob, how api.Release) error {
	return n.post(api.ReleaseDelivery.At(job.Queue, job.Delivery), how, &api.Offered{})
}

func (n *nodes) post(path string, body, answer any) error {
	n.mu.Lock()
	by, nth := n.way, n.next
	node := n.access.URLs[nth%len(n.access.URLs)]
	n.mu.Unlock()

	err := post(by.client, node, path, by.access.Token, body, answer)

	n.mu.Lock()
	defer n.mu.Unlock()
	if err == nil {
		n.proven = by
	} else if !isRefusal(err, http.StatusConflict) {
		n.next = max(n.next, nth+1) // calls that fail together move on by one
	}
	return err
}

func post(client *http.Client, node *url.URL, path, token string, body, answer any) error {
	ctx, cancel := context.WithTimeout(context.Background(), answerWithin)
	defer cancel()

	text, _ := json.Marshal(body) // plain values: it cannot fail
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, node.JoinPath(path).String(), bytes.NewReader(text))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}

	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // it was read to its end, or failed
	if text, err = io.ReadAll(io.LimitReader(response.Body, maxAnswer)); err != nil {
		return err
	}

	var problem struct{ Detail string }
	switch {
	case response.StatusCode == http.StatusOK && json.Unmarshal(text, answer) == nil:
		return nil
	case json.Unmarshal(text, &problem) == nil && problem.Detail != "":
		return &refusal{node.Redacted(), response.StatusCode, problem.Detail}
	}
	return fmt.Errorf("the server at %s answers %s, and not as pogod does", node.Redacted(), terminal.Line(response.Status))
}
