package node

import (
	"fmt"
	"log/slog"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"pogod/internal/link"
	"pogod/server/config"
)

// groupID returns the id of the group that a key names, and link.Nobody for "".
func groupID(key, name string) (id int, err error) {
	if name == "" {
		return link.Nobody, nil
	}

	known, err := user.LookupGroup(name)
	if err == nil {
		id, err = strconv.Atoi(known.Gid)
	}
	if err != nil {
		return link.Nobody, fmt.Errorf("%s = %q: %w", key, name, err)
	}
	return id, nil
}

// readAppGroup returns the id of [node] group, and checks that its members can reach the node's socket.
func readAppGroup(c *config.Node, log *slog.Logger) (int, error) {
	id, err := groupID("[node] group", c.Group)
	if err != nil || id == link.Nobody {
		return id, err
	}

	dir, certain := closedTo(id, filepath.Dir(c.Socket))
	if dir == "" {
		return id, nil
	}
	err = fmt.Errorf(`[node] socket is %s, where the group %s cannot reach it, because it may not enter %s: `+
		`allow that, or put the socket into another directory, such as "/run/pogod/pogod.sock"`, c.Socket, c.Group, dir)
	if certain {
		return id, err
	}
	log.Warn(err.Error())
	return id, nil
}

// closedTo returns a directory on the way to dir whose mode keeps a group out, or "". It is not certain that the
// members stay out if one of them may own it, or may enter by another group or an ACL.
func closedTo(group int, dir string) (closed string, certain bool) {
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		dir = target
	}

	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		var st syscall.Stat_t
		switch err := syscall.Stat(dir, &st); {
		case err != nil: // creating the socket reports it
		case st.Mode&0o011 == 0 && (st.Uid == 0 || int(st.Uid) == os.Getuid()):
			return dir, true
		case int(st.Gid) == group && st.Mode&0o010 == 0, int(st.Gid) != group && st.Mode&0o001 == 0:
			closed = dir
		}
	}
	return closed, false
}
