package datacmd

import (
	"fmt"
	"io"

	"pogod/raftfsm/disk"
)

// roomCheckedEvery is the number of bytes after which the free space is measured again.
const roomCheckedEvery = 8 << 20

// room is what a backup must leave to the node.
type room struct {
	floor   int64  // [node] min_free_bytes
	dataDir string // "": it may be on another machine
}

// leavingRoom writes a backup only while the rest of it fits with room to spare. The node may use the same disk, and
// refuses pushes below [node] min_free_bytes. Whether it does cannot be told: two file systems may share their space.
type leavingRoom struct {
	room
	w     io.Writer
	dir   string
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
	rest, spare := r.total()-r.written, 2*r.floor
	if space := disk.NewSpace(r.dir, rest+spare).Measurement(); space.Low {
		return fmt.Errorf("%w: %s has %s free. The backup needs %s, and leaves %s (twice [node] min_free_bytes), so that "+
			"pushes go on: delete older backups, free other space, or use another disk",
			disk.ErrLow, r.dir, disk.Size(space.Free), disk.Size(rest), disk.Size(spare))
	}

	// While the node sends a backup, it reuses no page of its data file.
	if space := disk.NewSpace(r.dataDir, r.floor+r.floor/2).Measurement(); space.Low {
		return fmt.Errorf("%w: %s has %s free, which is near [node] min_free_bytes, and the data file grows during a "+
			"backup: free some space there", disk.ErrLow, r.dataDir, disk.Size(space.Free))
	}
	return nil
}
