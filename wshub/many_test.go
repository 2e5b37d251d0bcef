package wshub

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

// setting is a number of the environment.
func setting(t *testing.T, name string, otherwise int) int {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	n, err := strconv.Atoi(text)
	must(t, err)
	return n
}

// Of many sockets a tenth never reads: memory stays within the budget, and the others get their
// events as if those were not there. POGOD_SOCKETS=15000 POGOD_SECONDS=300 is the long run, of
// 400 MB a second; POGOD_EVENT_BYTES=1000 is for a machine that has other things to do. Each socket takes
// a descriptor here and one in the clients' process.
func TestManySockets(t *testing.T) {
	sockets, seconds := setting(t, "POGOD_SOCKETS", 500), setting(t, "POGOD_SECONDS", 5)
	pad := strings.Repeat("x", setting(t, "POGOD_EVENT_BYTES", 10<<10))
	const budget = 32 << 20
	h, addr := newHub(t, Config{MaxPendingBytes: budget, Ping: time.Hour})
	readers := startClients(t, addr, sockets-sockets/10, together)

	var pending, backlogged int64
	var memory int
	run := func(seconds int) (p50, p99 int) {
		events := 3 * seconds
		fmt.Fprintln(readers.in, events)
		readers.expect(t, "go")
		begin := time.Now()
		for i := range events {
			time.Sleep(time.Until(begin.Add(time.Duration(i) * time.Second / 3)))
			must(t, publish(h, "bench", fmt.Sprintf(`{"at":%d,"pad":"%s"}`, time.Now().UnixNano(), pad)))
			pending, backlogged = max(pending, h.Status().Pending), max(backlogged, h.backlogBytes.Load())
			memory = max(memory, residentNow(t))
		}
		line := readers.expect(t, "done")
		_, err := fmt.Sscanf(line, "done %d %d", &p50, &p99)
		must(t, err)
		return p50, p99
	}

	p50, p99 := run(max(seconds/10, 2))
	before := memory
	t.Logf("%d sockets that read: p50 %d us, p99 %d us, at most %d KiB of memory",
		h.Status().Connections, p50, p99, memory>>10)

	others := startClients(t, addr, sockets/10, deaf)
	deaf50, deaf99 := run(seconds)
	t.Logf("and %d that do not: p50 %d us, p99 %d us, at most %d KiB of memory; %d KiB waited, %d were closed",
		sockets/10, deaf50, deaf99, memory>>10, pending>>10, h.Status().Slow)

	must(t, others.in.Close())
	eventually(t, "nothing is kept for those that have gone", func() bool { return h.Status().Pending == 0 })
	after50, after99 := run(max(seconds/10, 1))
	t.Logf("without them again: p50 %d us, p99 %d us", after50, after99)

	if backlogged == 0 {
		t.Error("the kernel took everything: nothing waited in the hub")
	}
	if memory-before > budget {
		t.Errorf("sockets that do not read took %d bytes of memory, of %d that they may", memory-before, budget)
	}
	if pending > budget {
		t.Errorf("%d bytes waited, of %d that may", pending, budget)
	}

	long := os.Getenv("POGOD_SOCKETS") != "" // times mean something only on a machine that is left to it
	if most := 5*p99 + 500_000; long && deaf99 > most {
		t.Errorf("p99 is %d us, and was %d us without sockets that do not read", deaf99, p99)
	}
}
