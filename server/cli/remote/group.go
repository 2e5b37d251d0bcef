package remote

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/user"
	"strconv"
	"syscall"

	"pogod/server/cli/local"
)

// This file has what concerns the members of [node] group.

// asApp returns the target for [node] socket, which answers with the role app.
func asApp(socket string) *Target {
	t := overSocket(socket)
	t.isApp = true
	return t
}

// beyondApp replaces the refusal of a call that the role app may not make, which advises other clients.
func beyondApp(t *Target, status int, err error) error {
	if !t.isApp || status != http.StatusForbidden {
		return err
	}
	return fmt.Errorf(`the members of [node] group have the role app, which may not do this: `+
		`run it as the node's user, with "sudo -u %s pogod ..."`, local.OwnerOf(t.Socket))
}

// notInGroup returns the error for a user who must join a socket's group, or nil if that would not help.
func notInGroup(socket, me string, err error) error {
	group := groupOf(socket)
	if !errors.Is(err, fs.ErrPermission) || group == "" {
		return nil
	}
	return fmt.Errorf(`%s may not use the node's socket %s: join the group %s, with "sudo usermod -aG %[3]s %[1]s", `+
		`and log in again; or run this with "sudo -u %[4]s pogod ..."`, me, socket, group, local.OwnerOf(socket))
}

// groupOf names the group that may use a socket. It returns "" if there is none, or if this user cannot see it.
func groupOf(socket string) string {
	info, err := os.Stat(socket)
	if err != nil || info.Mode().Perm()&0o020 == 0 {
		return ""
	}
	id := strconv.FormatUint(uint64(info.Sys().(*syscall.Stat_t).Gid), 10)
	if g, err := user.LookupGroupId(id); err == nil {
		return g.Name
	}
	return id
}
