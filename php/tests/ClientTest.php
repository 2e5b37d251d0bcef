<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\TestCase;
use Pogod\Client;
use Pogod\Http\Api;
use Pogod\Http\StoreCalls;
use Pogod\Tests\Support\Calls;
use Pogod\Tests\Support\PlainPhp;
use Pogod\Tests\Support\WebSocket;
use ValueError;

/** Pogod\Client over HTTP beside the same class on the native functions. */
final class ClientTest extends TestCase
{
    private const CONFIG = <<<'TOML'
        [web]
        enabled = false
        [queue]
        auto_create = true
        max_payload_bytes = 1048576
        [queue.native-small]
        max_messages = 1
        [queue.remote-small]
        max_messages = 1
        [[websocket.app]]
        id = "shop"
        key = "key"
        secret = "the secret of the shop's events"
        TOML;

    private Server $server;

    protected function setUp(): void
    {
        $dir = new Directory();
        $dir->write('pogod.toml', self::CONFIG);
        $this->server = (new Server($dir))->start()->connect();
    }

    public function testSameAnswersToChanges(): void
    {
        $native = Calls::make(new Client(), $calls = $this->changes('native'));
        $remote = PlainPhp::call($this->changes('remote'));

        foreach ($calls as $i => $call) {
            $this->assertSame($this->masked($native[$i]), $this->masked($remote[$i]), "call $i, $call[0]");
        }
        $this->assertSame([], array_diff([0, 1, 3, 5, 6], array_column($remote, 'code')));
    }

    public function testSameAnswersToQuestions(): void
    {
        $this->failJobs('mail', 3);
        pogo_queue_push_many('mail', ["a\0<é>\u{2028}", '{}', ''], ['tags' => ['t']]);
        pogo_queue_push('..', 'dots', 60);
        $cursor = json_decode(pogo_queue_list('mail', 'ready', 1))->cursor;

        $calls = [['status'], ['list', 'mail', 'ready', 1, $cursor], ['list', '..', 'delayed']];
        foreach (['mail', 'other', '', 'a b', 'mail/jobs', 'mail?x#', str_repeat('q', 129)] as $queue) {
            array_push($calls, ['status', $queue], ['failed', $queue], ['list', $queue, 'failed']);
        }
        foreach ([-1, 0, 2, PHP_INT_MAX] as $limit) {
            array_push($calls, ['failed', 'mail', $limit], ['list', 'mail', 'ready', $limit]);
        }
        array_push($calls, ['list', 'mail', 'pending'], ['list', 'mail', ''], ['list', 'mail', 'ready', 1, 'x&y']);

        $remote = PlainPhp::call($calls);
        foreach (Calls::make(new Client(), $calls) as $i => $native) {
            $this->assertSame($native, $remote[$i], json_encode($calls[$i]));
        }
        $this->assertSame('dots', $remote[2]['jobs'][0]['payload']);
    }

    public function testSameAnswersToEvents(): void
    {
        $browser = new WebSocket($this->server, 'key', 8081);
        $browser->subscribe('orders');

        $calls = array_map(fn (array $arguments) => ['publish', ...$arguments], [
            ['shop', ['orders'], 'to others', '{}', ['except' => $browser->id]],
            ['shop', [3 => 'other', 'orders'], 'to all', '{"text":"olá"}'],
            ['shop', [], 'e', '{}'],
            ['shop', ['', "\xff"], '', '1', ['except' => '']],
            ['unknown', ['orders'], 'e', '{}'],
            ['', ['orders'], 'e', '{}'],
            ['shop', [str_repeat('c', 257)], 'e', '{}'],
            ['shop', ['orders'], str_repeat('e', 201), '{}'],
            ['shop', ['orders'], 'e', str_repeat('1', 10 << 20)],
            ['shop', ['orders'], 'e', '{'],
            ['shop', ['orders'], 'e', ''],
            ['shop', ['orders'], 'e', "\"\xff\""],
            ['shop', [7], 'e', '{}'],
            ['shop', ['orders'], 'e', '{}', ['except' => 7]],
            ['shop', ['orders'], 'e', '{}', ['event' => 'other']],
        ]);

        $remote = PlainPhp::call($calls);
        $this->assertSame(['text' => 'olá'], $browser->expect('to all'));
        $this->assertSame(Calls::make(new Client(), $calls), $remote);
    }

    public function testAtTheLevelBeforeANameAndAReplacingPushAreHeldBack(): void
    {
        $this->server->kill();
        $dir = new Directory();
        $dir->write('pogod.toml', self::CONFIG);
        (new Server($dir))->start('POGOD_FEATURE_LEVEL=6 pogod serve')->connect();

        $calls = [
            ['pause', 'default', 0.0, 'Wild'], ['pause', 'default', 60.0, 'Wild'], ['resume', 'default', 'Wild'],
            ['push', 'default', 'a', ['unique_key' => 'k', 'on_duplicate' => 'replace']],
        ];
        foreach ([Calls::make(new Client(), $calls), PlainPhp::call($calls)] as $answers) {
            $this->assertSame([true, true, true, true], array_column($answers, 'held_back'));
        }
        $status = json_decode(pogo_queue_status('default'))->queues[0];
        $this->assertSame([false, 0], [$status->paused, $status->enqueued]);
    }

    public function testSameAnswersWithoutNode(): void
    {
        $this->server->kill();
        $calls = [
            ['push', 'q', ''], ['pushMany', 'q', ['']], ['failed', 'q'], ['list', 'q', 'ready'], ['clear', 'q'],
            ['status'], ['delete', 'q', '1-1'], ['delete', 'q', ''], ['publish', 'shop', ['c'], 'e', '1'],
            ['lockAcquire', 'n', 'o', 1.0, ['wait' => 60]], ['lockGet', 'n'], ['kvIncrement', 'k'], ['kvClear'],
            ['kvSet', 'k', 'v', -1.0],
        ];
        $withoutMessage = fn (mixed $answer) => is_array($answer) ? ['message' => ''] + $answer : $answer;

        pogo_queue_status(); // the link is known to be lost
        $this->assertSame(
            array_map($withoutMessage, Calls::make(new Client(), $calls)),
            array_map($withoutMessage, $remote = PlainPhp::call($calls)),
        );
        $this->assertStringEndsWith('Connection refused: nothing was done', $remote[0]['message']);
    }

    public function testSameAnswersForLocksAndValues(): void
    {
        $native = Calls::make(new Client(), $calls = $this->locksAndValues('native'));
        $remote = PlainPhp::call($this->locksAndValues('remote'));

        foreach ($calls as $i => $call) {
            $this->assertSame($this->timeless($native[$i]), $this->timeless($remote[$i]), "call $i, $call[0]");
        }
        $this->assertSame([], array_diff([1, 3, 5, 7], array_column($remote, 'code')));
        $this->assertContains(PHP_INT_MAX, array_column($remote, 'count'));
    }

    public function testSameErrorsForLocksAndValues(): void
    {
        $store = new StoreCalls(new Api(null, null, null, null, null, 1.0));
        $acquire = fn (float $seconds, array $options): array => [
            fn () => pogo_lock_acquire('n', 'o', $seconds, $options),
            fn () => $store->acquire('n', 'o', $seconds, $options),
        ];
        $pairs = [
            $acquire(NAN, [1]), $acquire(0.0, [1]), $acquire(0.0, ['wait' => '1']), $acquire(0.0, ['tied' => 1]),
            [fn () => pogo_kv_get_many([1]), fn () => $store->getMany([1])],
            [fn () => pogo_kv_set_many(['k'], [null]), fn () => $store->setMany(['k'], [null], 0.0)],
            [fn () => pogo_kv_set_many([], [], -1.0), fn () => $store->setMany([], [], -1.0)],
            [fn () => pogo_kv_extend('k', -1.0), fn () => $store->change('kv/extend', ['key' => 'k', 'ttl' => -1.0])],
        ];

        $message = function (callable $call): string {
            try {
                $this->fail($call());
            } catch (ValueError $e) {
                return $e->getMessage();
            }
        };
        foreach ($pairs as [$native, $remote]) {
            $this->assertSame($message($native), $message($remote));
        }
    }

    private function locksAndValues(string $prefix): array
    {
        [$name, $key, $counter] = ["$prefix a\0/../?&=+%é\u{2028}", "$prefix <k>", "$prefix counter"];
        $calls = [
            ['lockGet', $name],
            ['lockAcquire', $name, 'one', 3600.0, ['tied' => true, 'wait' => null, 'other' => null]],
            ['lockAcquire', $name, 'one'],
            ['lockAcquire', $name, 'two', 0.0, ['wait' => 0.01]],
            ['lockGet', $name],
            ['lockRefresh', $name, 'two', 1.0],
            ['lockRefresh', $name, 'one', 0.0],
            ['lockRelease', $name, 'two'],
            ['lockRelease', $name, 'one'],
            ['lockAcquire', $name, 'one', 1e-9],
            ['lockAcquire', $name, 'two', 0.0, ['wait' => 86400]], // the first has not got it for ever
            ['lockForceRelease', $name],
            ['lockForceRelease', $name],

            ['kvGet', $key],
            ['kvAdd', $key, ''],
            ['kvAdd', $key, 'second'],
            ['kvGet', $key],
            ['kvSet', $key, str_repeat("\0", 1 << 20), 3600.0],
            ['kvGet', $key],
            ['kvSet', $key, "\"é\"\\", 315360000.0],
            ['kvIncrement', $key],
            ['kvExtend', $key, 0.0, ''],
            ['kvExtend', $key, 0.0],
            ['kvDelete', $key, ''],
            ['kvDelete', $key, "\"é\"\\"],
            ['kvDelete', $key],

            ['kvIncrement', $counter, 1, 3600.0, 0],
            ['kvIncrement', $counter, PHP_INT_MAX],
            ['kvIncrement', $counter],
            ['kvIncrement', $counter, PHP_INT_MIN, 0.0, -1],
            ['kvSetMany', ['x' => $key, 'y' => "$key 2"], ['é', ''], 3600.0],
            ['kvGetMany', ["$key 2", "$key 3", $key]],
            ['kvGetMany', []],
            ['kvGetMany', ['']],
            ['kvGetMany', array_fill(0, 1001, $key)],
            ['kvSetMany', [], []],
            ['kvSetMany', [$key], []],
            ['kvSetMany', [$key], ["\xff"]],
            ['kvSetMany', [$key, $key, $key], array_fill(0, 3, str_repeat('x', 1 << 20))],
            ['lockLook', $key],
            ['lockLook', ''],
            ['kvClear', $prefix],
            ['kvClear'],
        ];
        foreach (['', "\xff", "\xed\xa0\x80", str_repeat('x', 1025), str_repeat('x', (1 << 20) + 1)] as $bad) {
            array_push($calls, ['lockAcquire', $bad, $bad], ['lockRelease', $name, $bad], ['lockGet', $bad]);
            array_push($calls, ['kvGet', $bad], ['kvSet', $key, $bad], ['kvDelete', $key, $bad], ['kvClear', $bad]);
        }
        foreach ([-0.001, NAN, INF, 315360000.5] as $bad) {
            array_push($calls, ['lockAcquire', '', 'o', $bad], ['kvIncrement', $key, 1, $bad]);
        }
        foreach ([[1], ['wait' => -1], ['wait' => 86401], ['wait' => NAN], ['tied' => 'yes'], ['ttl' => 1]] as $bad) {
            $calls[] = ['lockAcquire', $name, 'o', 0.0, $bad];
        }

        return $calls;
    }

    /** Without the times, the fences and the origin, which differ between two runs. A 0 or a null stays. */
    private function timeless(mixed $answer): string
    {
        $varying = '/"(clock|fence|expires_in)":(?!0[,}])[\d.]+|"since":"[^"]+"|"origin":{[^}]+}/';

        return preg_replace($varying, '_', $this->masked($answer));
    }

    private function changes(string $queue): array
    {
        [$retried, $forgotten] = $this->failJobs($queue, 4);
        $keptOut = json_decode(pogo_queue_push_with($queue, 'fails', ['unique_key' => 'u']))->id;
        pogo_queue_fail($queue, json_decode(pogo_queue_reserve([$queue]))->id, 'it broke');
        pogo_queue_push_with($queue, 'has the key', ['unique_key' => 'u']);
        $waiting = json_decode(pogo_queue_push($queue, 'waits'))->id;

        $calls = [
            ['push', $queue, "a\0\"é\"\\"],
            ['push', $queue, '', ['delay' => 500, 'priority' => 3, 'tags' => ['a'], 'timeout' => null]],
            ['push', $queue, 'once', ['key' => 'k']],
            ['push', $queue, 'once', ['key' => 'k']],
            ['push', $queue, "\xff"],
            ['push', $queue, str_repeat('x', (1 << 20) + 1)],
            ['push', $queue, str_repeat('x', 18 << 20)],
            ['push', "$queue-small", 'first'],
            ['push', "$queue-small", 'second'],
            ['pushMany', $queue, ['x' => 'a', 'y' => 'b'], ['delay' => 600.0]],
            ['pushMany', $queue, []],
            ['pushMany', $queue, ['a', "\xff"]],
            ['pushMany', $queue, ['a', 7]],
            ['pushMany', $queue, array_fill(0, 1001, 'a')],
            ['pushMany', "$queue-small", ['a']],
            ['retryFailed', $queue, $retried],
            ['retryFailed', $queue, $keptOut],
            ['forgetFailed', $queue, $forgotten],
            ['delete', $queue, $waiting],
        ];
        $badOptions = [[5], ['delay' => -1], ['delay' => 'soon'], ['delay' => INF], ['dealy' => 1], ['payload' => 'b']];
        foreach ([...$badOptions, ['base64' => false], ['tags' => 'a'], ['key' => "\xff"]] as $options) {
            array_push($calls, ['push', $queue, 'a', $options], ['pushMany', $queue, ['a'], $options]);
        }
        foreach ([$retried, '', 'retry', 'count', '../jobs', '1-1'] as $id) {
            array_push($calls, ['retryFailed', $queue, $id], ['forgetFailed', $queue, $id], ['delete', $queue, $id]);
        }
        foreach (['', 'a b', "x/../$queue", "a\r\nb", str_repeat('q', 10_000)] as $bad) {
            array_push($calls, ['push', $bad, 'a'], ['clear', $bad], ['pause', $bad], ['forgetFailed', $bad, '1-1']);
        }
        foreach ([3600.5, 1e-9, -1.0, NAN, 315360000.5] as $seconds) {
            array_push($calls, ['pause', "$queue-small", $seconds], ['pause', 'a b', $seconds]);
        }
        foreach (['App\Mail', '', str_repeat('n', 257), "\xff"] as $name) {
            array_push($calls, ['pause', $queue, 0.0, $name], ['status', $queue], ['resume', $queue, $name]);
        }
        foreach (['replace', 'replace', 'debounce', 'keep', true] as $how) {
            $options = ['unique_key' => 'r', 'on_duplicate' => $how];
            array_push($calls, ['push', $queue, 'a', $options], ['pushMany', $queue, ['a', 'b'], $options]);
        }
        foreach (['acme', str_repeat('g', 129), 7] as $group) {
            $calls[] = ['push', $queue, 'a', ['group' => $group]];
            $calls[] = ['pushMany', $queue, ['a'], ['each' => [['group' => $group]]]];
        }
        foreach (['pause', 'status', 'resume', 'resume', 'purgeFailed', 'clear', 'status'] as $method) {
            array_push($calls, [$method, $queue], [$method, "$queue-unknown"]);
        }

        return $calls;
    }

    /** @return list<string> their ids */
    private function failJobs(string $queue, int $count): array
    {
        $ids = json_decode(pogo_queue_push_many($queue, array_fill(0, $count, 'fails')))->ids;
        foreach ($ids as $id) {
            pogo_queue_fail($queue, json_decode(pogo_queue_reserve([$queue]))->id, "$id broke");
        }

        return $ids;
    }

    /** Without what differs between two runs: the queue, ids, times, and the size of a request. */
    private function masked(mixed $answer): string
    {
        return preg_replace('/native|remote|\d+-\d+-\d+T[\d:.]+Z|\d+-\d+|request has \d+/', '_', json_encode($answer));
    }
}
