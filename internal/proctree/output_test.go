package proctree

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestOutputKeepsEveryLine(t *testing.T) {
	t.Parallel()
	var got, want strings.Builder
	o, err := NewOutput(func(text string) { got.WriteString(text) })
	if err != nil {
		t.Fatal(err)
	}

	for i := range 50_000 { // more than the pipe holds, and its reader often waits
		line := fmt.Sprintln("line", i)
		want.WriteString(line)
		if _, err := o.Pipe.WriteString(line); err != nil {
			t.Fatal(err)
		}
	}
	o.End(time.Minute)

	if got.String() != want.String() {
		t.Errorf("%d of %d bytes", got.Len(), want.Len())
	}
}

func TestOutputEndsAlthoughADescendantKeepsThePipe(t *testing.T) {
	t.Parallel()
	printed := make(chan string, 2)
	o, err := NewOutput(func(text string) { printed <- text })
	if err != nil {
		t.Fatal(err)
	}
	kept, err := unix.FcntlInt(o.Pipe.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(kept)

	_, _ = o.Pipe.WriteString("whole\nhalf")
	if text := <-printed; text != "whole\n" {
		t.Errorf("%q", text)
	}
	o.End(10 * time.Millisecond)
	if text := <-printed; text != "half" {
		t.Errorf("%q", text)
	}
}

func TestWritesWakeNobodyWhileATextIsPassedOn(t *testing.T) {
	t.Parallel()
	busy := make(chan struct{})
	o, err := NewOutput(func(string) { busy <- struct{}{}; <-busy })
	if err != nil {
		t.Fatal(err)
	}
	defer o.End(time.Minute)

	var watched string
	if err := o.ours.waits.Control(func(epoll uintptr) { watched = fmt.Sprint("/proc/self/fdinfo/", epoll) }); err != nil {
		t.Fatal(err)
	}
	isWatched := func() bool {
		info, _ := os.ReadFile(watched)
		return strings.Contains(string(info), fmt.Sprintf("events: %8x", unix.EPOLLIN|unix.EPOLLERR|unix.EPOLLHUP))
	}
	for !isWatched() {
		time.Sleep(time.Millisecond)
	}

	_, _ = o.Pipe.WriteString("a line\n")
	<-busy
	if isWatched() {
		t.Error("the pipe is still watched")
	}
	close(busy)
}
