package work

import (
	"errors"
	"fmt"
	"os"
	"os/exec"

	"golang.org/x/sys/unix"
)

// A pulse is how the PHP packages tell what no node knows. It is an empty file in memory, whose size they set. That
// costs a job two system calls, and wakes nobody. See php/src/Remote/Pulse.php.

// pulseEnv has the file's descriptor, its inode, and this process's id. A program between may have put another file
// there.
const pulseEnv = "POGOD_WORKER_PULSE"

// pulse is that size. 0: the process has never said anything. The bits above these count.
type pulse int64

const (
	pulseBusy    pulse = 1 // it is in a job, which may have settled itself
	pulseWatched pulse = 2 // it is in a loop that takes only pogod's jobs, and that changes the pulse in each round
)

// attachPulse gives the file to a command that has not started.
func attachPulse(cmd *exec.Cmd) (*os.File, error) {
	fd, err := unix.MemfdCreate("pulse", unix.MFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("memfd_create", err)
	}

	file := os.NewFile(uintptr(fd), "pulse")
	var stat unix.Stat_t
	if err := unix.Fstat(fd, &stat); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	cmd.ExtraFiles = []*os.File{file}
	cmd.Env = append(cmd.Environ(), fmt.Sprintf("%s=3:%d:%d", pulseEnv, stat.Ino, os.Getpid()))
	return file, nil
}

// pulse is 0 also once the process is buried.
func (p *process) pulse() pulse {
	info, err := p.pulseFile.Stat()
	if err != nil {
		return 0
	}
	return pulse(info.Size())
}

// isIdle reports whether neither the nodes' last answer nor the process itself knows of a job.
func (p *process) isIdle() bool {
	return len(p.jobs) == 0 && !p.tray.HasJobs() && p.pulse()&pulseBusy == 0
}
