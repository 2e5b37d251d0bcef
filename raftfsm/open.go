package raftfsm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"pogod/internal/datadir"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// Open opens the data file, snapshot marker and log, checks that they belong together, and starts raft. A new node
// becomes a group of one. If the log is intact but the data file is not, Open waits for another node's file until ctx
// ends. It fails with ErrFileDamaged, storage.ErrCorrupt, ErrLogLost or ErrLogDamaged, and the error says what to do.
func Open(ctx context.Context, cfg Config) (*Group, error) {
	g := &Group{cfg: cfg, quit: make(chan struct{}), closed: make(chan struct{}), streams: newStreams(cfg.Clock, cfg.Log)}
	err := g.open(ctx)
	if err == nil {
		err = g.resync()
	}
	if err == nil {
		err = g.log.Opened()
	}
	if err == nil {
		err = g.fitInherited()
	}
	if err == nil {
		err = g.openProof()
	}
	if err == nil {
		err = g.start()
	}
	if err != nil {
		_ = g.closeFiles() // would often fail for the same reason
		return nil, g.advise(err)
	}

	g.loops.Go(g.snapshotLoop) // ended by Close
	g.loops.Go(g.scrubLoop)    // ended by Close
	go g.watchDisk()           // ended by Close
	return g, nil
}

// advise adds advice for the operator to an error of the start.
func (g *Group) advise(err error) error {
	file := errors.Is(err, ErrFileDamaged) || errors.Is(err, storage.ErrCorrupt)
	log := errors.Is(err, ErrLogLost) || errors.Is(err, ErrLogDamaged)
	switch {
	case log && g.cfg.Transport != nil:
		return fmt.Errorf("%w. Node %s may have forgotten what it accepted, so it cannot return under its id. "+
			"Rejoin it with another data directory: run `pogod cluster token` on another node and "+
			"`pogod cluster join` here. Keep %s until you have checked that the other nodes have all jobs. "+
			"If those nodes are lost, `pogod cluster recover` can continue from this directory",
			err, g.cfg.Dir.NodeID(), g.cfg.Dir.Path)
	case log:
		return fmt.Errorf("%w; `pogod cluster recover` keeps the remaining data and reports what may be missing", err)
	case file && g.cfg.Peers == nil:
		return fmt.Errorf("%w; restore the last backup into another data directory with `pogod restore`. "+
			"Keep %s: it may hold jobs that were accepted after the backup", err, g.cfg.Dir.Path)
	}
	return err
}

func (g *Group) open(ctx context.Context) error {
	limit := cmp.Or(g.cfg.LogBytes, wal.DefaultBytes)
	var damage, err error
	if g.snaps, damage = openSnapshotStore(g.cfg.Dir.Path, g.streams); g.snaps == nil {
		return damage
	}
	files, logger := cmp.Or(g.cfg.logDisk, wal.Disk()), LibraryLog(g.cfg.Log, "log", slog.LevelError)
	if g.log, err = wal.OpenOn(files, g.cfg.Dir.File(logDir), limit, logger); err != nil {
		return err
	}
	g.log.Appending = g.cfg.Appending
	g.Soundness = newSoundness(g.cfg, g.log, g.snaps)
	g.snaps.soundness = g.Soundness

	after := g.snaps.end()
	if err := errors.Join(g.log.Belongs(g.cfg.Dir), g.snaps.swap()); err != nil {
		return err
	}
	if err := g.log.Check(after); err != nil {
		return err
	}

	if g.cfg.Worker { // until openProof
		g.snaps.mayInstall = (&Proof{dir: g.cfg.Dir, log: g.log, snaps: g.snaps}).mayRebuild
	}
	f := &fetcher{cfg: g.cfg, log: g.log, snaps: g.snaps, streams: g.streams, soundness: g.Soundness}
	replaced, err := f.replaceDiffering(ctx)
	if err != nil {
		return err
	}
	if damage == nil || replaced {
		f.headStart(ctx)
		damage = g.openState()
	}
	if g.cfg.Peers != nil && (errors.Is(damage, ErrFileDamaged) || errors.Is(damage, storage.ErrCorrupt)) {
		if err := f.rebuild(ctx, damage, func() error { return f.fetch(ctx, anyFile) }); err != nil {
			return err
		}
		damage = g.openState()
	}
	return damage
}

// openState opens the data file, if it belongs to marker and log.
func (g *Group) openState() error {
	path := g.cfg.Dir.File(stateFile)
	if why, err := os.ReadFile(g.cfg.Dir.File(damagedFile)); !errors.Is(err, os.ErrNotExist) {
		return errors.Join(fmt.Errorf("%w: %s", ErrFileDamaged, strings.TrimSpace(string(why))), err)
	}
	st, err := os.Stat(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	f := found{marker: g.snaps.marker(), fresh: err != nil}
	if f.marker != nil {
		f.term = g.log.TermOf(f.marker.Meta.Index)
	}
	if f.first, f.last, err = g.log.Indexes(); err != nil {
		return fmt.Errorf("read the log: %w", err)
	}
	if f.fresh {
		// Check before the file is created, so that a refused directory stays unchanged.
		if _, err := f.fits(); err != nil {
			return err
		}
	} else if st.Size() <= storage.VerifiedWhole { // the scrubber verifies larger files
		if err := storage.VerifyFile(path); err != nil {
			return err
		}
	}

	if g.FSM, err = openFile(path, g.cfg.Clock); err != nil {
		return err
	}

	f.file, f.epoch = g.FSM.applied, g.FSM.epoch
	cut, err := f.fits()
	if err != nil {
		err = errors.Join(err, g.FSM.Close())
		g.FSM = nil
		return err
	}
	if cut {
		if err := g.log.DeleteRange(f.first, f.last); err != nil {
			return fmt.Errorf("empty the log: %w", err)
		}
	}

	g.connectFSM()
	g.FSM.reportLoaded(f.last)
	return nil
}

// connectFSM sets the hooks between the opened state machine, the snapshots and the log.
func (g *Group) connectFSM() {
	g.snaps.fsm = g.FSM
	g.snaps.log = g.log
	g.log.SnapshotEnd = g.snaps.end

	g.FSM.holdSnapshots = func() bool { return g.streams.holding() || g.Soundness.IsMarked() }
	g.FSM.lastSnapshot = g.snaps.marker
	g.FSM.damaged = g.noteDamage
	g.FSM.keepOld = g.snaps.keepOld
	g.FSM.observing = observing{g.cfg.Observer, g.cfg.Dir.LogID()}
	g.FSM.comparing.compared = func(result []byte) error {
		return g.FSM.disk.Do(func() error { return g.Soundness.compared(result) })
	}
}

// noteDamage marks the data file as damaged, so that it is not used again.
func (g *Group) noteDamage(err error) {
	if err := datadir.WriteFile(g.cfg.Dir.File(damagedFile), []byte(err.Error()+"\n")); err != nil {
		g.cfg.Log.Error("could not mark the data file as damaged: do not start this node with that file again",
			"error", err)
	}
}
