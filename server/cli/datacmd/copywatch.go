package datacmd

import (
	"errors"
	"slices"

	"golang.org/x/sys/unix"
)

// The text of a --copy does not say what it reads: one without {{file}} may copy the whole directory, or only its empty
// input. So this file asks the kernel.

// fileWatch sees whether any process opens, moves or links a file.
type fileWatch struct {
	events int // of inotify, or notWatched
}

const notWatched = -1

// readUnseen lists the file systems whose files can be copied without being opened here: by another machine, or from a
// snapshot.
var readUnseen = []uint32{
	unix.NFS_SUPER_MAGIC, unix.CIFS_SUPER_MAGIC, unix.SMB2_SUPER_MAGIC, unix.CEPH_SUPER_MAGIC, unix.V9FS_MAGIC,
	unix.FUSE_SUPER_MAGIC, unix.BTRFS_SUPER_MAGIC, zfsMagic,
}

const zfsMagic = 0x2fc12fc1

// watchFile never fails: a file that cannot be watched counts as used.
func watchFile(path string) fileWatch {
	var st unix.Statfs_t
	if unix.Statfs(path, &st) != nil || slices.Contains(readUnseen, uint32(st.Type)) {
		return fileWatch{notWatched}
	}
	events, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		return fileWatch{notWatched}
	}

	w := fileWatch{events}
	if _, err := unix.InotifyAddWatch(events, path, unix.IN_OPEN|unix.IN_MOVE_SELF|unix.IN_ATTRIB); err != nil {
		w.close()
		return fileWatch{notWatched}
	}
	return w
}

// isSurelyUnused may be called once.
func (w fileWatch) isSurelyUnused() bool {
	if w.events == notWatched {
		return false
	}
	_, err := unix.Read(w.events, make([]byte, unix.SizeofInotifyEvent))
	return errors.Is(err, unix.EAGAIN)
}

func (w fileWatch) close() {
	if w.events != notWatched {
		_ = unix.Close(w.events) // only read
	}
}
