//go:build php

package phpext

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/link"
)

// usePackage is PHP that loads the classes of the Composer package.
func usePackage(t *testing.T) string {
	t.Helper()
	src, err := filepath.Abs("../php/src")
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf(`spl_autoload_register(fn ($c) => require %q . strtr(substr($c, 5), '\\', '/') . '.php');`, src)
}

func TestArgumentsOfPostponeAndPause(t *testing.T) {
	got := run(t, php(t, filepath.Join(t.TempDir(), "none"), "-r", `
		$try = function ($f) { try { echo $f(), "\n"; } catch (ValueError $e) { echo $e->getMessage(), "\n"; } };
		foreach ([-0.001, NAN, INF, 315360000.5] as $seconds) {
			$try(fn () => pogo_queue_postpone('q', 'd', $seconds));
			$try(fn () => pogo_queue_pause('q', $seconds));
		}
		foreach (['Group', "queue\0"] as $hold) $try(fn () => pogo_queue_postpone('q', 'd', hold: $hold));
		echo pogo_queue_postpone('q', 'd', 315360000, 'queue'), pogo_queue_postpone('q', '');`))

	const bound = " ($seconds) must be between 0 and 315360000 seconds (ten years)\n"
	want := strings.Repeat("pogo_queue_postpone(): Argument #3"+bound+"pogo_queue_pause(): Argument #2"+bound, 4) +
		strings.Repeat(`pogo_queue_postpone(): Argument #4 ($hold) must be "", "group" or "queue"`+"\n", 2) + "25"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The job may have been postponed, so an ack would lose it.
func TestWorkerDoesNotAckWhatItTriedToPostpone(t *testing.T) {
	n := newNode(t)
	n.stop()
	defer rawListener(t, n.path, func(c rawConn) {
		const message = `{"id":"1-1:2","queue":"q","payload":"","attempts":1,"job":"1-1","group":"acme"}`
		c.readFrame()
		c.answer(1, string(link.AppendGreeting(nil, nil)))
		c.readFrame()
		c.answer(1, string(link.AppendDelivery(nil, 2, []byte(message))))

		want, _ := link.Request(nil, link.Postpone).String("q").String("1-1:2").Int(1250).String("group").Frame()
		if got := c.readFrame(); string(got) != string(want[4:]) {
			t.Errorf("%q was sent, want %q", got, want[4:])
		}
		c.answer(5, "")

		for _, want := range []link.Op{link.Next, link.Ended} {
			if op := link.Op(c.readFrame()[0]); op != want {
				t.Errorf("operation %d was sent, want %d", op, want)
			}
			c.answer(0, "")
		}
	})()

	cmd := php(t, n.path, "-r", usePackage(t)+`
		Pogod\Worker::run(fn (Pogod\Job $job) => print $job->group . $job->postpone(1.25, 'group'));`)
	cmd.Env = append(cmd.Environ(), "POGO_WORKER=w")
	if got := run(t, cmd); got != "acme5" {
		t.Errorf("%q", got)
	}
}

func TestArgumentsOfSettlingWithAPayload(t *testing.T) {
	got := run(t, php(t, filepath.Join(t.TempDir(), "none"), "-r", `
		$try = function ($f) { try { echo $f(), "\n"; } catch (ValueError $e) { echo $e->getMessage(), "\n"; } };
		$try(fn () => pogo_queue_release_as('q', 'd', 'p', NAN));
		$try(fn () => pogo_queue_fail_as('q', 'd', ''));
		echo pogo_queue_release_as('q', 'd', 'p', reason: 'r'), pogo_queue_fail_as('q', '', 'p');`))

	want := "pogo_queue_release_as(): Argument #4 ($seconds) must be between 0 and 315360000 seconds (ten years)\n" +
		"pogo_queue_fail_as(): Argument #3 ($payload) must not be empty\n25"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
