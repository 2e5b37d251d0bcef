//go:build php

package phpext

import (
	"io"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/link"
)

func TestLockArgumentsThrowWithoutANode(t *testing.T) {
	got := run(t, php(t, "/nonexistent", "-r", `
		function outcome(string $f, mixed ...$args): string {
			try { return json_decode($f(...$args))->code; } catch (ValueError) { return 'V'; }
		}
		foreach ([-0.001, NAN, INF, 315360001, 315360000, 0] as $s) {
			echo outcome('pogo_lock_acquire', 'n', 'o', $s), outcome('pogo_lock_refresh', 'n', 'o', $s),
				outcome('pogo_kv_set', 'k', 'v', $s), outcome('pogo_kv_add', 'k', 'v', $s),
				outcome('pogo_kv_increment', 'k', 1, $s), outcome('pogo_kv_extend', 'k', $s), ' ';
		}
		$day = 86400;
		foreach ([['wait' => -1], ['wait' => NAN], ['wait' => 86400.5], ['wait' => '1'], ['tied' => 1],
			['ttl' => 1], [1], ['wait' => &$day, 'tied' => false], ['wait' => null, 'tied' => null]] as $options) {
			echo outcome('pogo_lock_acquire', 'n', 'o', 0, $options);
		}`))
	if want := strings.Repeat("VVVVVV ", 4) + "222222 222222 VVVVVVV22"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// lockNode is a node that knows today's calls. serve gets each connection, after the greeting.
func lockNode(t *testing.T, serve func(c rawConn)) (path string) {
	t.Helper()
	return greetingNode(t, link.AppendGreeting(nil, nil), serve)
}

// greetingNode is a node with that greeting.
func greetingNode(t *testing.T, greeting []byte, serve func(c rawConn)) (path string) {
	t.Helper()
	n := newNode(t)
	n.stop()
	t.Cleanup(rawListener(t, n.path, func(c rawConn) {
		_ = c.SetDeadline(time.Now().Add(time.Minute)) // a script that sends something else must not hang the test
		c.readFrame()
		c.answer(1, string(greeting))
		serve(c)
	}))
	return n.path
}

func (c rawConn) expect(op link.Op) *link.Fields {
	frame := c.readFrame()
	if len(frame) == 0 || link.Op(frame[0]) != op {
		c.t.Errorf("got the frame %q, want operation %d", frame, op)
		return link.NewFields(nil)
	}
	return link.NewFields(frame[1:])
}

func TestTimesAreSentAsMilliseconds(t *testing.T) {
	path := lockNode(t, func(c rawConn) {
		for _, want := range []int64{0, 1, 1100, 86_400_000} {
			f := c.expect(link.LockAcquire)
			_, _, ttl, wait := f.Bytes(), f.Bytes(), f.Int(), f.Int()
			if ttl != want || wait != want {
				t.Errorf("a ttl of %d and a wait of %d, want %d", ttl, wait, want)
			}
			c.answer(1, "1")
		}
	})
	const script = `foreach ([0, 1e-9, 1.1, 86400] as $s) echo pogo_lock_acquire('n', 'o', $s, ['wait' => $s]);`
	if got := run(t, php(t, path, "-r", script)); got != "1111" {
		t.Error(got)
	}
}

// interruptAcquire waits for an acquire, and then has its script's handler of SIGUSR1 run.
func (c rawConn) interruptAcquire() {
	c.expect(link.LockAcquire)
	c.interrupt()
}

// interrupt has the script's handler of SIGUSR1 run.
func (c rawConn) interrupt() {
	peer, err := link.Credentials(c.Conn.(syscall.Conn))
	if err == nil {
		err = syscall.Kill(int(peer.Pid), syscall.SIGUSR1)
	}
	if err != nil {
		c.t.Error(err)
	}
}

// waiter is a script that waits for a lock, with that handler of SIGUSR1.
func waiter(t *testing.T, path, handler string) *exec.Cmd {
	t.Helper()
	return php(t, path, "-d", "error_reporting=0", "-r", `
		pcntl_async_signals(true);
		pcntl_signal(SIGUSR1, function () { `+handler+` });
		try { echo pogo_lock_acquire('n', 'o', 0, ['wait' => 3600]); } catch (DomainException) { echo 'caught '; }
		echo pogo_lock_get('n');`)
}

// The node has granted the lock just then. The script must not take that for the answer to its next call.
func TestInterruptedAcquireIsCalledOffAndKeepsItsConnection(t *testing.T) {
	path := lockNode(t, func(c rawConn) {
		c.interruptAcquire()
		c.expect(link.LockAbandon)
		c.answer(1, "granted")
		c.expect(link.LockGet)
		c.answer(7, "free")
	})
	if got := run(t, waiter(t, path, `throw new DomainException();`)); got != "caught free" {
		t.Error(got)
	}
}

func TestFatalErrorInASignalHandlerCallsOffTheAcquire(t *testing.T) {
	path := lockNode(t, func(c rawConn) {
		c.interruptAcquire()
		c.expect(link.LockAbandon)
	})
	if out, err := waiter(t, path, `eval('class A {} class A {}');`).Output(); err == nil || len(out) != 0 {
		t.Errorf("%v: %s", err, out)
	}
}

// The child has a copy of the connection. The parent ends after it, by an exec, which sends nothing.
func TestForkedChildDoesNotCallOffItsParentsAcquire(t *testing.T) {
	path := lockNode(t, func(c rawConn) {
		c.interruptAcquire()
		if sent, _ := io.ReadAll(c); len(sent) != 0 {
			t.Errorf("%q was sent", sent)
		}
	})
	const handler = `if (pcntl_fork() === 0) exit; pcntl_wait($status); echo 'over'; pcntl_exec('/bin/true');`
	if out, _ := waiter(t, path, handler).Output(); string(out) != "over" {
		t.Errorf("%q", out)
	}
}
