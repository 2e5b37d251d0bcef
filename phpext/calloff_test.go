//go:build php

package phpext

import (
	"encoding/binary"
	"io"
	"os"
	"strings"
	"testing"
	"time"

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
	path := poolNode(t, func(c rawConn) {
		results := c.expectTask(nil)
		results = c.expectTask(results)
		c.expect(link.Await)
		c.interrupt()
		c.expect(link.CallOff)
		c.answer(1, string(results))
		if sent, _ := io.ReadAll(c); len(sent) != 0 {
			t.Errorf("%q was sent", sent)
		}
	})

	got := run(t, php(t, path, "-r", throwsOnSignal+`
		[$first, $second] = [pogo_dispatch('A'), pogo_dispatch('B')];
		try { pogo_await($first, 3600); } catch (DomainException) { echo pogo_await($second); }`))
	if got != "done" {
		t.Error(got)
	}
}

// throwsAfterSignal is the start of a script whose handler of SIGUSR1 raises SIGUSR2, and that one throws. PHP holds
// the second signal back until the first handler ends. So no poll is interrupted by it, as if it came with the answer.
const throwsAfterSignal = `pcntl_async_signals(true);
	pcntl_signal(SIGUSR1, fn () => exec('kill -USR2 '.getmypid()));
	pcntl_signal(SIGUSR2, fn () => throw new DomainException());`

// PHP would throw before the script has what the call returns.
func TestAnswerThatComesWithASignalIsCalledOff(t *testing.T) {
	delivery := string(link.AppendDelivery(nil, 7, []byte(`{"id":"a"}`)))
	for _, tc := range []struct {
		name, call, answer string
		op, undo           link.Op
	}{
		{"reserve", `pogo_queue_reserve(['q'], 3600)`, `{"id":"a"}`, link.Reserve, link.CallOff},
		{"reserve many", `pogo_queue_reserve_many(['q'], 2, 3600)`, `[{"id":"a"}]`, link.ReserveMany, link.CallOff},
		{"watch", `pogo_queue_watch(['q'], 3600)`, "true", link.Watch, link.CallOff},
		{"lock", `pogo_lock_acquire('n', 'o', 0, ['wait' => 3600])`, "granted", link.LockAcquire, link.LockAbandon},
		{"wait", `pogo_worker_wait(3600)`, delivery, link.Wait, link.CallOff},
		{"next", `frankenphp_handle_request(fn () => print 'began')`, delivery, link.Next, link.CallOff},
	} {
		t.Run(tc.name, func(t *testing.T) {
			path := lockNode(t, func(c rawConn) {
				c.expect(tc.op)
				c.interrupt()
				c.answer(1, tc.answer)
				c.expect(tc.undo)
				c.expect(link.LockGet)
				c.answer(7, "free")
			})

			// The exec ends the script without a worker's report.
			cmd := php(t, path, "-r", throwsAfterSignal+`
				try { `+tc.call+`; } catch (DomainException) { echo pogo_lock_get('n'); }
				pcntl_exec('/bin/true');`)
			cmd.Env = append(cmd.Env, "POGO_WORKER=w")
			if got := run(t, cmd); got != "free" {
				t.Error(got)
			}
		})
	}
}

// poolNode is a lockNode that has the pool "default".
func poolNode(t *testing.T, serve func(c rawConn)) (path string) {
	t.Helper()
	return greetingNode(t, link.AppendGreeting(nil, []link.PoolSize{{Name: "default", Processes: 1}}), serve)
}

// expectTask reads a dispatch, and adds a result for it to results.
func (c rawConn) expectTask(results []byte) []byte {
	handle := c.expect(link.Dispatch).Int()
	return link.AppendResult(results, handle, link.Returned, []byte(`{"ok":true,"result":"done"}`))
}

func TestResultsThatComeWithASignalAreKept(t *testing.T) {
	path := poolNode(t, func(c rawConn) {
		results := c.expectTask(nil)
		results = c.expectTask(results)
		c.expect(link.Await)
		c.interrupt()
		c.answer(1, string(results))
		c.expect(link.CallOff)
	})
	got := run(t, php(t, path, "-r", throwsAfterSignal+`
		[$first, $second] = [pogo_dispatch('A'), pogo_dispatch('B')];
		try { pogo_await($first, 3600); } catch (DomainException) { echo pogo_await($second); }`))
	if got != "done" {
		t.Error(got)
	}
}

// The node closes the link of a guest that leaves an answer unread. This script makes no further call until the node
// has written all of its answer, which is larger than the socket's buffer.
func TestCalledOffAnswerIsReadBeforeTheScriptGoesOn(t *testing.T) {
	stdin, written, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = stdin.Close() }()

	path := lockNode(t, func(c rawConn) {
		c.expect(link.Reserve)
		c.interrupt()
		c.expect(link.CallOff)
		_ = c.SetWriteDeadline(time.Now().Add(patience))
		c.answer(1, strings.Repeat("x", 4<<20))
		_ = written.Close()
		c.expect(link.LockGet)
		c.answer(7, "free")
	})
	cmd := php(t, path, "-r", throwsOnSignal+`
		try { pogo_queue_reserve(['q'], 3600); } catch (DomainException) { fgets(STDIN); echo pogo_lock_get('n'); }`)
	cmd.Stdin = stdin
	if got := run(t, cmd); got != "free" {
		t.Errorf("%.100q", got)
	}
}

// The node still owes an earlier answer, so it cannot be told to cancel the task. Without the handle, the end of the
// request would not cancel it either.
func TestAwaitThatWasNotSentKeepsItsHandle(t *testing.T) {
	output, stdout, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = output.Close() }()
	defer func() { _ = stdout.Close() }()

	path := poolNode(t, func(c rawConn) {
		c.expect(link.Dispatch)
		c.interruptAcquire()
		c.expect(link.LockAbandon)
		c.interruptUntil(output) // nothing shows when the await has begun
		c.answer(7, "held")
		c.expect(link.LockGet)
		c.answer(7, "held")
		c.expect(link.Abandon)
	})

	cmd := php(t, path, "-r", `pcntl_async_signals(true);
		pcntl_signal(SIGUSR1, function () use (&$call) {
			if (in_array($call, array_column(debug_backtrace(), 'function'))) throw new DomainException();
		});
		$task = pogo_dispatch('A');
		$call = 'pogo_lock_acquire';
		try { pogo_lock_acquire('n', 'o', 0, ['wait' => 3600]); } catch (DomainException) { $call = 'pogo_await'; }
		try { pogo_await($task); } catch (DomainException) { echo '.'; }
		pogo_lock_get('n');`)
	cmd.Stdout = stdout
	if err := cmd.Run(); err != nil {
		t.Error(err)
	}
}

// interruptUntil interrupts the script again and again, until it has printed something.
func (c rawConn) interruptUntil(output *os.File) {
	for end := time.Now().Add(patience); time.Now().Before(end); {
		c.interrupt()
		_ = output.SetReadDeadline(time.Now().Add(10 * time.Millisecond))
		if n, _ := output.Read(make([]byte, 1)); n > 0 {
			return
		}
	}
	c.t.Error("the script has printed nothing")
}
