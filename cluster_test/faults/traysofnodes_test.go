package faults_test

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"sync"

	"pogod/cluster_test/harness"
)

// declareTrayWorker lets a node with PHP run the jobs of QueueTrayHosted. app is the folder of its application.
func declareTrayWorker(n *harness.Node, app string, processes int, release string) {
	harness.WriteFile(n.T, filepath.Join(app, "tray.php"), fmt.Appendf(nil, "<?php require %q;", trayScript()))
	n.PHP += fmt.Sprintf("\n[[worker]]\nname = 'tray'\nscript = 'tray.php'\nqueues = [%q]\nprocesses = %d\n"+
		"work_ahead = %t\nenv = { TRAY_DIR = %q, TRAY_RELEASE = %q }\n",
		harness.QueueTrayHosted, processes, release == "", trayDir(n.T, harness.QueueTrayHosted), release)
}

// startLoops keeps scripts with pogo.so running beside the first node, until the test ends. They outlive that node.
func (l *trayLoad) startLoops() {
	extension := filepath.Join(cmp.Or(l.release, filepath.Dir(harness.PHPBuild(l.t))), "pogo.so")
	var loops sync.WaitGroup
	l.t.Cleanup(loops.Wait)

	for range l.processes {
		loops.Go(func() {
			for ctx := l.t.Context(); ctx.Err() == nil; harness.Pause(ctx, harness.PollPause) {
				cmd := l.command("PHP", "-n", "-d", "extension="+extension, "-d", "pogo.socket="+l.nodes[0].Socket())
				if err := cmd.Start(); err != nil {
					harness.Errorf(l.t, "%v", err)
					return
				}
				forget := context.AfterFunc(ctx, func() { _ = cmd.Process.Kill() }) // it may have ended
				_ = cmd.Wait()                                                      // only a kill ends it
				forget()
			}
		})
	}
}
