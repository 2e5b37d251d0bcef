package datacmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/config/backupdirs"
)

// regular makes the next backup of a series, as "pogod backup --dir" does.
type regular struct {
	dir    string
	keep   int      // 0: all
	copies []string // each is a copyCommand
}

// regularDoc is the JSON of such a backup.
type regularDoc struct {
	backupDoc
	Copied  bool     `json:"copied"`
	Deleted []string `json:"deleted"` // absolute paths of older backups
}

// run saves a backup, copies it away, and only then deletes older ones.
func (r *regular) run(ctx context.Context, q *ask.Question) error {
	node, isCurrent, err := nodeToBackUp(ctx, q)
	if err != nil {
		return err
	}
	s, err := openSeries(backupdirs.Expand(r.dir, node.Node.DataDir), node.Node.ID)
	if err != nil {
		return err
	}
	defer s.close()

	began := q.Now()
	doc := regularDoc{Copied: len(r.copies) > 0, Deleted: []string{}}
	if doc.backupDoc, err = saveNext(ctx, q, s, &node); err != nil {
		return err
	}
	if !isCurrent {
		return setAside(s, doc.File, errors.New("the node cannot reach its cluster, so the backup may lack jobs"))
	}
	if err := r.copyAway(ctx, doc.File, q.Stderr); err != nil {
		return setAside(s, doc.File, err)
	}

	report := doc.report(q.Now().Sub(began))
	report.Copied, report.Regular = doc.Copied, true
	if _, err := remote.Fetch(ctx, q.Node, remote.To(api.ReportBackup).Sending(report)); err != nil {
		q.Warn(fmt.Sprintf("the backup is good, but the status may not show it: %v", err))
	}

	deleted, err := s.prune(doc.File, r.keep)
	if err != nil {
		return fmt.Errorf("the backup %s is good, but an older one cannot be deleted: %w", doc.File, err)
	}
	doc.Deleted = append(doc.Deleted, deleted...)
	return q.Report(doc, "%s\n", doc.summary())
}

// copyAway fails unless the backup at path gets to each place that the flags name. One copy that fails does not keep
// the others from being made.
func (r *regular) copyAway(ctx context.Context, path string, output io.Writer) error {
	if len(r.copies) == 0 {
		return backupdirs.CheckLocal(r.dir)
	}

	var first error
	for _, line := range r.copies {
		err := copyCommand(line).run(ctx, path, output)
		first = cmp.Or(first, err)
	}
	return first
}

func (d *regularDoc) summary() string {
	text := d.saved()
	if d.Copied {
		text += "; copied it away"
	}
	if len(d.Deleted) > 0 {
		text += "; deleted " + view.Counted(len(d.Deleted), "older backup")
	}
	return text
}

// nodeToBackUp returns the status of the node, once that has all that its cluster has accepted. If it cannot catch up,
// isCurrent is false: its backup is then still better than none.
func nodeToBackUp(ctx context.Context, q *ask.Question) (node api.Status, isCurrent bool, err error) {
	status := remote.To(api.GetStatus).Expecting("node")
	node, err = remote.Fetch(ctx, q.Node, status.WithFlag("consistent", true))
	isCurrent = err == nil
	if !isCurrent {
		if node, err = remote.Fetch(ctx, q.Node, status); err != nil {
			return node, false, err
		}
	}

	isDisposable := func(m api.Member) bool { return m.Self && m.Credential != "" }
	if slices.ContainsFunc(node.Raft.Members, isDisposable) {
		return node, false, errors.New("this worker node gets a new id at each start, so nobody would delete its " +
			"backups: ask a voter")
	}
	return node, isCurrent, nil
}

// saveNext saves a backup in a series, and leaves the node its room.
func saveNext(ctx context.Context, q *ask.Question, s *series, node *api.Status) (backupDoc, error) {
	leave := room{floor: node.Storage.MinFreeBytes}
	if q.Node.Socket != "" {
		leave.dataDir = node.Node.DataDir
	}

	f, err := s.begin()
	if err != nil {
		return backupDoc{}, err
	}
	return save(ctx, q, destination{file: f, path: s.pathAt(q.Now())}, besideNode{leave})
}

// setAside takes a backup out of its series, and returns the error that says why.
func setAside(s *series, path string, why error) error {
	kept := s.uncopiedPath()
	if err := os.Rename(path, kept); err != nil { // the command may have moved it
		return fmt.Errorf("%w. No older backup was deleted", why)
	}
	return fmt.Errorf("%w. The backup is kept as %s until the next one, and no older one was deleted", why, kept)
}
