package tray

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
)

const (
	batchMark = "L "
	takenBack = "T"
	// turns are the notes of one job.
	turns = "BD"

	// mostBytes is more than a feeder lets its notes grow.
	mostBytes = 4 * fullFrom
)

// count stops at the first byte that is out of turn. The process finds its own note displaced from there on, whoever
// has written that byte.
func count(notes []byte) Taken {
	n := 0
	for n < len(notes) && notes[n] == turns[n%2] {
		n++
	}
	return Taken{Begun: (n + 1) / 2, Done: n / 2}
}

// Notes is what a feeder that has died has left for one process.
type Notes struct {
	Process string
	// IsDone has the deliveries that have begun, by their ids.
	IsDone map[string]bool
}

// Read reads the notes of a process that is gone.
func Read(file io.Reader) (Notes, error) {
	content, err := io.ReadAll(io.LimitReader(file, mostBytes))
	if err != nil {
		return Notes{}, err
	}
	if len(content) == mostBytes {
		return Notes{}, errors.New("the notes of a tray are too long")
	}

	lines := bytes.Split(content, []byte("\n"))
	all := Notes{Process: string(lines[0]), IsDone: map[string]bool{}}
	for i := 1; i+1 < len(lines); i++ {
		if list, isBatch := bytes.CutPrefix(lines[i], []byte(batchMark)); isBatch {
			ids, taken := strings.Fields(string(list)), count(lines[i+1])
			for place, id := range ids[:min(taken.Begun, len(ids))] {
				all.IsDone[id] = place < taken.Done
			}
		}
	}
	return all, nil
}

// Seize is Read for a process that may have outlived its feeder. It takes the last batch back.
func Seize(path string) (Notes, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_APPEND, 0)
	if err != nil {
		return Notes{}, err
	}
	defer func() { _ = file.Close() }() // nothing was to be synced

	if _, err := file.WriteString(takenBack); err != nil {
		return Notes{}, err
	}
	return Read(io.NewSectionReader(file, 0, mostBytes))
}
