package identity

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"pogod/internal/datadir"
)

// ErrLeft is returned by Load when the node has left its cluster, or was removed from it.
var ErrLeft = errors.New("this node has left its cluster")

// leftFile, in the cluster's folder, marks a directory whose node is no longer a member.
const leftFile = "left.json"

type leftDoc struct {
	Node     string `json:"node"`
	Orphaned bool   `json:"orphaned,omitempty"`
}

// leftPrefix and a former id name the folder that has the data of that node.
const leftPrefix = "left-"

// MarkLeft records that the node is no longer a member. Its data stays. From now on Load fails with
// ErrLeft, and Join turns the directory into that of a new node.
func MarkLeft(dir *datadir.Dir) error { return mark(dir, leftDoc{Node: dir.NodeID()}) }

// MarkOrphaned is MarkLeft for a node whose voters are in another cluster now. It may have jobs that they lack.
func MarkOrphaned(dir *datadir.Dir) error { return mark(dir, leftDoc{dir.NodeID(), true}) }

func mark(dir *datadir.Dir, doc leftDoc) error {
	b, err := json.Marshal(doc)
	if err == nil {
		err = datadir.WriteFile(filepath.Join(dir.File(folder), leftFile), append(b, '\n'))
	}
	if err != nil {
		return fmt.Errorf("record that the node has left: %w", err)
	}
	return nil
}

// hasLeft reports whether the node has left, and returns the mark.
func hasLeft(dir *datadir.Dir) (doc leftDoc, left bool) {
	b, err := os.ReadFile(filepath.Join(dir.File(folder), leftFile))
	if err != nil {
		return doc, false
	}
	if json.Unmarshal(b, &doc) != nil || !validID(doc.Node) {
		return leftDoc{Node: "unknown"}, true
	}
	return doc, true
}

// putAway turns the directory of a node that has left into that of a new node, and moves the old data to left-ID in it.
// The mark moves last, so the next attempt finishes the work after a crash. Other directories stay as they are.
func putAway(dir *datadir.Dir) error {
	doc, left := hasLeft(dir)
	if !left {
		return nil
	}

	node, to := doc.Node, dir.File(leftPrefix+doc.Node)
	err := os.MkdirAll(to, 0o700)
	if err == nil && dir.NodeID() == node {
		err = dir.Renew()
	}
	// raftfsm defines all of these names except the last.
	for _, name := range []string{"state.db", "state.db.damaged", "log", "snapshot.json", folder} {
		if err != nil {
			break
		}
		if err = os.Rename(dir.File(name), filepath.Join(to, name)); errors.Is(err, os.ErrNotExist) {
			err = nil
		}
	}

	if err == nil {
		err = errors.Join(datadir.SyncDir(to), datadir.SyncDir(dir.Path))
	}
	if err != nil {
		return fmt.Errorf("move the data of node %s, which has left, into %s: %w", node, to, err)
	}
	return nil
}
