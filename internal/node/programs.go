package node

import (
	"fmt"
	"strings"
)

// launcherFile is the script in the data directory that runs PHP for schedules.
const launcherFile = "pogod-php"

// prepareCommandLine settles how the runs of schedules start PHP.
func (n *node) prepareCommandLine() {
	var err error
	if n.php, err = n.build.Programs.WriteLauncher(n.dir.File(launcherFile)); err != nil {
		n.log.Warn("schedules run the php command line that is installed, also after it was replaced", "error", err)
	}
}

// noteReplaced says that the programs on the disk are not those that run. Otherwise it returns "".
func (n *node) noteReplaced() string {
	paths := n.build.Programs.Replaced()
	if len(paths) == 0 {
		return ""
	}
	return fmt.Sprintf("programs were replaced or removed on the disk (%s): "+
		"the node keeps those that it started with. Restart it to use the new version", strings.Join(paths, ", "))
}
