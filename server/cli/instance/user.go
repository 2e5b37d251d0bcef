package instance

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"

	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// This file decides who runs an instance: a user that is made for it, or one that is given.

// owner is the user of an instance, and the group of its files.
type owner struct{ uid, gid int }

// account is an existing user.
type account struct {
	owner
	name   string
	groups []uint32
}

// User names who runs the node.
func (p *Plan) User() string {
	if p.given != nil {
		return p.given.name
	}
	return p.Name.User()
}

// RunAs plans that an existing user runs the node, with the application's own configuration. It changes nothing on the
// machine.
func (p *Plan) RunAs(name string) (err error) {
	p.given, err = lookUp(name)
	if err != nil {
		return console.Usage("--user must name a user of this machine, such as www-data, not %q: %v", name, err)
	}
	if p.given.uid == 0 {
		p.Warnings = append(p.Warnings, "the node runs as root, so whoever can change the application can become root")
	}

	c, err := config.LoadIncluded(p.App)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		p.Warnings = append(p.Warnings, "there is no "+p.AppFile()+", so no job runs yet")
	case err != nil:
		return err
	default:
		p.Includes, p.ServesPages = true, c.Web.Enabled
	}
	return nil
}

func lookUp(name string) (*account, error) {
	u, err := user.Lookup(name)
	if err != nil {
		return nil, err
	}
	o, ownerErr := parseOwner(u.Uid, u.Gid)
	groups, groupsErr := u.GroupIds()

	a := &account{owner: o, name: u.Username}
	for _, group := range groups {
		id, err := strconv.ParseUint(group, 10, 32)
		if err != nil {
			return nil, err
		}
		a.groups = append(a.groups, uint32(id))
	}
	return a, errors.Join(ownerErr, groupsErr)
}

func parseOwner(userID, groupID string) (owner, error) {
	uid, userErr := strconv.Atoi(userID)
	gid, groupErr := strconv.Atoi(groupID)
	return owner{uid, gid}, errors.Join(userErr, groupErr)
}

// checkLeftovers looks for what an earlier instance of this name has left to another user.
func (p *Plan) checkLeftovers() error {
	if file := p.Name.UserDropIn(); p.given == nil && local.Exists(file) {
		return fmt.Errorf("%s names the user of an earlier instance: pass --user, or delete that file", file)
	}

	for _, dir := range []string{p.Name.DataDir(), p.Name.BackupDir()} {
		if !local.Exists(dir) || local.OwnerOf(dir) == p.User() {
			continue
		}
		text := fmt.Sprintf(`%s belongs to %s: hand it over with "sudo chown -R %s: %[1]s"`,
			dir, local.OwnerOf(dir), p.User())
		if p.given != nil {
			return errors.New(text)
		}
		p.Warnings = append(p.Warnings, text) // that command needs the user, who may not exist yet
	}
	return nil
}

// checkReadable refuses a given user who cannot read the application's configuration. It needs root.
func (p *Plan) checkReadable(ctx context.Context) error {
	if !p.Includes {
		return nil
	}

	as := &syscall.Credential{Uid: uint32(p.given.uid), Gid: uint32(p.given.gid), Groups: p.given.groups}
	test := exec.CommandContext(ctx, "test", "-r", p.AppFile())
	test.SysProcAttr = &syscall.SysProcAttr{Credential: as}
	err := test.Run()
	if _, refused := errors.AsType[*exec.ExitError](err); refused {
		return fmt.Errorf("%s cannot read %s: name the user who runs the application, or change the permissions",
			p.User(), p.AppFile())
	}
	return err
}

// makeOwner returns who runs the node. It makes the instance's group if that is missing, and likewise its own user.
func (p *Plan) makeOwner(ctx context.Context) (owner, error) {
	name, group := p.User(), p.Name.Group()
	if err := run(ctx, "/usr/sbin/groupadd", "--system", "--force", group); err != nil {
		return owner{}, fmt.Errorf("the group %s cannot be made: %w", group, err)
	}
	if p.given != nil {
		return p.given.owner, nil
	}

	if _, err := user.Lookup(name); err != nil {
		err := run(ctx, "/usr/sbin/useradd", "--system", "--gid", group, "--no-create-home",
			"--home-dir", p.Name.DataDir(), "--shell", "/usr/sbin/nologin", name)
		if err != nil {
			return owner{}, fmt.Errorf("the user %s cannot be made: %w", name, err)
		}
	}

	u, userErr := user.Lookup(name)
	g, groupErr := user.LookupGroup(group)
	if err := errors.Join(userErr, groupErr); err != nil {
		return owner{}, fmt.Errorf("the instance needs a user and a group %s: %w", name, err)
	}
	return parseOwner(u.Uid, g.Gid)
}
