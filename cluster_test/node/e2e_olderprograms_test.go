//go:build php && upgrade

package node_test

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EReplacedPrograms takes the programs away from under a node, which goes on with those that it started with.
func TestE2EReplacedPrograms(t *testing.T) {
	t.Parallel()
	remove := func(t *testing.T, in *installation) {
		if err := os.RemoveAll(in.dir); err != nil {
			t.Fatal(err)
		}
	}
	for name, c := range map[string]struct {
		keys    string // of [php]
		replace func(*testing.T, *installation)
	}{
		"broken":           {"", func(t *testing.T, in *installation) { installBroken(t, in.dir) }},
		"removed":          {"", remove},
		"removed, no fork": {"fork = false\n", remove},
		"another version": {"", func(t *testing.T, in *installation) {
			first := harness.ReadFile(t, filepath.Join(harness.ReleasedWithPHP(t, harness.FirstRelease), "pogod"))
			installFile(t, filepath.Join(in.dir, "pogod"), first)
		}},
		"another release": {"", func(t *testing.T, in *installation) {
			next := filepath.Join(in.Home, "2")
			installBroken(t, next)
			if err := errors.Join(os.Remove(in.current), os.Symlink(next, in.current)); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			in := newInstallation(t, filepath.Dir(pogod(t)))
			in.rewrite(t, "[php]\n", "[php]\n"+c.keys)
			in.serve(t)
			before := in.programsRun(t)
			status, err := in.Get(t.Context(), "/status")
			if err != nil || strings.Contains(string(status), restartAdvice) {
				t.Errorf("before anything was replaced: %v %s", err, status)
			}

			c.replace(t, in)
			in.survives(t)

			if after := in.programsRun(t); !maps.Equal(after, before) {
				t.Errorf("the programs are %v, and were %v", after, before)
			}
			harness.Eventually(t, "the log says so", func() bool { return strings.Contains(in.log(t), restartAdvice) })
			_, out, _ := ran(t, in.Command("doctor"))
			if !strings.Contains(strings.Join(strings.Fields(out), " "), restartAdvice) {
				t.Errorf("the doctor does not advise a restart:\n%s", out)
			}
		})
	}
}
