package node

import (
	"context"
	"testing"
)

// The reload gets the lock before the node has proposed its file once.
func TestAReloadBeforeTheFirstProposalSeesItsChanges(t *testing.T) {
	t.Parallel()
	const dropped = "[[schedule]]\nname = 'dropped'\nat = '2077-07-07 07:07'\nqueue = 'a'\n"
	f := &founder{t: t, home: short(t), tables: table("a", 1) + table("b", 1) + dropped}
	f.offline(initCluster)
	f.node, f.isRunning = unstarted(f.write()), true
	t.Cleanup(f.down)

	reloaded := make(chan error, 1)
	must(t, f.reloadLock.Run(t.Context(), func(ctx context.Context) error {
		must(t, f.start(ctx))
		f.until("it is ready", f.hasItsLevel)
		f.hasSchedules("at the start", "dropped")

		f.tables = table("a", 2)
		f.write()
		go func() { // ended with the test
			_, err := f.reloader.Reconfigure(t.Context(), false)
			reloaded <- err
		}()
		f.until("the reload is next", func() bool { return f.reloadLock.Runs() == 2 })
		return nil
	}))
	must(t, <-reloaded)
	f.hasSchedules("after the reload")
	f.has("after the reload", "a=2")
}
