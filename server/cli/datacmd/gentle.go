package datacmd

import (
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// A regular backup often shares its disk and its processors with the node. Each push waits for a sync, and a sync
// waits for all that the disk has been given. So the backup gives it only small pieces, and rests after each.

const (
	// piece is the number of bytes that are written or checked between two rests.
	piece = 256 << 10
	// deletedPiece is the number of bytes that are freed at once. A file system may have to discard them.
	deletedPiece = 4 << 20
	// restFactor is how much longer a rest is than the work before it.
	restFactor = 3
	// longestRest bounds it, because the work may only have waited for the node.
	longestRest = 100 * time.Millisecond
)

// pacer makes work take only a share of the time.
type pacer struct {
	resumed time.Time // zero before the first piece
	done    int64     // bytes, at the last rest
}

// rest ends a piece of work.
func (p *pacer) rest() {
	if !p.resumed.IsZero() {
		time.Sleep(min(restFactor*time.Since(p.resumed), longestRest))
	}
	p.resumed = time.Now()
}

// reached reports whether so many bytes in all complete another piece.
func (p *pacer) reached(done int64) bool {
	if done-p.done < piece {
		return false
	}
	p.done = done
	return true
}

// gentleWriter syncs each piece of a file, and then rests.
type gentleWriter struct {
	file    *os.File
	pace    pacer
	written int64
}

// Write implements io.Writer.
func (g *gentleWriter) Write(p []byte) (int, error) {
	n, err := g.file.Write(p)
	g.written += int64(n)
	if err != nil || !g.pace.reached(g.written) {
		return n, err
	}

	err = g.file.Sync()
	g.pace.rest()
	return n, err
}

// gently returns a report of progress that also rests after each piece.
func gently(report func(done, total int64)) func(done, total int64) {
	var pace pacer
	return func(done, total int64) {
		report(done, total)
		if pace.reached(done) {
			pace.rest()
		}
	}
}

// removeGently deletes a file, and then frees its space piece by piece.
func removeGently(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return removeIfThere(path)
	}
	defer func() { _ = f.Close() }() // this frees whatever is left
	if err := removeIfThere(path); err != nil {
		return err
	}

	var pace pacer
	for size := unusedSize(f); size > 0; {
		size = max(size-deletedPiece, 0)
		if f.Truncate(size) != nil || f.Sync() != nil {
			break
		}
		pace.rest()
	}
	return nil
}

// unusedSize returns the size of a deleted file, or 0 if anybody may still read it: by another name, as after a hard
// link, or because it is open, as during an upload or a restore. Linux grants a lease only to a file's sole user.
func unusedSize(f *os.File) int64 {
	var st unix.Stat_t
	if unix.Fstat(int(f.Fd()), &st) != nil || st.Nlink > 0 {
		return 0
	}
	if _, err := unix.FcntlInt(f.Fd(), unix.F_SETLEASE, unix.F_WRLCK); err != nil {
		return 0
	}
	return st.Size
}
