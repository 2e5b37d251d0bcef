package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/user"
	"strconv"
	"syscall"
)

// This file has what concerns the machine's node, and the members of its [node] group.

// Tests replace these.
var (
	// machineFile is the configuration of the machine's node. Commands use it if they run outside a
	// node's directory.
	machineFile = "/etc/pogod/pogod.toml"
	// machineSocket is where PHP looks for that node, without reading the file.
	machineSocket = "/run/pogod/pogod.sock"
)

// asApp returns the target for [node] socket, which answers with the role app.
func asApp(socket string) *target {
	t := overSocket(socket)
	t.isApp = true
	return t
}

// beyondApp replaces the refusal of a call that the role app may not make, which advises other clients.
func beyondApp(t *target, status int, err error) error {
	if !t.isApp || status != http.StatusForbidden {
		return err
	}
	return fmt.Errorf(`the members of [node] group have the role app, which may not do this: `+
		`run it as the node's user, with "sudo -u %s pogod ..."`, ownerOf(t.socket))
}

// notInGroup returns the error for a user who must join a socket's group, or nil if that would not help.
func notInGroup(socket, me string, err error) error {
	group := groupOf(socket)
	if !errors.Is(err, fs.ErrPermission) || group == "" {
		return nil
	}
	return fmt.Errorf(`%s may not use the node's socket %s: join the group %s, with "sudo usermod -aG %[3]s %[1]s", `+
		`and log in again; or run this with "sudo -u %[4]s pogod ..."`, me, socket, group, ownerOf(socket))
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
