package cluster

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// POGOD_SEEDED_LOSSES names a file with lines "CALL request" or "CALL answer". For each line the node loses that
// part of the next such call, once. Other lines only make the file differ: a test can change it while the node runs,
// and each change begins anew. What was lost is appended to the file of the same name with ".done".
//
// TCP loses nothing without losing its connection, so the caller gets an error. A call of raft is lost at the node that
// makes it, and a peer's call at the node that gets it.
var lossFile = os.Getenv("POGOD_SEEDED_LOSSES")

// peerCalls names the frames that can be lost. The first three have no answer.
var peerCalls = map[op]string{
	opPing: "ping", opPeers: "peers", opOffer: "offer", opSubmit: "submit", opOpenSession: "open-session",
	opEndSession: "end-session", opReadIndex: "read-index", opAdmit: "admit", opAdmitWorker: "admit",
	opResetTime: "reset-time", opDefine: "define", opTransfer: "transfer", opRemove: "remove", opReload: "reload",
}

// errSeededLoss has the type of a broken connection's error.
var errSeededLoss error = &net.OpError{Op: "call", Err: errors.New("lost for a test")}

// losses are those that are still to come.
var losses struct {
	mu    sync.Mutex // guards the rest
	text  string     // of the file
	read  time.Time
	lines map[string]bool
}

// loses reports whether that part of this call is lost.
func loses(call, part string) bool {
	if lossFile == "" {
		return false
	}
	losses.mu.Lock()
	defer losses.mu.Unlock()

	if time.Since(losses.read) > 20*time.Millisecond {
		losses.read = time.Now()
		if b, _ := os.ReadFile(lossFile); string(b) != losses.text { // without a file nothing is lost
			losses.text, losses.lines = string(b), map[string]bool{}
			for line := range strings.Lines(losses.text) {
				losses.lines[line] = true
			}
		}
	}

	line := call + " " + part + "\n"
	if !losses.lines[line] {
		return false
	}
	delete(losses.lines, line)
	if f, err := os.OpenFile(lossFile+".done", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600); err == nil {
		_, _ = f.WriteString(line) // it is only counted
		_ = f.Close()
	}
	return true
}

// lossyCall makes a call of raft, unless its request is lost.
func lossyCall(call string, do func() error) error {
	if loses(call, "request") {
		return fmt.Errorf("%w: the request of %s", errSeededLoss, call)
	}
	err := do()
	if err == nil && loses(call, "answer") {
		return fmt.Errorf("%w: the answer to %s", errSeededLoss, call)
	}
	return err
}

// lossy returns raft's transport, with the losses of the file.
func lossy(t transport) raft.Transport {
	if lossFile == "" {
		return t
	}
	return &lossyTransport{transport: t}
}

type lossyTransport struct {
	transport
	gotFile sync.Map // has the ids of the members that got a data file, and no entry since
}

// append makes one of the calls "heartbeat", "append" and "append-after-file".
func (t *lossyTransport) append(id raft.ServerID, req *raft.AppendEntriesRequest, do func() error) error {
	if len(req.Entries) == 0 {
		return lossyCall("heartbeat", do)
	}
	if _, first := t.gotFile.LoadAndDelete(id); first {
		return lossyCall("append-after-file", do)
	}
	return lossyCall("append", do)
}

// AppendEntries implements raft.Transport.
func (t *lossyTransport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	return t.append(id, req, func() error { return t.transport.AppendEntries(id, to, req, resp) })
}

// AppendEntriesPipeline implements raft.Transport.
func (t *lossyTransport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.transport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return lossyPipeline{p, t, id}, nil
}

type lossyPipeline struct {
	raft.AppendPipeline
	t  *lossyTransport
	id raft.ServerID
}

// AppendEntries implements raft.AppendPipeline. A loss ends the connection, with the answers that are on their way.
func (p lossyPipeline) AppendEntries(
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (f raft.AppendFuture, err error) {
	err = p.t.append(p.id, req, func() (err error) {
		f, err = p.AppendPipeline.AppendEntries(req, resp)
		return err
	})
	if errors.Is(err, errSeededLoss) {
		return nil, errors.Join(err, p.Close())
	}
	return f, err
}

// RequestVote implements raft.Transport.
func (t *lossyTransport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) error {
	return lossyCall("vote", func() error { return t.transport.RequestVote(id, to, req, resp) })
}

// RequestPreVote implements raft.WithPreVote.
func (t *lossyTransport) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) error {
	return lossyCall("pre-vote", func() error { return t.transport.RequestPreVote(id, to, req, resp) })
}

// TimeoutNow implements raft.Transport.
func (t *lossyTransport) TimeoutNow(
	id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse,
) error {
	return lossyCall("timeout-now", func() error { return t.transport.TimeoutNow(id, to, req, resp) })
}

// InstallSnapshot implements raft.Transport.
func (t *lossyTransport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse,
	file io.Reader,
) error {
	err := lossyCall("file", func() error { return t.transport.InstallSnapshot(id, to, req, resp, file) })
	if err == nil {
		t.gotFile.Store(id, true)
	}
	return err
}

// unanswered has the requests whose answers will be lost.
var unanswered sync.Map

type requestID struct {
	pc *peerConn
	id uint64
}

// loseRequest returns an error, which ends the connection, if a frame that was read is lost.
func loseRequest(pc *peerConn, f frame) error {
	call, known := peerCalls[f.op]
	switch {
	case !known:
	case loses(call, "request"):
		f.share.release()
		return fmt.Errorf("%w: the request of %s", errSeededLoss, call)
	case f.id != 0 && loses(call, "answer"):
		unanswered.Store(requestID{pc, f.id}, true)
	}
	return nil
}

// loseAnswer reports whether the answer to a request is lost, and then ends the connection.
func loseAnswer(pc *peerConn, id uint64) bool {
	_, lost := unanswered.LoadAndDelete(requestID{pc, id})
	if lost {
		pc.end()
	}
	return lost
}
