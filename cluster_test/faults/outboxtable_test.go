package faults_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// outboxRow is a row of the load of outboxes, and the payload of its job.
type outboxRow struct {
	Key     string
	Group   string
	After   string // the row before it in its transaction and its group, or ""
	Padding string

	written time.Time
}

// outboxTable stands for the application's database, which never fails.
type outboxTable struct {
	mu   sync.Mutex
	rows []outboxRow // in the order of their commits
}

func (t *outboxTable) commit(rows []outboxRow) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.rows = append(t.rows, rows...)
}

func (t *outboxTable) read(wanted func(outboxRow) bool) []outboxRow {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.rows), func(r outboxRow) bool { return !wanted(r) })
}

func (t *outboxTable) delete(keys []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.rows = slices.DeleteFunc(t.rows, func(r outboxRow) bool { return slices.Contains(keys, r.Key) })
}

func (t *outboxTable) count() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.rows)
}

// The signs that the load of outboxes has done what it is meant to do.
const (
	signRows       = "rows that became jobs"
	signSwept      = "rows that a sweeper pushed"
	signByReceipt  = "repeated pushes that a receipt answered"
	signStaleRound = "repeated pushes that their round stopped"
	signRowsFull   = "rows that met a full queue"
	signForgotten  = "receipts that were forgotten"
	signInOrder    = "jobs whose order was judged"
)

// rowJudge demands one job for each row, and the order of a transaction's rows within a group.
type rowJudge struct {
	mu        sync.Mutex
	committed []string
	jobs      map[string]string // the first id that a row was seen with
	came      map[string]bool   // the rows whose jobs were delivered
	signs     map[string]int
	found     []harness.Violation
}

func newRowJudge() *rowJudge {
	return &rowJudge{jobs: map[string]string{}, came: map[string]bool{}, signs: map[string]int{
		signRows: 0, signSwept: 0, signByReceipt: 0, signStaleRound: 0, signRowsFull: 0,
		signForgotten: 0, signInOrder: 0,
	}}
}

func (j *rowJudge) commit(rows []outboxRow) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.committed = append(j.committed, rowKeys(rows)...)
}

func rowKeys(rows []outboxRow) (keys []string) {
	for _, r := range rows {
		keys = append(keys, r.Key)
	}
	return keys
}

func (j *rowJudge) accepted(key, id string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.jobs[key] == id && j.came[key] {
		j.signs[signByReceipt]++
	}
	j.became(key, id)
}

func (j *rowJudge) sentBack(key string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.jobs[key] != "" {
		j.signs[signStaleRound]++
	}
}

func (j *rowJudge) noteJob(d stepDelivery) {
	var row outboxRow
	if err := json.Unmarshal([]byte(d.payload), &row); err != nil {
		j.unexpected("reserve", d.payload)
	}
	j.delivered(row, d.Job.String())
}

// delivered is called before the ack. A group runs one job at a time, so the job before it has been noted.
func (j *rowJudge) delivered(row outboxRow, id string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.became(row.Key, id)
	if j.came[row.Key] {
		return
	}

	j.came[row.Key] = true
	j.signs[signRows]++
	if row.After == "" {
		return
	}
	j.signs[signInOrder]++
	if !j.came[row.After] {
		j.blame(harness.OutOfOrder, "row %s came before row %s", row.Key, row.After)
	}
}

// became needs mu.
func (j *rowJudge) became(key, id string) {
	first, known := j.jobs[key]
	if !known {
		j.jobs[key] = id
	} else if first != id {
		j.blame(harness.RowTwice, "row %s became job %s and job %s", key, first, id)
	}
}

// blame needs mu.
func (j *rowJudge) blame(kind harness.Kind, format string, args ...any) {
	j.found = append(j.found, harness.Violation{Kind: kind, Text: fmt.Sprintf(format, args...)})
}

func (j *rowJudge) unexpected(call, answer string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.blame(harness.Protocol, "the call %s of an outbox was answered %s", call, answer)
}

func (j *rowJudge) count(sign string, n int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.signs[sign] += n
}

// soFar returns what is wrong already, and the signs.
func (j *rowJudge) soFar() ([]harness.Violation, map[string]int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.found), maps.Clone(j.signs)
}

// verdict is for the end, when the queue is empty and has counted so many jobs.
func (j *rowJudge) verdict(jobs int) []harness.Violation {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, key := range j.committed {
		if !j.came[key] {
			j.blame(harness.RowLost, "no job came for row %s; a push was answered %q", key, j.jobs[key])
		}
	}
	if jobs > len(j.committed) {
		j.blame(harness.RowTwice, "%d rows became %d jobs", len(j.committed), jobs)
	}
	return j.found
}

// The controls show what the judge finds while the load runs. This shows what it finds at the end.
func TestTheVerdictOnRows(t *testing.T) {
	t.Parallel()
	j := newRowJudge()
	j.commit([]outboxRow{{Key: "a"}, {Key: "b"}})
	j.accepted("b", "1-2")
	j.delivered(outboxRow{Key: "a"}, "1-1")
	j.delivered(outboxRow{Key: "a"}, "1-1")

	if found := j.verdict(3); len(found) != 2 || found[0].Kind != harness.RowLost || found[1].Kind != harness.RowTwice {
		t.Error(found)
	}
}
