package raftfsm

import (
	"time"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// What a restore does with the data file of a backup, before any node has it.

// Contents is what a data file holds.
type Contents struct {
	Queues    []queue.Stock
	Schedules []cron.Status
	Outboxes  []queue.Outbox
}

// ReadContents describes a closed data file. It lists at most so many jobs with steps for each queue.
func ReadContents(path string, c clock.Clock, mostListed int) (in Contents, err error) {
	_, err = changeFile(path, c, func(f *FSM) error {
		in.Schedules = f.cron.All()
		return f.store.View(func(tx *storage.Tx) (err error) {
			if in.Queues, err = queue.TakeStock(f.queue, tx, c.Now().UnixMilli(), mostListed); err != nil {
				return err
			}
			in.Outboxes, err = queue.Outboxes{Tx: tx}.All()
			return err
		})
	})
	return in, err
}

// PauseInFile pauses these queues and all schedules in a closed data file. No wait times out within grace.
func PauseInFile(path string, c clock.Clock, queues []string, grace time.Duration) error {
	_, err := changeFile(path, c, func(f *FSM) error {
		tx, err := f.store.Tx()
		if err != nil {
			return err
		}
		f.env.Tx, f.env.Now = tx, f.now

		for _, name := range queues {
			if _, err := f.queue.Apply(&f.env, &command.Command{Op: command.Pause, Queue: name}); err != nil {
				return err
			}
		}
		f.cron.PauseAll()

		err = queue.ExtendWaits(f.queue, tx, c.Now().Add(grace).UnixMilli())
		f.stopOnError(err) // or Close would commit half of it
		return err
	})
	return err
}
