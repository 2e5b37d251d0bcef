package datacmd

import (
	"fmt"
	"io"

	"pogod/raftfsm/disk"
)

// roomCheckedEvery is the number of bytes after which the free space is measured again.
const roomCheckedEvery = 8 << 20

// leavingRoom writes a backup only while the rest of it fits with room to spare. The node may use the same disk, and
// refuses pushes below [node] min_free_bytes. Whether it does cannot be told: two file systems may share their space.
type leavingRoom struct {
	w     io.Writer
	dir   string
	spare int64
	total func() int64 // of the backup; it is known before the first Write

	written, checkAt int64
}

// Write implements io.Writer.
func (r *leavingRoom) Write(p []byte) (int, error) {
	if r.written >= r.checkAt {
		r.checkAt = r.written + roomCheckedEvery
		if err := r.check(); err != nil {
			return 0, err
		}
	}

	n, err := r.w.Write(p)
	r.written += int64(n)
	return n, err
}

func (r *leavingRoom) check() error {
	rest := r.total() - r.written
	space := disk.NewSpace(r.dir, rest+r.spare).Measurement()
	if !space.Low {
		return nil
	}
	return fmt.Errorf("%w: %s has %s free. The backup needs %s, and leaves %s (twice [node] min_free_bytes), so that "+
		"pushes go on: delete older backups, free other space, or use another disk",
		disk.ErrLow, r.dir, disk.Size(space.Free), disk.Size(rest), disk.Size(r.spare))
}
