package instance

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"text/template"

	"pogod/internal/terminal"
	"pogod/server/cli/local"
	"pogod/server/config"
)

var errNotRoot = errors.New("only root can add an instance: run this with sudo")

//go:embed pogod.toml.tmpl
var configuration string

// CarryOut makes the instance. After an error it can be run again: it takes over the user and the directories.
func (p *Plan) CarryOut(ctx context.Context) error {
	if os.Geteuid() != 0 {
		return errNotRoot
	}
	if err := p.checkLeftovers(); err != nil {
		return err
	}
	if err := p.checkReadable(ctx); err != nil {
		return err
	}

	o, err := p.makeOwner(ctx)
	if err != nil {
		return err
	}
	if err := p.write(o); err != nil {
		return err
	}

	if p.given != nil && HasSystemd() {
		return run(ctx, "systemctl", "daemon-reload")
	}
	return nil
}

// run runs a program. Its error has what the program has said.
func run(ctx context.Context, program string, args ...string) error {
	said, err := exec.CommandContext(ctx, program, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", filepath.Base(program), err, terminal.Line(string(bytes.TrimSpace(said))))
	}
	return nil
}

// write makes the instance's files. The link comes last, because with it the instance exists.
func (p *Plan) write(o owner) error {
	root := owner{os.Geteuid(), os.Getegid()}
	for _, dir := range []struct {
		path  string
		mode  fs.FileMode
		owner owner
	}{
		{filepath.Dir(local.InstancesDir()), 0o755, root},
		{local.InstancesDir(), 0o755, root},
		{filepath.Dir(p.Name.BackupDir()), 0o755, root},
		{p.Name.BackupDir(), 0o700, o},
		{p.Name.DataDir(), 0o700, o},
	} {
		if err := makeDir(dir.path, dir.mode, dir.owner); err != nil {
			return err
		}
	}

	// Others may write to the application's directory, so root follows no path into the guard.
	if err := os.Mkdir(p.guard(), 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}

	if p.given != nil {
		if err := p.writeDropIn(root); err != nil {
			return err
		}
	}

	err := p.writeConfiguration(o)
	if err == nil {
		err = os.Symlink(p.Dir, p.Name.Link())
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		_ = os.Remove(p.Name.File()) // it would keep the next try from starting
	}
	return err
}

// makeDir makes a directory with this mode, whatever the umask is. One that exists stays as it is.
func makeDir(path string, mode fs.FileMode, o owner) error {
	err := os.Mkdir(path, mode)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(os.Chmod(path, mode), os.Chown(path, o.uid, o.gid))
}

// writeConfiguration writes a file that only root can change. It may get secrets, so only the owner's
// group can read it. That is a given user's primary group, which the user's running processes already have.
func (p *Plan) writeConfiguration(o owner) error {
	f, err := os.OpenFile(p.Name.File(), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	quote := template.FuncMap{"toml": func(text string) string { return config.TOML(text) }}
	text := template.Must(template.New("").Funcs(quote).Parse(configuration))
	return errors.Join(text.Execute(f, p), f.Chown(-1, o.gid), f.Chmod(0o640), f.Close())
}
