//go:build !race

package raftfsm_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"pogod/internal/command"
	"pogod/raftfsm"
)

// An entry names no level, and a log may hold entries of any. So today's code must answer and store what the release
// of each level did. A golden replay is a stored log, with the effects that it had in that release's own code.
//
//	replayformat_test.go  what a replay is, and how it is played
//	replaylogs_test.go    which logs scripts/replays.sh makes replays of
//	replayrules_test.go   fails for a rule that could act at a wrong level unnoticed

const (
	replaysDir   = "testdata/replays"
	replaySuffix = ".gob.zst"
)

func TestGoldenReplays(t *testing.T) {
	t.Parallel()
	for level := uint64(1); level <= command.MaxLevel(); level++ {
		for _, g := range goldenReplays(t, level) {
			if err := g.check(t); err != nil {
				t.Errorf("%s, made by %.8s: %v", g.path, g.Release, err)
			}
		}
	}
}

type goldenReplay struct {
	*raftfsm.Replay
	path string
}

// goldenReplays reads the replays of a level. Only the newest level may have none, until it is released.
func goldenReplays(t *testing.T, level uint64) (all []goldenReplay) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(replaysDir, raftfsm.ReplayDir(level), "*"+replaySuffix))
	if err != nil {
		t.Fatal(err)
	}
	if paths == nil && level < command.MaxLevel() {
		t.Errorf("level %d has no golden replays; run scripts/replays.sh with the commit of its release", level)
	}

	for _, path := range paths {
		r, err := raftfsm.ReadReplay(path)
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		all = append(all, goldenReplay{r, path})
	}
	return all
}

// check returns the first difference between today's code and the release.
func (g goldenReplay) check(t *testing.T) (found error) {
	dir := quickDir(t)
	defer os.RemoveAll(dir)

	err := g.Play(dir, func(i int, today raftfsm.Effect) bool {
		if !reflect.DeepEqual(today, g.Effects[i]) {
			found = fmt.Errorf("step %d (%s) differs\nthe release: %s\ntoday:       %s",
				i, describeReplayStep(g.Steps[i]), describeEffect(g.Effects[i]), describeEffect(today))
		}
		return found == nil
	})
	if err != nil {
		return err
	}
	return found
}

func describeReplayStep(s raftfsm.ReplayStep) string {
	if s.Entry == nil {
		return "a restore"
	}
	_, commands := command.Describe(s.Entry)
	return commands
}

func describeEffect(e raftfsm.Effect) string {
	var results []string
	for rest := append(e.Results[:len(e.Results):len(e.Results)], e.Leader...); len(rest) > 0; {
		var r command.Result
		r, rest, _ = command.DecodeResult(rest) // an error leaves no rest
		results = append(results, describeFields(r))
	}
	return fmt.Sprintf("values %08x, file %08x, status %d, last %d, results %.2000s",
		e.Values, e.File, e.Status, e.Last, fmt.Sprint(results))
}
