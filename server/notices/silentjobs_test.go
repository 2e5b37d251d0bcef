package notices

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

func TestASilentRemoteJobIsNamed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.RemoteSilence = time.Hour
	id, _ := command.ParseJobID("17-5")
	w.remote = []queue.Delivery{{Queue: "mail", Job: id, Lease: 7, Worker: "remote/pod", ReservedAt: w.now.UnixMilli()}}
	touch := func() { w.remote[0].Timeout += time.Hour }

	w.hears(50 * minute)
	touch()
	w.hears(59 * minute)
	text := w.hears(2*minute, "open remote_job_silent 17-5")[0].Text
	if !strings.HasPrefix(text, "Job 17-5 of queue “mail” has been silent for 1h. If its remote worker “pod”") {
		t.Error(text)
	}

	// A node that has just started neither ends an incident nor begins one.
	w.restart()
	w.hears(5 * minute)
	touch()
	w.hears(3*minute, "over remote_job_silent 17-5")
	w.restart()
	w.hears(5 * minute)

	w.rules.RemoteSilence = 0
	w.hears(60 * minute)
	w.rules.RemoteSilence = time.Hour
	w.hears(minute, "open remote_job_silent 17-5")
	w.remote = nil
	w.hears(3*minute, "over remote_job_silent 17-5")
}
