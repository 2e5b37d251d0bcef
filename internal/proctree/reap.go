package proctree

import (
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// ReapEvery is how often a process that inherits orphans should call Reap.
const ReapEvery = 10 * time.Second

// Reap reaps the zombies that were already dead at the last check, because nobody else waits for
// them. It returns the new zombies.
func Reap(before []int) (dead []int) {
	var info unix.Siginfo
	if unix.Waitid(unix.P_ALL, 0, &info, unix.WEXITED|unix.WNOHANG|unix.WNOWAIT, nil) != nil || info.Signo == 0 {
		return nil // the usual case
	}

	for _, pid := range Zombies() {
		if slices.Contains(before, pid) {
			_, _ = unix.Wait4(pid, nil, unix.WNOHANG, nil) // it is dead: this does not wait
		} else {
			dead = append(dead, pid) // its owner may be about to wait for it
		}
	}
	return dead
}
