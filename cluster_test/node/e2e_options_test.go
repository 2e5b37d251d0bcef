//go:build php

package node_test

import (
	"fmt"
	"strings"
	"testing"
)

// optionCases each run in a page, with a queue $q of their own (testdata/app/queue.php).
var optionCases = []struct {
	name      string
	settings  string // of the queue
	worked    bool   // it has a worker
	php, want string
}{
	{
		name: "delay",
		php: `$q->push('a', delay: 90.25); $j = $q->first('delayed');
			return [millis($j->pushed_at, $j->due_at), $q->take(0)];`,
		want: `[90250,null]`,
	},
	{
		name: "priority",
		php: `foreach (['a' => 0, 'b' => null, 'c' => 9, 'd' => 4, 'e' => 5] as $p => $n) $q->push($p, priority: $n);
			return array_map(fn () => $q->take()->payload, range(1, 5));`,
		want: `["c","e","b","d","a"]`,
	},
	{
		name: "priority stays through a release and a retry",
		php: `$q->push('low'); $q->push('high', priority: 5);
			$q->release($q->take()->id); $d = $q->take(); $q->fail($d->id); $q->retry_failed($d->job);
			return [$d->payload, $q->payloads('ready')];`,
		want: `["high",["high","low"]]`,
	},
	{
		name: "max_attempts",
		php: `$q->push('a', max_attempts: 1); $q->release($q->take()->id);
			return $q->first('failed')->reason;`,
		want: `"max attempts exceeded"`,
	},
	{
		name: "max_attempts 0, and the last ten attempts",
		php: `$q->push('a', max_attempts: 0); foreach (range(1, 12) as $_) $q->release($q->take()->id);
			return array_column($q->first('ready')->history, 'attempt');`,
		want: `[3,4,5,6,7,8,9,10,11,12]`,
	},
	{
		name: "max_crashes", worked: true,
		php: `$q->plan([['segv'], ['spin']], max_crashes: 1);
			return array_column($q->first('failed')->history, 'outcome');`,
		want: `["crashed"]`,
	},
	{
		name: "backoff", worked: true,
		php: `$q->plan([['throw', 'no']], backoff: [0, 0, 77.5], max_attempts: 9); $j = $q->first('delayed');
			return [$j->attempts, millis($j->history[2]->ended_at, $j->due_at)];`,
		want: `[3,77500]`,
	},
	{
		name: "timeout", worked: true,
		php: `$q->plan([['spin']], timeout: 0.1, max_attempts: 1); $j = $q->first('failed');
			return [$j->reason, $j->history[0]->outcome];`,
		want: `["timed out after 100ms","timed_out"]`,
	},
	{
		name: "touch gives more time", worked: true,
		php: `$q->plan([['touch', 60], ['touch', 1], ['call', 'sleep', 3], ['ack']], timeout: 2, max_attempts: 1);
			return $q->first('completed')->attempts;`,
		want: `1`,
	},
	{
		name: "touch still times out", worked: true,
		php: `$q->plan([['touch', 3], ['spin']], timeout: 2, max_attempts: 1); $a = $q->first('failed')->history[0];
			return [$a->outcome, millis($a->started_at, $a->ended_at) >= 3000];`,
		want: `["timed_out",true]`,
	},
	{
		name: "touch of what is not held",
		php: `$q->push('a'); $d = $q->take();
			return [$q->touch($d->id), $q->touch($d->job), $q->ack($d->id), $q->touch($d->id),
				pogo_queue_touch('no', $d->id)];`,
		want: `[1,5,1,5,6]`,
	},
	{
		name: "expires, also in a pause",
		php: `$q->pause(); $q->push('a', expires: 0.05); $j = $q->first('failed');
			return [$j->reason, $j->attempts, millis($j->pushed_at, $j->expires_at),
				$q->status()->queues[0]->expired];`,
		want: `["expired",0,50,1]`,
	},
	{
		name: "expires cuts no attempt short, and allows no other",
		php: `$q->push_many(['a', 'b'], ['expires' => 3]); [$a, $b] = [$q->take(), $q->take()]; sleep(3);
			return [$q->ack($a->id), $q->release($b->id), $q->take(0), $q->first('failed')->reason];`,
		want: `[1,1,null,"expired"]`,
	},
	{
		name: "tags",
		php: `$q->push('a', tags: ['é', 'b', 'é']); $q->ack($q->take()->id);
			return $q->first('completed')->tags;`,
		want: `["\u00e9","b"]`,
	},
	{
		name: "unique_key is held while its job waits, runs and waits again", settings: "max_messages = 1",
		php: `$id = $q->push('a', unique_key: 'k')->id;
			$held = fn () => $q->push('b', unique_key: 'k') == (object) ['ok' => true, 'id' => $id,
				'duplicate' => true, 'code' => 1];
			return [$held(), ($d = $q->take()) && $held(), $q->release($d->id, 60) && $held(),
				$q->push('c', unique_key: 'l')->code];`,
		want: `[true,true,true,0]`,
	},
	{
		name: "unique_key is freed by ack, fail, delete, clear and expiry",
		php: `$push = fn (...$more) => $q->push('a', ...$more, unique_key: 'k')->id;
			$push(expires: 0.01); $q->first('failed');
			$push(); $q->ack($q->take()->id); $push(); $q->fail($q->take()->id); $q->delete($push()); $push();
			$q->clear(); $push();
			return $q->status()->queues[0]->enqueued;`,
		want: `6`,
	},
	{
		name: "unique_for ends, and the first job does not free the second's key",
		php: `$q->push('a', unique_key: 'k', unique_for: 0.01); usleep(20_000); $q->push('b', unique_key: 'k');
			$q->ack($q->take()->id);
			return [$q->push('c', unique_key: 'k')->duplicate, $q->payloads('ready')];`,
		want: `[true,["b"]]`,
	},
	{
		name: "unique_key keeps a retry out",
		php: `$id = $q->push('a', unique_key: 'k')->id; $q->fail($q->take()->id); $q->push('b', unique_key: 'k');
			return [$q->retry_failed($id)->code, $q->payloads('failed'), $q->clear()->count,
				$q->retry_failed($id)->code];`,
		want: `[5,["a"],1,1]`,
	},
	{
		name: "idempotency_key outlives its job",
		php: `$id = $q->push('a', idempotency_key: 'k')->id; $q->ack($q->take()->id);
			$again = $q->push('b', idempotency_key: 'k');
			return [$again->id === $id, $again->duplicate, $q->payloads('ready')];`,
		want: `[true,true,[]]`,
	},
	{
		name: "idempotency_key with a full table", settings: "max_idempotency_keys = 1",
		php:  `return array_map(fn ($key) => $q->push('a', idempotency_key: $key)->code, ['k', 'l', 'k', null]);`,
		want: `[1,0,1,1]`,
	},
	{
		name: "idempotency_key is not spent by a refusal", settings: "max_messages = 1",
		php: `$q->push('a'); $full = $q->push('b', idempotency_key: 'k'); $q->clear();
			$q->push('c', idempotency_key: 'k');
			return [$full->code, $q->payloads('ready')];`,
		want: `[0,["c"]]`,
	},
	{
		name: "push_many",
		php: `$push = fn () => $q->push_many(['a', '', 'k' => "c\0"], ['idempotency_key' => 'k'])->ids;
			return [$push() === $push(), $push() === array_column($q->list('ready')->jobs, 'id'),
				$q->payloads('ready'), $q->push_many([])];`,
		want: `[true,true,["a","","c\u0000"],{"ok":true,"ids":[],"code":1}]`,
	},
	{
		name: "push_many is all or none", settings: "max_messages = 2\nmax_payload_bytes = 3",
		php: `$all = [['a', 'b', 'c'], ['a', 'long'], ['a', "\xff"], array_fill(0, 1001, ''),
			[str_repeat('x', 18 << 20)]];
			$answers = array_map($q->push_many(...), $all);
			return [array_column($answers, 'code'), $answers[1]->step, $q->payloads('ready')];`,
		want: `[[0,3,5,3,3],"push.1",[]]`,
	},
	{
		name: "push_many with many tags",
		php: `$push = fn ($n) => $q->push_many(array_fill(0, $n, ''), ['tags' => range('a', 'p')])->code;
			return [$push(250), $push(251)];`,
		want: `[1,3]`,
	},
	{
		name: "list of what grows when it is quoted",
		php: `$q->push_many(array_fill(0, 3, str_repeat("\1", 1 << 20)));
			return count($q->list('ready')->jobs);`,
		want: `2`,
	},
	{
		name: "timeout lets a wait for a socket end", worked: true,
		php: `$q->plan([['read', 2]], timeout: 0.1, max_attempts: 1); $q->push('next');
			// before kill_grace
			return millis($q->first('failed')->pushed_at, $q->first('completed')->ended_at) < 25_000;`,
		want: `true`,
	},
	{
		name: "list",
		php: `$q->push_many(['a', 'b']); $q->push('c', priority: 1); $one = $q->list('ready', 2);
			$two = $q->list('ready', 2, $one->cursor);
			$q->take();
			return [count($one->jobs), $two->jobs[0]->payload, $two->cursor,
				$q->first('reserved')->reserved_by !== ''];`,
		want: `[2,"c","",true]`,
	},
	{
		name: "delete",
		php: `$done = $q->push('a')->id; $q->ack($q->take()->id); $id = $q->push('b', priority: 7)->id;
			return [$q->delete($id), $q->delete($id), $q->delete($done), pogo_queue_delete('no', $id),
				$q->payloads('ready')];`,
		want: `[1,5,5,6,[]]`,
	},
	{
		name: "delete interrupts a worker", worked: true,
		php: `$id = $q->plan([['call', 'pogo_queue_push', $q->name, 'next'], ['spin']])->id;
			while ($q->payloads('ready') !== ['next']) usleep(20_000);
			$q->delete($id);
			while (count($jobs = $q->list('completed')->jobs) < 2) usleep(20_000);
			return array_map(fn ($j) => $j->history[0]->outcome, $jobs);`,
		want: `["acked","stopped"]`,
	},
	{
		name: "delete tells a loop of one's own by touch",
		php: `$q->push('a'); $d = $q->take();
			return [$q->delete($d->job), $q->touch($d->id), $q->release($d->id), $q->payloads('ready')];`,
		want: `[1,5,1,[]]`,
	},
	{
		name: "clear, pause and resume",
		php: `$q->push_many(['a', 'b']); $q->push('c', delay: 60); $q->push('d', priority: 0);
			return [$q->pause()->code, $q->take(0), $q->resume()->code, $q->take()->payload, $q->clear()->count];`,
		want: `[1,null,1,"a",3]`,
	},
	{
		name: "each attempt keeps its reason and output", worked: true,
		php: `$plan = [1 => [['call', 'printf', 'one'], ['throw', 'no']], 2 => [['call', 'printf', 'two'], ['ack']]];
			$q->push(json_encode($plan), backoff: 0); [$a, $b] = $q->first('completed')->history;
			return [$a->outcome, str_contains($a->reason, 'RuntimeException'), substr($a->output, 0, 3), $b->outcome,
				$b->output];`,
		want: `["error",true,"one","acked","two"]`,
	},
	{
		name: "max_completed", settings: "max_completed = 2",
		php: `foreach (['a', 'b', 'c' . str_repeat('é', 10_000)] as $p) { $q->push($p); $q->ack($q->take()->id); }
			return [array_map(strlen(...), $q->payloads('completed')), $q->first('completed')->payload_bytes];`,
		want: `[[16383,1],20001]`,
	},
	{
		name: "failed_to hears of a crash, a time-out and expiry", settings: "failed_to = 'dead'", worked: true,
		php: `$q->plan([['segv'], ['spin']], max_crashes: 1); $q->plan([['spin']], timeout: 0.1, max_attempts: 1);
			$next = fn () => json_decode((new Queue('dead'))->take()->payload);
			$all = [$next(), $next()]; $q->pause(); $q->push("\"\\\n", expires: 0.01); $all[] = $next();
			return [array_column($all, 'attempts', 'reason'), $all[2]->payload, count($q->payloads('failed'))];`,
		want: `[{"PHP ended by SIGSEGV":1,"timed out after 100ms":1,"expired":0},"\"\\\n",3]`,
	},
	{
		name: "failed_to makes no circle", settings: "failed_to = 'there'\n[queue.there]\nfailed_to = 'back'",
		php: `$there = new Queue('there'); $q->push('a'); $q->fail($q->take()->id); $there->fail($there->take()->id);
			return (new Queue('back'))->payloads('ready');`,
		want: `[]`,
	},
	{
		name: "failed_to of large payloads", settings: "failed_to = 'large'\nmax_payload_bytes = 3000000",
		php: `return array_map(function ($size) use ($q) {
				$q->push(str_repeat("\1", $size)); $q->fail($q->take()->id);
				return strlen(json_decode((new Queue('large'))->take()->payload)->payload ?? 'null');
			}, [2 << 20, (2 << 20) + 1]);`,
		want: `[2097152,4]`,
	},
}

// refusedOptions are options, and what their ValueError says.
var refusedOptions = map[string]string{
	"'dealy' => 1":                 `unknown option "dealy": the options are backoff, default_timeout, delay, `,
	"5":                            "options must have names",
	"'delay' => -1":                "delay must be a number of seconds from 0 to 315360000",
	"'delay' => INF":               "INF and NAN cannot be written as JSON",
	"'priority' => 10":             "priority must be a whole number from 0 to 9",
	"'priority' => 1.5":            "priority must be",
	"'max_attempts' => -1":         "max_attempts must be",
	"'max_crashes' => '3'":         "max_crashes must be",
	"'backoff' => [1, 'x']":        "backoff must be",
	"'backoff' => range(0, 100)":   "up to 100 in a list",
	"'timeout' => 0":               "timeout must be a number of seconds from 0.001",
	"'expires' => 0":               "expires must be",
	"'expires' => 5, 'delay' => 5": "expires must be longer than delay",
	"'unique_key' => ''":           "unique_key must be a string of 1 to 256 bytes",
	"'unique_key' => chr(255)":     "not UTF-8",
	"'unique_for' => 5":            "unique_for needs a unique_key",
	"'idempotency_key' => 7":       "idempotency_key must be",
	"'tags' => range(0, 99999)":    "not be over 256 KiB",
	"'tags' => 'a'":                "tags must be a list of up to 16",
	"'tags' => range('a', 'z')":    "tags must be",
}

// TestE2EOptions has each option of a job and each hard case, from PHP.
func TestE2EOptions(t *testing.T) {
	t.Parallel()
	settings := ""
	for i, c := range optionCases {
		if settings += fmt.Sprintf("[queue.q%d]\n%s\n", i, c.settings); c.worked {
			settings += worker(t, fmt.Sprint("q", i), "plan.php", 1)
		}
	}
	s := startSite(t, settings)

	for i, c := range optionCases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s.evals(t, fmt.Sprintf("require %q; $q = new Queue('q%d');\n%s", inApp(t, "queue.php"), i, c.php), c.want)
		})
	}

	t.Run("refusals", func(t *testing.T) {
		calls := map[string]string{
			"push_many('default', ['a'], ['unique_key' => 'k'])": "unique_key is for one job",
			"list('default', 'lost')":                            "state must be ready, delayed",
			"list('default', 'ready', 1, 'x')":                   "cursor must be",
			"touch('default', '1-2:3', -1)":                      "must be between 0 and",
		}
		for options, want := range refusedOptions {
			calls["push_with('default', 'a', ["+options+"])"] = want
		}
		for call, want := range calls {
			if got := s.thrown(t, "pogo_queue_"+call); !strings.HasPrefix(got, "ValueError: ") ||
				!strings.Contains(got, want) {
				t.Errorf("%s: %s", call, got)
			}
		}

		if got := s.thrown(t, "pogo_queue_push_many('default', ['a', 1])"); !strings.HasPrefix(got, "TypeError: ") {
			t.Error(got)
		}
		if q := s.queue(t, "default"); q.Enqueued != 0 {
			t.Errorf("%+v", q)
		}
	})
}
