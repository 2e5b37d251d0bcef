package disk

import (
	"errors"
	"fmt"
	"sync"

	"golang.org/x/sys/unix"
)

// Space tracks the free space of a file system. The space is low as soon as it falls below the
// floor, and stays low until it is a quarter above the floor. So pushes are not refused and
// accepted in turn with each segment of the log.
type Space struct {
	dir string

	mu  sync.Mutex // guards the rest
	now Measurement
	err error // of the last Refresh
}

// NewSpace makes the first measurement of the file system of dir. floor is in bytes, 0 for none.
func NewSpace(dir string, floor int64) *Space {
	s := &Space{dir: dir, now: Measurement{Floor: floor}}
	s.Refresh()
	return s
}

// Refresh asks the file system. Call it a few times a second; it may hang with the disk.
func (s *Space) Refresh() {
	var st unix.Statfs_t
	err := unix.Statfs(s.dir, &st)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err = err; err == nil {
		s.now.Free = int64(st.Bavail) * st.Bsize
	}
	s.judge()
}

// SetFloor replaces the floor, in bytes.
func (s *Space) SetFloor(floor int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.now.Floor, s.now.Low = floor, false
	s.judge()
}

// judge decides whether the space is low. If the last Refresh failed, nothing changes. mu is held.
func (s *Space) judge() {
	switch {
	case s.err != nil:
	case s.now.Low:
		s.now.Low = s.now.Free < s.now.Floor+s.now.Floor/4
	default:
		s.now.Low = s.now.Free < s.now.Floor
	}
}

// Measurement is the space as of the last Refresh.
type Measurement struct {
	Free, Floor int64 // bytes
	Low         bool  // below the floor, or not yet a quarter above it again
}

// Measurement returns the space as of the last Refresh.
func (s *Space) Measurement() Measurement {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.now
}

// LowSpace reports whether free space is less than a quarter above the floor. Another node should then lead.
func (s *Space) LowSpace() bool {
	t := s.Measurement()
	return t.Low || t.Free < t.Floor+t.Floor/4
}

// ErrLow is returned when there is less free space than the floor.
var ErrLow = errors.New("too little free space")

// CheckSpace returns nil while there is space for pushes. Otherwise it returns ErrLow, with the
// directory, its free space and the floor.
func (s *Space) CheckSpace() error {
	t := s.Measurement()
	if !t.Low {
		return nil
	}
	again := ""
	if t.Free >= t.Floor {
		again = ", and a quarter more once there was less"
	}
	return fmt.Errorf("%w: %s has %s free, and [node] min_free_bytes is %s%s; free some space there",
		ErrLow, s.dir, Size(t.Free), Size(t.Floor), again)
}

// Size formats a number of bytes for people, in units of 1024.
func Size(n int64) string {
	if n < 1024 {
		return fmt.Sprintf("%d B", n)
	}
	f, unit := float64(n)/1024, 0
	for f >= 1023.5 && unit < 4 {
		f, unit = f/1024, unit+1
	}
	digits := 1
	if f >= 99.95 {
		digits = 0
	}
	return fmt.Sprintf("%.*f %ciB", digits, f, "KMGTP"[unit])
}
