//go:build !race

package raftfsm

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"pogod/storage"
)

// What a Group does with a data file, for tests that have only an FSM.

// StateFile is the name of the data file in a data directory.
const StateFile = stateFile

// ReceiveFrom replaces the state with a copy of the sender's last commit.
func (f *FSM) ReceiveFrom(sender *FSM) error {
	path := filepath.Join(filepath.Dir(f.store.Path()), receivedName())
	in, err := storage.Receive(path)
	if err != nil {
		return err
	}
	c, err := sender.copy()
	if err != nil {
		return errors.Join(err, in.Cancel())
	}
	err = c.Send(in)
	if err := errors.Join(err, c.Close(), in.Finish()); err != nil {
		return err
	}

	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Restore(&receivedFile{file}), file.Close())
}

// WriteBackup writes a backup of all that is applied.
func (f *FSM) WriteBackup(w io.Writer) error {
	c, err := f.copy()
	if err != nil {
		return err
	}

	head, err := (&BackupHeader{Size: c.Size()}).encode()
	if err == nil {
		_, err = w.Write(head)
	}
	if err == nil {
		err = c.Send(w)
	}
	return errors.Join(err, c.Close())
}

// Rebase does to a running state what RestoreBackup does to a file.
func (f *FSM) Rebase(at time.Time) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.comparing.load(nil) // rebase deletes the result only from the file, which its caller closes
	return errors.Join(setLastRestore(f, at), f.rebase())
}
