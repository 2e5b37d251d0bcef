package progress

import (
	"crypto/sha256"
	"fmt"
	"os"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
)

// CacheID changes when the page cache of a directory was lost: at a boot, and when its disk is attached anew. Zeros
// mean that this cannot be told.
type CacheID [sha256.Size]byte

// CacheOf returns the id for a directory. It leaves out the mount, which is a new one at each start of a container.
func CacheOf(dir string) CacheID {
	boot, err := clock.BootID()
	if err != nil {
		return CacheID{}
	}

	var attachment []byte // stays empty before Linux 5.15, and for a file system without a device of its own
	var stat unix.Stat_t
	if unix.Stat(dir, &stat) == nil {
		device := fmt.Sprintf("/sys/dev/block/%d:%d/", unix.Major(stat.Dev), unix.Minor(stat.Dev))
		if attachment, err = os.ReadFile(device + "diskseq"); err != nil {
			attachment, _ = os.ReadFile(device + "../diskseq") // of a partition's disk
		}
	}
	return sha256.Sum256(append(boot, attachment...))
}
