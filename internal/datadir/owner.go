package datadir

import (
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// returnToOwner gives what root has written in another user's directory to that user. Otherwise the node could not
// start after a command such as "sudo pogod compact".
func returnToOwner(path string) error {
	var dir syscall.Stat_t
	if os.Geteuid() != 0 || syscall.Stat(path, &dir) != nil || dir.Uid == 0 {
		return nil
	}

	root, err := os.OpenRoot(path)
	if err == nil {
		defer func() { _ = root.Close() }() // nothing is written to it
		err = fs.WalkDir(root.FS(), ".", func(name string, e fs.DirEntry, err error) error {
			if err != nil || !e.IsDir() && !e.Type().IsRegular() {
				return err
			}
			return give(root, name, int(dir.Uid), int(dir.Gid))
		})
	}
	if err != nil {
		return fmt.Errorf("give the files in %s to its owner: %w", path, err)
	}
	return nil
}

// give changes the owner of a file of root's. It skips one with a second name, which could be any file of the machine.
func give(root *os.Root, name string, user, group int) error {
	f, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // nothing is written

	info, err := f.Stat()
	if err != nil {
		return err
	}
	if st := info.Sys().(*syscall.Stat_t); st.Uid != 0 || !info.IsDir() && st.Nlink > 1 {
		return nil
	}
	return f.Chown(user, group)
}
