package cluster

import (
	"errors"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/heapuse"
)

// The sender is raft's own, as on a node of any version.
func TestRaftsRequestsArriveAsTheyWereSent(t *testing.T) {
	a, b := raftPair(t)
	id, to, sender := raft.ServerID(b.id), raft.ServerAddress(b.id), a.transport.NetworkTransport
	beats := make(chan raft.RPC)
	b.transport.SetHeartbeatHandler(func(rpc raft.RPC) { beats <- rpc })
	requests := b.transport.Consumer()

	exchange := func(at <-chan raft.RPC, request any, send func() error) {
		t.Helper()
		sent := make(chan error, 1)
		go func() { sent <- send() }() // ended by the answer
		rpc := get(t, at, "the request")
		if !reflect.DeepEqual(rpc.Command, request) {
			t.Errorf("a %T has changed", request)
		}
		if _, ok := request.(*raft.InstallSnapshotRequest); ok {
			if file, err := io.ReadAll(rpc.Reader); string(file) != "file" {
				t.Errorf("the file is %q, %v", file, err)
			}
		}
		rpc.Respond(nil, errors.New("heard"))
		if err := get(t, sent, "the answer"); err == nil || err.Error() != "heard" {
			t.Errorf("a %T is answered with %v", request, err)
		}
	}

	head := raft.RPCHeader{Addr: []byte(a.id)}
	vote := &raft.RequestVoteRequest{Term: 2}
	exchange(requests, vote, func() error { return sender.RequestVote(id, to, vote, new(raft.RequestVoteResponse)) })
	preVote := &raft.RequestPreVoteRequest{Term: 2}
	exchange(requests, preVote, func() error {
		return sender.RequestPreVote(id, to, preVote, new(raft.RequestPreVoteResponse))
	})
	now := &raft.TimeoutNowRequest{RPCHeader: head}
	exchange(requests, now, func() error { return sender.TimeoutNow(id, to, now, new(raft.TimeoutNowResponse)) })
	install := &raft.InstallSnapshotRequest{Size: 4}
	exchange(requests, install, func() error {
		return sender.InstallSnapshot(id, to, install, new(raft.InstallSnapshotResponse), strings.NewReader("file"))
	})

	args := &raft.AppendEntriesRequest{RPCHeader: head, Term: 2}
	exchange(beats, args, func() error { return sender.AppendEntries(id, to, args, new(raft.AppendEntriesResponse)) })

	// A large append is allocated once, and its pipeline waits for the answer.
	pipeline, err := a.transport.AppendEntriesPipeline(id, to)
	if err != nil {
		t.Fatal(err)
	}
	defer pipeline.Close()
	args.Entries = []*raft.Log{{Index: 1, Data: make([]byte, bytesInFlight+1), AppendedAt: time.Unix(5, 6).UTC()}}
	allocated := heapuse.Allocated(func() {
		exchange(requests, args, func() error {
			_, err := pipeline.AppendEntries(args, new(raft.AppendEntriesResponse))
			return err
		})
	})
	if allocated > 4*bytesInFlight { // TLS allocates too, under the race detector
		t.Errorf("an entry of %d bytes allocates %d", bytesInFlight, allocated)
	}
}

// A member that syncs must hear of further entries and of commits.
func TestAppendsArriveWhileEarlierOnesAwaitTheirAnswers(t *testing.T) {
	t.Parallel()
	a, b := raftPair(t)
	pipeline, err := a.transport.AppendEntriesPipeline(raft.ServerID(b.id), raft.ServerAddress(b.id))
	if err != nil {
		t.Fatal(err)
	}
	defer pipeline.Close()

	go func() { // ended with the pipeline
		for i := range uint64(raftInFlight) {
			args := &raft.AppendEntriesRequest{Term: 2, PrevLogEntry: i + 1}
			if _, err := pipeline.AppendEntries(args, new(raft.AppendEntriesResponse)); err != nil {
				return
			}
		}
	}()
	var waiting []raft.RPC
	for range raftInFlight {
		waiting = append(waiting, get(t, b.transport.Consumer(), "the next append"))
	}

	for _, rpc := range slices.Backward(waiting) {
		rpc.Respond(&raft.AppendEntriesResponse{LastLog: rpc.Command.(*raft.AppendEntriesRequest).PrevLogEntry}, nil)
	}
	for i := range uint64(raftInFlight) {
		f := get(t, pipeline.Consumer(), "an answer")
		if f.Request().PrevLogEntry != i+1 || f.Response().LastLog != i+1 {
			t.Errorf("append %d gets the answer to %d", f.Request().PrevLogEntry, f.Response().LastLog)
		}
	}
}
