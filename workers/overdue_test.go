package workers

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/queue"
)

func TestAnOverdueRemoteJobIsLoggedOnce(t *testing.T) {
	t.Parallel()
	var lines strings.Builder
	log := slog.New(slog.NewTextHandler(&lines, nil))
	held := []queue.Delivery{{Lease: 7, Worker: "remote/pod", Timeout: time.Minute}}

	var logged overdue
	from := held[0].LeaseEnd() - warnBefore.Milliseconds()
	for i, want := range []int{0, 1, 1} {
		logged = logged.warn(log, held, from-1+int64(i))
		if got := strings.Count(lines.String(), "remote/pod"); got != want {
			t.Errorf("look %d: %d lines, want %d", i, got, want)
		}
	}
}
