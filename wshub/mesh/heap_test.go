//go:build !race

package mesh

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/wshub/internal/heaptest"
)

// It measures the heap of three hubs, so it is not parallel. The events make 160 MB of frames at their home.
func TestEventsOfPeersKeepTheBudget(t *testing.T) {
	var readers sync.WaitGroup
	t.Cleanup(readers.Wait)
	l := newLAN(t, smallBudgets)
	var names []string
	for i := range 200 {
		names = append(names, l.at(1, fmt.Sprint("user", i, "-")))
	}
	for _, node := range []int{1, 2} {
		c := l.client(node, names...)
		must(t, c.SetReadDeadline(time.Time{}))
		readers.Go(func() { _, _ = io.Copy(io.Discard, c.NetConn()) }) // ended by the client's cleanup
	}

	var senders atomic.Int32
	heaptest.Check(t, 72, 4, func() {
		last := l.at(1, fmt.Sprint("cache-", senders.Add(1), "-"))
		if err := broadcast(l.hub[0], append(names[:200:200], last), strings.Repeat("1", 200_000)); err != nil {
			t.Error(err)
			return
		}
		l.await(1, last, func(c *channel) bool { frame, _ := c.Cached(); return frame != nil })
	})
}
