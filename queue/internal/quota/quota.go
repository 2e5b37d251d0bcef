// Package quota counts the work of one command, so that no entry of the log holds the state for long.
package quota

// Quota is what one command may still move. It always allows a first record.
type Quota struct {
	Records int  // at most
	Moved   int  // records so far
	Budget  *int // bytes that are left to all commands of the entry
}

// Spent reports whether the command may move nothing more.
func (q *Quota) Spent() bool { return q.Moved >= q.Records || (q.Moved > 0 && *q.Budget <= 0) }
