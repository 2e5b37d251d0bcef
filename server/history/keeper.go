package history

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/queue"
)

// A crash loses the history since the last save. A small file is saved often, and a large one seldom.
const (
	saveAtMostEvery  = time.Minute
	saveAtLeastEvery = 15 * time.Minute
	savedPerMinute   = 512 << 10 // bytes
)

// Keeper samples a running node for its History, and saves that in the data directory. The history is no reason to stop
// a node, so Run only logs its errors.
type Keeper struct {
	History *History

	dir     *datadir.Dir
	log     *slog.Logger
	unsaved bool // the last save has failed, and that was logged
}

// Source is the node that a Keeper samples.
type Source struct {
	// UpToDate reports whether the node sees what happens to jobs. One that is cut off must not record that
	// nothing does.
	UpToDate  func() bool
	Backlogs  func(buf []queue.Backlog) []queue.Backlog
	Processes func() []Usage
}

// Open loads the history of a node. Call it before the first entry is applied.
func Open(dir *datadir.Dir, c clock.Clock, log *slog.Logger) *Keeper {
	h, err := Load(dir, c)
	if err != nil {
		log.Warn("the history of jobs was not read, and begins anew; no job is affected", "error", err)
	}
	if err := h.LoadPages(dir); err != nil {
		log.Warn("the history of pages was not read, and begins anew", "error", err)
	}
	return &Keeper{History: h, dir: dir, log: log}
}

// Run samples the queues and processes each second, and saves the history now and then, until life ends.
func (k *Keeper) Run(life context.Context, from Source) {
	h := k.History

	var saving sync.WaitGroup
	defer saving.Wait()
	saving.Go(func() { // ended by life; it is apart, so that a slow disk makes no hole
		for pause := saveAtMostEvery; wake.Wait(life, time.After(pause)); {
			bySize := time.Duration(k.saveOrWarn()/savedPerMinute) * time.Minute
			pause = min(max(bySize, saveAtMostEvery), saveAtLeastEvery)
		}
	})

	var backlogs []queue.Backlog
	for ticks := time.Tick(time.Second); life.Err() == nil; {
		if from.UpToDate() {
			backlogs = from.Backlogs(backlogs[:0])
			h.Sample(backlogs)
		} else {
			h.Collect()
		}
		h.SampleProcesses(from.Processes())
		h.Pages.Sample()

		select {
		case <-ticks:
		case <-h.Crowded():
		case <-life.Done():
		}
	}
}

// Save saves the history for the last time. Do not call it while Run runs.
func (k *Keeper) Save() error {
	if _, err := k.save(); err != nil {
		return fmt.Errorf("the history of jobs was not saved; no job is affected: %w", err)
	}
	return nil
}

// save returns the size of the files.
func (k *Keeper) save() (size int, err error) {
	ofJobs, jobsErr := k.History.Save(k.dir)
	ofPages, pagesErr := k.History.Pages.Save(k.dir)
	return ofJobs + ofPages, cmp.Or(jobsErr, pagesErr)
}

// saveOrWarn is save for a running node. It logs only the first of several failures.
func (k *Keeper) saveOrWarn() (size int) {
	size, err := k.save()
	if err != nil && !k.unsaved {
		k.log.Warn("the history of jobs was not saved; no job is affected", "error", err)
	}
	k.unsaved = err != nil
	return size
}
