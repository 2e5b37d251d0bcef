//go:build php

package phpext

import (
	"encoding/binary"
	"io"
	"strings"
	"testing"

	"pogod/internal/link"
)

// throwsOnSignal is the start of a script whose handler of SIGUSR1 throws.
const throwsOnSignal = `pcntl_async_signals(true); pcntl_signal(SIGUSR1, fn () => throw new DomainException());`

// Half of a long answer has come. The next call must skip exactly the other half.
func TestCallIsGivenUpInTheMiddleOfItsAnswer(t *testing.T) {
	path := lockNode(t, func(c rawConn) {
		const half = 2 << 20
		body := []byte(strings.Repeat("x", half))
		head := binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(nil, 4+2*half), 1)

		c.expect(link.Reserve)
		_, _ = c.Write(append(head, body...)) // the script's output shows a failure
		c.interrupt()
		c.expect(link.CallOff)
		_, _ = c.Write(body)
		c.expect(link.LockGet)
		c.answer(7, "free")
	})
	got := run(t, php(t, path, "-r", throwsOnSignal+`
		try { pogo_queue_reserve(['q'], 3600); } catch (DomainException) { echo pogo_lock_get('n'); }`))
	if got != "free" {
		t.Errorf("%.100q", got)
	}
}

// A node that stands still has not taken the script's jobs away, so the script must not give them up either.
func TestLateReserveIsCalledOffAndKeepsItsConnection(t *testing.T) {
	t.Parallel()
	path := lockNode(t, func(c rawConn) {
		c.expect(link.Reserve)
		c.expect(link.CallOff)
		c.answer(1, `{"id":"late"}`)
		c.expect(link.Ack)
		c.answer(1, "")
	})
	if got := run(t, php(t, path, "-r", `echo pogo_queue_reserve(['q']), pogo_queue_ack('q', 'd');`)); got != "null1" {
		t.Error(got)
	}
}

// The node sends each result only once, with whichever answer comes next.
func TestCalledOffAwaitKeepsTheResultsOfOtherTasks(t *testing.T) {
	n := newNode(t)
	n.stop()
	defer rawListener(t, n.path, func(c rawConn) {
		c.readFrame()
		c.answer(1, string(link.AppendGreeting(nil, []link.PoolSize{{Name: "default", Processes: 1}})))
		var results []byte
		for range 2 {
			handle := c.expect(link.Dispatch).Int()
			results = link.AppendResult(results, handle, link.Returned, []byte(`{"ok":true,"result":"done"}`))
		}
		c.expect(link.Await)
		c.interrupt()
		c.expect(link.CallOff)
		c.answer(1, string(results))
		if sent, _ := io.ReadAll(c); len(sent) != 0 {
			t.Errorf("%q was sent", sent)
		}
	})()

	got := run(t, php(t, n.path, "-r", throwsOnSignal+`
		[$first, $second] = [pogo_dispatch('A'), pogo_dispatch('B')];
		try { pogo_await($first, 3600); } catch (DomainException) { echo pogo_await($second); }`))
	if got != "done" {
		t.Error(got)
	}
}

// It would go on waiting, and give the connection a job that its script never sees.
func TestOlderNodeIsHungUpOnInPlaceOfCallOff(t *testing.T) {
	n := newNode(t)
	n.stop()
	defer rawListener(t, n.path, func(c rawConn) {
		c.readFrame()
		c.answer(1, "")
		c.expect(link.Reserve)
		c.interrupt()
		if sent, _ := io.ReadAll(c); len(sent) != 0 {
			t.Errorf("%q was sent", sent)
		}
	})()

	got := run(t, php(t, n.path, "-r", throwsOnSignal+`
		try { pogo_queue_reserve(['q'], 3600); } catch (DomainException) { phpinfo(INFO_MODULES); }`))
	if !strings.Contains(got, "link => the call was interrupted") {
		t.Error("the link is still open")
	}
}
