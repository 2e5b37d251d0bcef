package cli

import (
	"errors"
	"os"
	"path/filepath"

	"pogod/internal/datadir"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// rescueData moves a default data directory out of its release, which a deployment would delete under the running node.
// Its backups go with it. Links take their places, so that PHP of this release still finds the node. If it cannot, the
// directory is used where it is, with a warning.
func (p *program) rescueData(c *config.Config) (moved bool) {
	from, to := c.Node.DataDir, c.SafeDataDir()
	if to == "" {
		return false
	}
	dir, err := datadir.Open(from)
	if err != nil { // the start reports it
		return false
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if os.Rename(from, to) != nil {
		return false
	}
	p.Warn("the data directory is now " + to + ", because " + from + " would be deleted with its release")

	for _, other := range c.DataOfOtherReleases() {
		p.setAside(other)
	}

	err = os.Symlink(to, from)
	if backups := "-backups"; local.Exists(from+backups) && os.Rename(from+backups, to+backups) == nil {
		err = errors.Join(err, os.Symlink(to+backups, from+backups))
	}
	if err = errors.Join(err, datadir.SyncDir(filepath.Dir(to)), datadir.SyncDir(filepath.Dir(from))); err != nil {
		p.Warn(err.Error())
	}
	return true
}

// setAside renames a data directory that no node uses. After a roll-back to its release, PHP would look there.
func (p *program) setAside(path string) {
	dir, err := datadir.Open(path)
	if err != nil {
		return
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if old := path + ".old"; os.Rename(path, old) == nil {
		p.Warn(old + " has what a node of that release has left: start one with --data there if you need its jobs")
	}
}
