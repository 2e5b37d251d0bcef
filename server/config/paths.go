package config

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"syscall"

	"pogod/internal/deployment"
)

// Anchored returns o with an absolute Dir, so that each reload begins at the same place. A process is told its working
// directory without links, and would stay in the release of its start. So Dir then leads through the link "current".
func (o Options) Anchored() (Options, error) {
	dir, err := absolute(o.Dir)
	if err != nil {
		return o, fmt.Errorf("the working directory is not known: %w", err)
	}

	o.Dir = deployment.BehindLink(dir)
	if o.Dir != dir {
		o.release, _ = deployment.ReleaseAt(dir)
	}
	return o, nil
}

// resolve is the function of that name, but a path that climbs out of the release does so from where that really is.
func (o Options) resolve(dir, path string) string {
	link := filepath.Join(o.release.Top, "current")
	if o.release.Dir != "" && deployment.Within(link, dir) {
		if direct := resolve(o.release.Dir+dir[len(link):], path); !deployment.Within(o.release.Dir, direct) {
			return direct
		}
	}
	return resolve(dir, path)
}

// resolve makes a path absolute without following symbolic links.
func resolve(dir, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(dir, path)
}

// absolute is filepath.Abs, but also works for a user who cannot read the working directory, as
// after "sudo -u" in another user's home.
func absolute(dir string) (string, error) {
	if abs, err := filepath.Abs(dir); !errors.Is(err, fs.ErrPermission) {
		return abs, err
	}
	here, err := syscall.Getwd()
	return filepath.Join(here, dir), err
}
