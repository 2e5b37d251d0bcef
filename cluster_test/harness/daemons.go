package harness

import (
	"fmt"
	"os"
	"strings"
)

// unrulyScript ignores SIGTERM, and leaves children that do too: in its process group, in a session of their own, and
// without a parent or an environment. All of them hold one lock, so a start that finds it taken is a second daemon.
const unrulyScript = `trap "" TERM
exec 9>>"$POGOD_SOCKET.starts"
flock -n 9 || echo twice >&9
sleep 900 &
setsid sleep 900 &
(env -i setsid sh -c 'sleep 900 &' &)
echo "started in $PWD" >&9
`

// UnrulyDaemon is the table of a daemon that is hard to stop. Its command ends with last.
func UnrulyDaemon(last string) string {
	return fmt.Sprintf("\n[[daemon]]\nname = 'unruly'\nstop_timeout = '100ms'\ncommand = %q\n", unrulyScript+last)
}

func (n *Node) unrulyFile() string { return n.Socket() + ".starts" }

// UnrulyRuns reports whether any process of the node's UnrulyDaemon is left.
func (n *Node) UnrulyRuns() bool { return Locked(n.unrulyFile()) }

// UnrulyStarts returns the directory of each start of the node's UnrulyDaemon. It fails the test if one of them has met
// a process of an earlier one. Do not call UnrulyRuns while the daemon may start: that takes the lock for a moment.
func (n *Node) UnrulyStarts() (dirs []string) {
	n.T.Helper()
	text, _ := os.ReadFile(n.unrulyFile()) // the first start makes it
	for line := range strings.Lines(string(text)) {
		dir, alone := strings.CutPrefix(strings.TrimSpace(line), "started in ")
		if !alone {
			Fatalf(n.T, "a daemon ran twice:\n%s", text)
		}
		dirs = append(dirs, dir)
	}
	return dirs
}
