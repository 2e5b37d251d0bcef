//go:build php && extension

package phpext

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/testseed"
)

// raceRounds is how many interrupts come at the moment of settling.
// Half of them end a process.
const raceRounds = 2_000

// An interrupt that comes at the moment of settling, a little before or after the
// ack is answered, may end the script that has settled, but it never hits the next
// job or the wait for it.
func TestInterruptAtSettling(t *testing.T) {
	n := newNode(t)
	spread := int64(150 * time.Microsecond)
	n.mu.Lock()
	n.beforeAck = func(n *node, lease uint64) func() {
		offset := time.Duration(testseed.N(2*spread) - spread)
		sent := make(chan struct{})
		go func() { // ended by itself, after the offset at the latest
			spin(offset)
			n.interrupt(lease)
			close(sent)
		}()
		spin(-offset)
		return func() { <-sent }
	}
	n.mu.Unlock()
	keepHosts(t, n, worker(t, "race.php"), 2)
	rounds := raceRounds
	if testing.Short() {
		rounds /= 10
	}
	for range rounds {
		n.push("q", "p")
	}
	begun := time.Now()
	var hits int
	for acks := 0; acks < rounds; {
		switch e := receive(t, "an end", n.events); {
		case e.how == "ack" && !e.late:
			acks++
		case e.how == "ended" && e.lease != 0 && e.payload == "":
			hits++ // the script that had settled
		default:
			t.Fatalf("after %d acks: %+v", acks, e)
		}
	}
	t.Logf("%d interrupts in %v: %d hit the attempt that they named after it had settled",
		rounds, time.Since(begun).Round(time.Millisecond), hits)
	if hits == 0 || hits == rounds {
		t.Error("the interrupts did not come at the moment of settling")
	}
}

// spin waits for a time too short to sleep.
func spin(d time.Duration) {
	for begun := time.Now(); time.Since(begun) < d; {
	}
}

// Interrupted: a loop, a sleep (also when it is only about to begin), and a job that resets its
// time limit all the time.
func TestInterrupt(t *testing.T) {
	n := newNode(t)
	keepHosts(t, n, worker(t, "ways.php"), 1)
	for _, how := range []struct {
		payload, says string
		rounds        int
	}{{"loop", "looping", 20}, {"sleep", "sleeping", 300}, {"limit", "limiting", 300}} {
		for range how.rounds {
			n.push("q", how.payload)
			n.printed(t, n.nextLease(), how.says)
			_, lease := n.current()
			n.interrupt(lease + 100) // not this one
			n.interrupt(lease)
			if e := n.event(t, "ended"); e.lease != lease || !strings.HasPrefix(e.reason, "Stopped by pogod in ") {
				t.Fatalf("%s: %+v", how.payload, e)
			}
		}
	}
	n.push("q", "ack")
	n.event(t, "ack")
}
