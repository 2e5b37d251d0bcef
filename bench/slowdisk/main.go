// Command slowdisk mounts a directory at another path, where each sync is delayed. It needs root and FUSE.
//
//	slowdisk 5ms DIRECTORY MOUNTPOINT
//
// It prints "mounted", and serves until its input ends or it is interrupted.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"pogod/cluster_test/harness"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "slowdisk:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 3 {
		return errors.New("usage: slowdisk DELAY DIRECTORY MOUNTPOINT")
	}
	delay, err := time.ParseDuration(args[0])
	if err != nil {
		return err
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if err := harness.MountSlowDisk(args[1], args[2], delay); err != nil {
		return fmt.Errorf("mount %s, which needs root and FUSE: %w", args[2], err)
	}
	fmt.Println("mounted")

	go func() { // ended with the input, or with the process
		_, _ = io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	<-ctx.Done()
	return syscall.Unmount(args[2], syscall.MNT_DETACH)
}
