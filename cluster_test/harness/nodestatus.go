package harness

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/internal/link"
)

// QueueStatus is one queue in /status.
type QueueStatus struct {
	Queue                             string
	Pending, Delayed, Reserved        int
	Failed, Enqueued, Acked           int
	FailedTotal                       int `json:"failed_total"`
	Deleted, Purged, Retried, Trimmed int
	ReservedTotal                     int `json:"reserved_total"`
	DroppedFull                       int `json:"dropped_full"`
	MaxPayloadBytes                   int `json:"max_payload_bytes"`
	Ready                             bool
}

// Waiting is how many jobs are not at their end.
func (q *QueueStatus) Waiting() int { return q.Pending + q.Delayed + q.Reserved }

// StatusDoc is what these tests read of /status.
type StatusDoc struct {
	Node struct {
		ID                   string
		PID                  int
		StartedAt            time.Time `json:"started_at"`
		CertificateExpiresAt time.Time `json:"certificate_expires_at"`
	}
	Read struct {
		Node       string
		Consistent bool
		AgeMS      *int64 `json:"age_ms"`
	}
	Raft struct {
		State     string
		Term      uint64
		Applied   uint64 `json:"applied_index"`
		Committed uint64 `json:"committed_index"`
		Level     int    `json:"feature_level"`
		Members   []Member
	}
	Storage struct {
		Snapshot uint64 `json:"snapshot_index"`
		LogFirst uint64 `json:"log_first_index"`
		LogLast  uint64 `json:"log_last_index"`
		File     int64  `json:"file_bytes"`
		Damage   string
		Failure  string
		Low      bool `json:"low_space"`
		Streams  []struct {
			Node         string
			Sending      bool
			Bytes, Total int64
		}
		Kept      []string
		Received  uint64 `json:"streams_received"`
		Hash      string `json:"state_hash"`
		HashIndex uint64 `json:"state_hash_index"`
	}
	Comparison Comparison

	Notes     []string
	Queues    []QueueStatus
	Schedules []ScheduleDoc
}

// Comparison is what the nodes have found when they compared their states.
type Comparison struct {
	Entry       uint64
	Differences int
	Problem     string
	Members     []struct{ ID, Verdict string }
}

// Member of a cluster, as a node sees it.
type Member struct {
	ID, Address                     string
	Voter, Worker, Leader, Self, Up bool
}

// Queue returns what is said of one.
func (d *StatusDoc) Queue(name string) QueueStatus {
	i := slices.IndexFunc(d.Queues, func(q QueueStatus) bool { return q.Queue == name })
	if i < 0 {
		return QueueStatus{}
	}
	return d.Queues[i]
}

// Document asks for /status, with options such as "?hash=1".
func (n *Node) Document(ctx context.Context, options string) (*StatusDoc, error) {
	body, err := n.Get(ctx, "/status"+options)
	if err != nil {
		return nil, err
	}
	doc := &StatusDoc{}
	if err := json.Unmarshal(body, doc); err != nil {
		return nil, fmt.Errorf("%w: %s", err, body)
	}
	return doc, nil
}

// AwaitDocument asks until the node answers. One that lags, or waits for its disk, may not do so at once.
func (n *Node) AwaitDocument() (doc *StatusDoc) {
	n.T.Helper()
	var err error
	Until(n.T, func() bool {
		doc, err = n.Document(n.T.Context(), "")
		return err == nil
	}, func() string { return fmt.Sprint(err) })
	return doc
}

// status asks for the queues, and checks that the document agrees with itself.
func (n *Node) status() (map[string]QueueStatus, error) {
	doc, err := n.Document(context.Background(), "")
	if err != nil {
		return nil, err
	}
	if doc.Node.PID != n.Cmd.Process.Pid {
		n.disagree("it is of process %d, not of %d", doc.Node.PID, n.Cmd.Process.Pid)
	}
	if doc.Raft.Committed > doc.Raft.Applied {
		n.disagree("the file holds entry %d, and %d is applied", doc.Raft.Committed, doc.Raft.Applied)
	}
	if doc.Comparison.Differences > n.Differences { // a node that has repaired itself would show nothing else
		n.disagree("the nodes have found that their states differ: %+v", doc.Comparison)
	}
	if doc.Storage.Snapshot < n.Snapshot {
		n.disagree("the snapshot went back from entry %d to %d", n.Snapshot, doc.Storage.Snapshot)
	}
	if doc.Storage.Snapshot > n.Snapshot {
		n.Snapshot = doc.Storage.Snapshot
		n.snapshots++
	}
	all := map[string]QueueStatus{}
	for _, q := range doc.Queues {
		all[q.Queue] = q
		// A job is in one place and was counted once.
		if q.Enqueued != q.Acked+q.FailedTotal+q.Deleted+q.Waiting() {
			n.disagree("queue %s has taken %d jobs, and acked %d, failed %d, deleted %d, waiting %d do not make that",
				q.Queue, q.Enqueued, q.Acked, q.FailedTotal, q.Deleted, q.Waiting())
		}
		if q.FailedTotal != q.Failed+q.Purged+q.Retried+q.Trimmed {
			n.disagree("in queue %s %d jobs have failed, and %d that are there, %d purged, %d retried, "+
				"%d trimmed do not make that", q.Queue, q.FailedTotal, q.Failed, q.Purged, q.Retried, q.Trimmed)
		}
		if min(q.Pending, q.Delayed, q.Reserved, q.Failed) < 0 {
			n.disagree("a gauge of queue %s is negative: %+v", q.Queue, q)
		}
	}
	for name := range n.rules() {
		if _, ok := all[name]; !ok {
			n.disagree("queue %s is missing", name)
		}
	}
	return all, nil
}

// disagree notes something that status said and that cannot be.
func (n *Node) disagree(format string, args ...any) {
	n.wrong = append(n.wrong, fmt.Sprintf(format, args...))
}

// Drained waits until no job waits and none runs.
func (n *Node) Drained() (map[string]QueueStatus, error) {
	ctx, cancel := context.WithTimeout(context.Background(), DrainWithin)
	defer cancel()
	for {
		all, err := n.status()
		if err != nil {
			return nil, err
		}
		left := 0
		for _, q := range all {
			left += q.Waiting()
		}
		if left == 0 {
			return all, nil
		}
		if !Pause(ctx, 4*PollPause) {
			return nil, fmt.Errorf("%d jobs are left after %s: %+v", left, DrainWithin, all)
		}
	}
}

// takeFailed lists and forgets all failed jobs.
func (n *Node) takeFailed() ([]FailedJob, error) {
	c, err := link.Dial(context.Background(), n.Socket(), link.RoleTool, "checker")
	if err != nil {
		return nil, err
	}
	defer c.Close()
	var all []FailedJob
	for name := range n.rules() {
		for {
			page, err := failedPage(c, name)
			if err != nil {
				return nil, err
			}
			if len(page) == 0 {
				break
			}
			all = append(all, page...)
			if err := n.forget(page); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

func failedPage(c *link.Client, name string) ([]FailedJob, error) {
	code, body, err := c.Call(link.Request(nil, link.Failed).String(name).Int(1000))
	if err != nil {
		return nil, err
	}
	var page struct{ Failed []FailedJob }
	if err := json.Unmarshal(body, &page); err != nil || code != 1 {
		return nil, fmt.Errorf("the failed jobs of %s: code %d: %s", name, code, body)
	}
	return page.Failed, nil
}

// forget deletes failed jobs, over many connections, so that they share the log's fsync.
func (n *Node) forget(page []FailedJob) error {
	const connections = 32
	work := make(chan FailedJob, len(page)) // all of them, so that none waits
	for _, f := range page {
		work <- f
	}
	close(work)
	errs := make(chan error, connections) // one each
	for range connections {
		go func() { // ended by the end of work
			errs <- func() error {
				c, err := link.Dial(context.Background(), n.Socket(), link.RoleTool, "checker")
				if err != nil {
					return err
				}
				defer c.Close()
				for f := range work {
					code, body, err := c.Call(link.Request(nil, link.ForgetFailed).String(f.Queue).String(f.ID))
					if err != nil {
						return err
					}
					var answer struct{ Count int }
					if json.Unmarshal(body, &answer) != nil || code != 1 || answer.Count != 1 {
						return fmt.Errorf("forget failed job %s: code %d: %s", f.ID, code, body)
					}
				}
				return nil
			}()
		}()
	}
	var err error
	for range connections {
		err = errors.Join(err, <-errs)
	}
	return err
}

// Figures asks a node for a queue, with all that any node has answered.
func (n *Node) Figures(queue string) QueueStatus {
	n.T.Helper()
	var status int
	var body string
	Until(n.T, func() bool { // there is no consistent status during an election, or while the node catches up
		status, body = n.Ask("GET", "/status?consistent=1", "")
		return status != 503
	}, func() string { return body })

	var doc struct{ Queues []QueueStatus }
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		n.T.Fatal(status, body, err)
	}
	for _, q := range doc.Queues {
		if q.Queue == queue {
			return q
		}
	}
	n.T.Fatalf("there is no queue %s in %s", queue, body)
	return QueueStatus{}
}
