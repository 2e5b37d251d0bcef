package harness

import (
	"bytes"
	"context"
	"encoding/json"
	"net"
	"net/http"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
)

// balancer sends each call of a remote worker to any node.
type balancer struct {
	ctx   context.Context
	nodes []http.RoundTripper
	token string // "": they need none
}

// workerAnswer is the answer to such a call.
type workerAnswer struct {
	Delivery
	Offer       *Offered
	Next        *Delivery `json:"delivery"`
	AcceptsNext bool      `json:"accepts_next"`
	NotHeld     bool      `json:"not_held"`
	NotAccepted bool      `json:"not_accepted"` // this try has had no effect

	isAccepted bool
	isRepeat   bool // an earlier try may have taken effect
}

// code is the answer as the record has it.
func (a workerAnswer) code() int {
	switch {
	case a.isAccepted:
		return int(command.Accepted)
	case a.NotHeld:
		return int(command.Failure)
	}
	return codeLost
}

func newBalancer(ctx context.Context, sockets []string) *balancer {
	b := &balancer{ctx: ctx}
	for _, socket := range sockets {
		dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", socket)
		}
		b.nodes = append(b.nodes, &http.Transport{DialContext: dial})
	}
	return b
}

// ask repeats a call until it is accepted, its lease is gone, or the load ends. Each try waits longer than the last.
func (b *balancer) ask(path string, body map[string]any) workerAnswer {
	patience := time.Second
	a := b.try(path, body, patience)
	for a.code() == codeLost && Pause(b.ctx, remoteRest) {
		patience = min(2*patience, PushTimeout)
		isInDoubt := a.isRepeat || !a.NotAccepted
		a = b.try(path, body, patience)
		a.isRepeat = isInDoubt
	}
	return a
}

// try posts to a path below /api/v1.
func (b *balancer) try(path string, body map[string]any, within time.Duration) (a workerAnswer) {
	ctx, cancel := context.WithTimeout(b.ctx, within)
	defer cancel()

	text, _ := json.Marshal(body) // plain values: it cannot fail
	url := "http://localhost/api/v1" + path
	request, _ := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(text)) // it is well-formed
	request.Header.Set("Content-Type", "application/json")
	if b.token != "" {
		request.Header.Set("Authorization", "Bearer "+b.token)
	}

	response, err := b.nodes[testseed.N(len(b.nodes))].RoundTrip(request)
	if err != nil {
		return workerAnswer{}
	}
	defer response.Body.Close()
	if json.NewDecoder(response.Body).Decode(&a) != nil {
		return workerAnswer{}
	}
	a.isAccepted = response.StatusCode == http.StatusOK
	return a
}
