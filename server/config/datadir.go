package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"pogod/internal/deployment"
)

// This file keeps a node's data out of the releases of its application, which a deployment replaces and then deletes.

// DataDirName is the name of a data directory that PHP and the commands find without a setting.
const DataDirName = ".pogod"

// DefaultDataDir returns the data directory of the project in dir, if nothing names one. phpext/ext/locate.c and
// php/src/Http/Socket.php look in the same order. They come to the one beside the releases on their way upwards.
func DefaultDataDir(dir string) string {
	own := filepath.Join(dir, DataDirName)
	for _, path := range []string{filepath.Join(dir, "storage", DataDirName), own} {
		if _, err := os.Lstat(path); err == nil { // a link to a disk that is missing must not be passed over
			return path
		}
	}

	// A folder that may have other applications in it is no place for the data of one.
	dir = deployment.RealPath(dir)
	if r, ok := deployment.ReleaseOf(dir); ok && r.Dir == dir && r.HasOwnFolder() {
		return filepath.Join(r.Top, DataDirName)
	}
	return own
}

func (d *decoder) completeDataDir() {
	n := &d.cfg.Node
	from, isSet := d.sources[place{"[node]", 0, "data_dir"}]
	d.cfg.dataChosen = isSet
	if !isSet {
		n.DataDir = DefaultDataDir(d.base)
	}

	// The node outlives the release that it has started in, and with it the links in that release.
	project := deployment.RealPath(d.base)
	if _, ok := deployment.ReleaseOf(project); ok {
		n.DataDir = deployment.RealPath(n.DataDir)
	}
	if from.from != FromFlag && from.from != FromEnvironment {
		d.cfg.project = project
	}
}

// CheckNewDataDir fails if the data directory has no node yet, and must not get one: the next deployment would leave it
// behind, or the project's jobs are in another directory. It accepts each that a flag or a variable names.
func (c *Config) CheckNewDataDir() error {
	if err := c.checkNewDataDir(); err != nil {
		return invalid("[node] data_dir %v", err)
	}
	return nil
}

func (c *Config) checkNewDataDir() error {
	data := c.Node.DataDir
	if safe := c.SafeDataDir(); safe != "" && hasNode(safe) { // as after a roll-back to a release with an old copy
		return fmt.Errorf("is %s, but %s has the jobs of all releases: delete the one that you do not need", data, safe)
	}
	if c.project == "" || hasNode(data) {
		return nil
	}

	if r, ok := c.releaseWithData(); ok {
		return fmt.Errorf("is %s, in one release of several, so the next would start with no jobs: %s", data,
			wayOut(data, r))
	}
	if r, ok := deployment.ReleaseOf(c.project); ok && data == filepath.Join(r.Top, DataDirName) && r.Neighbour() != "" {
		return fmt.Errorf("is %s, where PHP of %s would find this node too: set it to a directory of this application "+
			"alone, and name its pogod.sock in POGOD_SOCKET", data, r.Neighbour())
	}
	if former := c.formerDataDir(); former != "" {
		return fmt.Errorf("is %s, which has no jobs, but %s has those of an earlier start. Stop its node, and move "+
			"them: mv -T %[2]q %[1]q. To start with no jobs, delete it", data, former)
	}
	return nil
}

// SafeDataDir returns where a start moves a default data directory that a node has made in a release, or "".
func (c *Config) SafeDataDir() string {
	r, ok := c.releaseWithData()
	if !ok || c.dataChosen || !hasNode(c.Node.DataDir) || c.Node.DataDir != filepath.Join(r.Dir, DataDirName) ||
		!r.HasOwnFolder() || r.Neighbour() != "" {
		return ""
	}
	return filepath.Join(r.Top, DataDirName)
}

// DataAtRisk says how to save a data directory that a node has already made in a release. It returns nil for any other.
func (c *Config) DataAtRisk() error {
	r, ok := c.releaseWithData()
	if !ok || !hasNode(c.Node.DataDir) {
		return nil
	}

	advice := "stop the node, move them out of " + r.Dir + ", and name the new place in [node] data_dir"
	if safe := c.SafeDataDir(); safe != "" {
		advice = "a start in this release moves them to " + safe + ", if it may write there"
	}
	return errors.New("the jobs in " + c.Node.DataDir + " will be deleted with that release: " + advice)
}

// releaseWithData returns the project's release, if the data directory is in it.
func (c *Config) releaseWithData() (deployment.Release, bool) {
	if c.project == "" {
		return deployment.Release{}, false
	}
	r, ok := deployment.ReleaseOf(c.project)
	return r, ok && deployment.Within(r.Dir, c.Node.DataDir)
}

func wayOut(data string, r deployment.Release) string {
	advice := "set it to a directory outside " + r.Dir
	if parent := filepath.Dir(data); parent != r.Dir && filepath.Base(parent) == "storage" {
		return "let all releases share " + parent + " through a link, or " + advice
	}
	if _, err := os.Lstat(data); err == nil {
		return "remove that empty directory, or " + advice
	}
	return advice
}

// formerDataDir returns the default data directory that was used last, of this release and of the others, or "". A file
// with another name than DefaultFile may be that of a second node.
func (c *Config) formerDataDir() string {
	if c.File != "" && filepath.Base(c.File) != DefaultFile {
		return ""
	}

	dirs := append(c.DataOfOtherReleases(), filepath.Join(c.project, DataDirName), DefaultDataDir(c.project))
	dirs = slices.DeleteFunc(dirs, func(dir string) bool { return !hasNode(dir) })
	if len(dirs) == 0 {
		return ""
	}
	return deployment.RealPath(slices.MaxFunc(dirs, func(a, b string) int { return lastStart(a).Compare(lastStart(b)) }))
}

// DataOfOtherReleases returns the default data directories that nodes have made in the project's other releases.
func (c *Config) DataOfOtherReleases() (dirs []string) {
	r, ok := deployment.ReleaseOf(c.project)
	if !ok {
		return nil
	}

	inside, _ := filepath.Rel(r.Dir, c.project) // both are absolute
	for _, other := range r.Others() {
		if dir := filepath.Join(other, inside, DataDirName); hasNode(dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func hasNode(dir string) bool { return !lastStart(dir).IsZero() }

// lastStart returns when a node has last written its identity in a data directory, or the zero time.
func lastStart(dir string) time.Time {
	info, err := os.Stat(filepath.Join(dir, "node.json")) // as datadir names it
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
