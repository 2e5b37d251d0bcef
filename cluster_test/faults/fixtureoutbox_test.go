package faults_test

import (
	"fmt"
	"net/http"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// The outboxes of the story, and how they are checked.

// storyOutboxes are those that stay.
var storyOutboxes = []string{"shop/mysql", "shop/pgsql"}

// pushedRow is a row that the release has pushed.
type pushedRow struct {
	Outbox    string  `json:"outbox"`
	Key       string  `json:"key"`
	Round     float64 `json:"round"` // that its pusher had seen
	Job       string  `json:"job"`
	Forgotten bool    `json:"forgotten,omitempty"` // it has no receipt any more
}

// outboxOn makes the calls of one outbox through one node.
type outboxOn struct {
	node *harness.Node
	name string
}

func (b outboxOn) call(name string, arguments fields) fields {
	b.node.T.Helper()
	arguments["outbox"] = b.name
	return askAPI(b.node, "POST", "outbox/"+name, asJSON(arguments))
}

func (b outboxOn) round() float64 { return b.call("look", fields{}).number("round") }

// push returns the answer for one row.
func (b outboxOn) push(round float64, key string, options fields) fields {
	b.node.T.Helper()
	push := fields{"queue": harness.QueueRows, "payload": "row " + key, "options": options}
	answer := b.call("push", fields{"round": round, "keys": []string{key}, "pushes": []fields{push}})
	return answer["results"].([]any)[0].(map[string]any)
}

// forgetAll returns how many receipts there were.
func (b outboxOn) forgetAll() float64 {
	b.node.T.Helper()
	return b.call("forget", fields{"up_to": b.call("receipts", fields{})["up_to"]}).number("count")
}

// outboxes leaves receipts of jobs that wait and that are done, after three rounds.
func (s *story) outboxes() {
	swept, unswept := outboxOn{s.Node, storyOutboxes[0]}, outboxOn{s.Node, storyOutboxes[1]}
	removed := outboxOn{s.Node, "removed"}
	push := func(b outboxOn, options fields) {
		row := pushedRow{Outbox: b.name, Key: fmt.Sprintf("%08d", 99-len(s.Rows)), Round: b.round()} // keys fall
		answer := b.push(row.Round, row.Key, options)
		if answer["ok"] != true {
			s.T.Fatalf("%+v was answered %v", row, answer)
		}
		row.Job = answer.text("id")
		s.Rows = append(s.Rows, row)
	}

	push(swept, fields{})
	swept.forgetAll()
	push(unswept, fields{})
	unswept.forgetAll()
	push(removed, fields{})
	harness.Eventually(s.T, "the outbox is out of use, and is removed", func() bool {
		status, _ := s.Ask("POST", "/api/v1/outboxes/remove", asJSON(fields{"name": removed.name}))
		return status == http.StatusOK
	})
	for i := range s.Rows {
		s.Rows[i].Forgotten = true
	}

	push(swept, fields{})
	for range s.Rows {
		s.link.must(1, ackFrame(s.link.take(harness.QueueRows)))
	}
	push(swept, fields{"unique_key": "invoice"})
	push(swept, fields{"unique_key": "invoice"}) // its receipt names the job before
	push(unswept, fields{"delay": storyDelay.Seconds()})
	swept.call("sweep", fields{
		"sweeper": "web-1", "waiting": 5, "refused": 2, "oldest": 9, "refusal": "the queue is full",
	})
}

// outboxAnswers asks a node for all of the outboxes that does not change with time.
func outboxAnswers(n *harness.Node) (all []fields) {
	n.T.Helper()
	for _, item := range askAPI(n, "GET", "outboxes", "")["outboxes"].([]any) {
		listed := fields(item.(map[string]any))
		box := fields{"keys": outboxOn{n, listed.text("name")}.call("receipts", fields{})["keys"]}
		for _, name := range []string{"name", "receipts", "sweeper", "waiting", "refused", "refusal"} {
			box[name] = listed[name]
		}
		all = append(all, box)
	}
	return all
}

func (o *opening) hasOutboxes(n *harness.Node) {
	if o.Outboxes == nil {
		return
	}
	for _, difference := range differences("outboxes", o.Outboxes, outboxAnswers(n)) {
		o.T.Error(difference)
	}
}

// rowsStayOneJob pushes each row again: as a pusher that has stalled since the release, and as a sweeper that finds it
// in the table. Then the receipts must go when they are forgotten.
func (o *opening) rowsStayOneJob(n *harness.Node) {
	if o.Rows == nil {
		return
	}
	jobs := n.Figures(harness.QueueRows).Enqueued
	for _, row := range o.Rows {
		b := outboxOn{n, row.Outbox}
		stalled := b.push(row.Round, row.Key, fields{})
		isSentBack := command.Code(stalled.number("code")) == command.Unmet
		if !isSentBack && (row.Forgotten || stalled.text("id") != row.Job) {
			o.T.Errorf("in its old round, %+v was answered %v", row, stalled)
		}
		if row.Forgotten {
			continue // it has left the table
		}
		if again := b.push(b.round(), row.Key, fields{}); again.text("id") != row.Job {
			o.T.Errorf("in today's round, %+v was answered %v", row, again)
		}
	}
	if more := n.Figures(harness.QueueRows).Enqueued - jobs; more > 0 {
		o.T.Errorf("rows that were pushed again have made %d jobs", more)
	}

	if o.level() >= remoteLevel && !o.isRestored() {
		o.remembersRounds(outboxOn{n, "new"})
	}
	for _, box := range o.Outboxes {
		o.outboxGoesOn(outboxOn{n, box.text("name")}, box.number("receipts"))
	}
}

// remembersRounds pushes a new row that was read in a round which has ended under the release.
func (o *opening) remembersRounds(b outboxOn) {
	pushed := b.push(b.round()-1, "read in the round before", fields{})
	if pushed["ok"] != true {
		o.T.Fatalf("a row of a remembered round was answered %v", pushed)
	}
	askAPI(b.node, "DELETE", jobPath(harness.QueueRows, pushed.text("id")), "")
}

// outboxGoesOn pushes a new row, and forgets its receipt with those of the release.
func (o *opening) outboxGoesOn(b outboxOn, receipts float64) {
	pushed := b.push(b.round(), "new in "+b.name, fields{})
	if pushed["ok"] != true || pushed["duplicate"] == true {
		o.T.Fatalf("a new row of %s was answered %v", b.name, pushed)
	}
	askAPI(b.node, "DELETE", jobPath(harness.QueueRows, pushed.text("id")), "")

	if forgotten := b.forgetAll(); forgotten != receipts+1 {
		o.T.Errorf("%s has forgotten %v receipts, not %v", b.name, forgotten, receipts+1)
	}
	if left := b.call("receipts", fields{})["keys"].([]any); len(left) > 0 {
		o.T.Errorf("%s still has the receipts %v", b.name, left)
	}
}
