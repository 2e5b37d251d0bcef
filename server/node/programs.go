package node

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"pogod/server/programs"
)

// launcherFile is the script that runs PHP with the node's own programs: for schedules, and as the php in PATH.
const launcherFile = "pogod-php"

// prepareCommandLine settles how the runs of schedules start PHP. It also sets the variables by which scripts find a
// php that is connected: all hosts and runs inherit the node's environment.
func (n *node) prepareCommandLine() {
	own, bin := &n.build.Programs, programs.Bin{Data: n.dir.Path, App: n.cfg.PHP.App}
	var err error
	if n.php, err = own.WriteLauncher(bin, launcherFile, n.cfg.Node.Socket); err != nil {
		n.log.Warn("schedules run the php command line that is installed, also after it was replaced", "error", err)
	}
	if !own.HoldsPHP() {
		return
	}

	// The installed launcher comes first: all users can start it, as they can start php.
	binary := own.Launcher
	if path, unfit := bin.FirstIn(os.Getenv("PATH")); cmp.Or(err, unfit) == nil {
		_ = os.Setenv("PATH", path) // it fails only for a zero byte
		binary = cmp.Or(binary, n.php[1])
	} else {
		n.log.Warn(`a script that starts "php" by name gets one that is not connected to the node: `+
			"start PHP_BINARY, or correct [node] data_dir", "error", cmp.Or(err, unfit))
	}
	if binary != "" {
		_ = os.Setenv("PHP_BINARY", binary) // likewise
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
