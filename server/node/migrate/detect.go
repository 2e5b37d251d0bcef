package migrate

import (
	"errors"
	"hash/crc32"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/internal/tagged"
	"pogod/raftfsm"
	"pogod/storage"
)

// format is what a look at stored data says. The first two formats both call themselves version 1.
type format int

const (
	either format = iota // it has nothing that differs, or cannot be read
	first
	later
)

// Tags of the queues' settings that only one of the two formats has.
const (
	tagSuperseded = 4 // the first
	tagLastQueue  = 6 // the second
	tagQueueCount = 7 // the second
)

// formatOfFile looks at a data file, and changes nothing.
func formatOfFile(path string) format {
	found := either
	err := storage.Peek(path, func(tx *storage.Tx) (err error) {
		found, err = formatOfState(tx)
		return err
	})
	if err != nil {
		return either // whoever opens it reports why
	}
	return found
}

func formatOfState(tx *storage.Tx) (format, error) {
	if version, err := tx.Format(); err != nil || version > storage.Unmarked {
		return later, err
	}

	settings, err := get(tx, settingsBucket, settingsKey)
	r := tagged.Read(settings)
	for tag := range r.Tags() {
		switch tag {
		case tagSuperseded:
			return first, nil
		case tagLastQueue, tagQueueCount:
			return later, nil
		}
	}

	found := either
	unread := tx.Each(queuesBucket, func(_, _ []byte) error {
		found = first // the second format would have counted it
		return nil
	})
	return found, errors.Join(err, unread)
}

// formatOfDirectory looks at the data file and, if that does not tell, at the log.
func formatOfDirectory(dir *datadir.Dir) format {
	if found := formatOfFile(raftfsm.DataFile(dir.Path)); found != either {
		return found
	}

	stopped := raftfsm.OpenStopped(dir)
	defer func() { _ = stopped.Close() }() // only read
	found := either
	stopped.Entries(1, func(l *raft.Log) (more bool) {
		if e, err := command.DecodeEntry(l.Data); l.Type == raft.LogCommand && err == nil && len(e.Batch) > 0 {
			found = later
			if _, err := command.CheckBatch(e.Batch); errors.Is(err, command.ErrDamaged) || len(e.Batch) < crc32.Size {
				found = first // the entry is intact, so its batch never had a checksum
			}
		}
		return found == either
	})
	return found
}
