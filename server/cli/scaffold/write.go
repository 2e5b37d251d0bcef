package scaffold

import (
	"errors"
	"os"
	"path/filepath"
)

// Write makes the change in dir. It fails rather than replace a file, and leaves no half of a new one.
func (c Change) Write(dir string) error {
	path := filepath.Join(dir, c.Path)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	if c.Link != "" {
		return os.Symlink(c.Link, path)
	}

	how := os.O_CREATE | os.O_EXCL
	if c.Append {
		how = os.O_APPEND
	}
	f, err := os.OpenFile(path, os.O_WRONLY|how, 0o666)
	if err != nil {
		return err
	}

	_, err = f.WriteString(c.Text)
	if err = errors.Join(err, f.Close()); err != nil && !c.Append {
		_ = os.Remove(path) // the error of the write says more
	}
	return err
}
