package node

import (
	"errors"
	"fmt"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/server/node/migrate"
)

// How a node starts follows from its data directory and its [cluster], and is decided here.

// startAs is a way to start.
type startAs uint8

const (
	asSingle      startAs = iota
	asMember              // of the cluster that its directory names
	asCandidate           // it founds or joins a cluster first
	asReplacement         // likewise, after it has put the data of a disposable node aside
)

// found is what a start finds in its data directory.
type found struct {
	path     string
	content  identity.Content
	left     bool // the member has left its cluster
	unusable bool // the disposable node cannot return as it is
}

func inspect(dir *datadir.Dir) found {
	f := found{path: dir.Path}
	f.content, f.left = identity.Inspect(dir)

	switch {
	case f.content == identity.Nothing && migrate.Unfinished(dir.Path): // its files are in other folders
		f.content = identity.OfSingle
	case f.content == identity.OfDisposable:
		_, err := identity.Load(dir)
		f.unusable = err != nil || dir.Refused() != nil
	}
	return f
}

// decide returns how the node starts, or why it does not and what to do.
func (f found) decide(c *config.Cluster) (startAs, error) {
	switch f.content {
	case identity.Nothing:
		return f.decideEmpty(c)
	case identity.OfSingle:
		return f.decideSingle(c)
	case identity.OfDisposable:
		return f.decideDisposable(c)
	}
	return f.decideMember(c)
}

func (f found) decideEmpty(c *config.Cluster) (startAs, error) {
	switch {
	case c.FormsItself():
		return asCandidate, nil
	case len(c.Join) > 0:
		return 0, fmt.Errorf(`%s is empty, and a node with [cluster] join does not start alone. If it had data, check `+
			`that its volume is mounted. To join, set [cluster] secret or credential, or run "pogod cluster token" on a `+
			`member and "pogod cluster join" here. To begin a cluster, run "pogod cluster init". To run alone, remove `+
			`[cluster] join`, f.path)
	}
	return asSingle, nil
}

func (f found) decideSingle(c *config.Cluster) (startAs, error) {
	switch {
	case c.Secret != "":
		return 0, fmt.Errorf(`%s has a restored backup or the data of a single node, and is not emptied to join a `+
			`cluster. To begin a new cluster with these jobs, run "pogod cluster init" and start it again: empty nodes `+
			`with its [cluster] secret then join it. To join a cluster that runs, give it another data directory`, f.path)
	case c.Credential != "":
		return 0, fmt.Errorf(`%s has a restored backup or the data of a single node, and is not emptied to join a `+
			`cluster. Give this worker node another data directory. To run alone, remove [cluster] credential`, f.path)
	case len(c.Join) > 0:
		return 0, fmt.Errorf(`%s has a restored backup or the data of a single node, and a node with [cluster] join `+
			`does not start alone. To begin a new cluster with these jobs, run "pogod cluster init". To run alone, `+
			`remove [cluster] join`, f.path)
	}
	return asSingle, nil
}

func (f found) decideDisposable(c *config.Cluster) (startAs, error) {
	switch {
	case f.unusable && c.Secret != "":
		return 0, errors.New(f.misfit(c))
	case f.unusable && c.Credential != "":
		return asReplacement, nil
	case f.left:
		return 0, fmt.Errorf("%w: give this worker node its [cluster] credential, and it joins again", identity.ErrLeft)
	}
	return asMember, nil
}

func (f found) decideMember(c *config.Cluster) (startAs, error) {
	if f.left && c.FormsItself() {
		return 0, fmt.Errorf("%w, and its data in %s is kept but not used: give it an empty data directory, and it "+
			"joins as a new node", identity.ErrLeft, f.path)
	}
	return asMember, nil // Load refuses one that has left, or is damaged
}

// misfit says what [cluster] asks for that a node with this data is not. It returns "" if they fit. That alone stops no
// start: the data decides.
func (f found) misfit(c *config.Cluster) string {
	switch {
	case f.content == identity.OfDisposable && c.Secret != "":
		return fmt.Sprintf("%s is that of a worker node, and [cluster] secret is for voters. Give it its [cluster] "+
			"credential instead. To make this machine a voter, give it an empty data directory", f.path)
	case f.content == identity.OfVoter && c.Credential != "":
		return fmt.Sprintf(`%s is that of a voter, and [cluster] credential is for worker nodes. Give it the [cluster] `+
			`secret instead. To make this machine a worker node, run "pogod cluster leave" on it, and start it with an `+
			`empty data directory`, f.path)
	}
	return ""
}
