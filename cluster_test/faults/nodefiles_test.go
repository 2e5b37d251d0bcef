package faults_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// imageDisk copies the directory of a node that stands still, as a snapshot or a clone of its disk does. Those keep
// the inode and birth time of node.json, and so does a hard link. A node never writes into that file, but replaces it.
func imageDisk(t *testing.T, from, to string) {
	t.Helper()
	copied(t, from, to)
	name := filepath.Join(to, "node.json")
	if err := errors.Join(os.Remove(name), os.Link(filepath.Join(from, "node.json"), name)); err != nil {
		t.Fatal(err)
	}
}

// nodeFile is what these tests read of node.json.
type nodeFile struct {
	ID        string
	Announced uint64
}

// readNodeFile returns a zero one for a directory that has none.
func readNodeFile(dir string) (f nodeFile) {
	if b, err := os.ReadFile(filepath.Join(dir, "node.json")); err == nil {
		_ = json.Unmarshal(b, &f) // the node replaces the file as a whole
	}
	return f
}

// marksIn returns which of the marks are in the files of a directory, by the id of the node whose files they are. The
// copies that a node keeps aside have their former ids. Nothing may write to the directory meanwhile.
func marksIn(t *testing.T, dir string, marks []string) map[string][]string {
	t.Helper()
	found := map[string][]string{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}

		id := ownerOf(path, dir)
		return readInPieces(path, func(piece []byte) {
			for _, mark := range marks {
				if !slices.Contains(found[id], mark) && bytes.Contains(piece, []byte(mark)) {
					found[id] = append(found[id], mark)
				}
			}
		})
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	return found
}

// readInPieces shows a large file to look. The pieces overlap by more than the length of a mark.
func readInPieces(path string, look func(piece []byte)) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	const step, overlap = 256 << 10, 256
	piece := make([]byte, step+overlap)
	for at := int64(0); ; at += step {
		n, err := f.ReadAt(piece, at)
		look(piece[:n])
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// ownerOf returns the id in the node.json that is nearest above a file, up to the directory top.
func ownerOf(path, top string) string {
	dir := filepath.Dir(path)
	if id := readNodeFile(dir).ID; id != "" || dir == top {
		return id
	}
	return ownerOf(dir, top)
}
