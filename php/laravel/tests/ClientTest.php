<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Client;
use Pogod\Laravel\Tests\Support\Browser;
use Pogod\Laravel\Tests\Support\Calls;
use Pogod\Laravel\Tests\Support\PlainPhp;
use Pogod\Laravel\Tests\Support\TestCase;

/** Pogod\Client over HTTP beside the same class on the native functions. */
final class ClientTest extends TestCase
{
    public function testSameAnswersToChanges(): void
    {
        $small = 'max_messages = 1';
        $this->serve(0, ['[[schedule]]' => "[queue.native-small]\n$small\n[queue.remote-small]\n$small\n[[schedule]]"]);

        $native = Calls::make(new Client(), $calls = $this->changes('native'));
        $remote = PlainPhp::call($this->changes('remote'));

        foreach ($calls as $i => $call) {
            $this->assertSame($this->masked($native[$i]), $this->masked($remote[$i]), "call $i, $call[0]");
        }
        $this->assertSame([], array_diff([0, 1, 3, 5, 6], array_column($remote, 'code')));
    }

    public function testSameAnswersToQuestions(): void
    {
        $this->serve(workers: 0);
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
        $this->serve(workers: 0);
        $browser = new Browser($this->server);
        $browser->subscribe('orders');

        $calls = array_map(fn (array $arguments) => ['publish', ...$arguments], [
            ['laravel', ['orders'], 'to others', '{}', ['except' => $browser->id]],
            ['laravel', [3 => 'other', 'orders'], 'to all', '{"text":"olá"}'],
            ['laravel', [], 'e', '{}'],
            ['laravel', ['', "\xff"], '', '1', ['except' => '']],
            ['unknown', ['orders'], 'e', '{}'],
            ['', ['orders'], 'e', '{}'],
            ['laravel', [str_repeat('c', 257)], 'e', '{}'],
            ['laravel', ['orders'], str_repeat('e', 201), '{}'],
            ['laravel', ['orders'], 'e', str_repeat('1', 10 << 20)],
            ['laravel', ['orders'], 'e', '{'],
            ['laravel', ['orders'], 'e', ''],
            ['laravel', ['orders'], 'e', "\"\xff\""],
            ['laravel', [7], 'e', '{}'],
            ['laravel', ['orders'], 'e', '{}', ['except' => 7]],
            ['laravel', ['orders'], 'e', '{}', ['event' => 'other']],
        ]);

        $remote = PlainPhp::call($calls);
        $this->assertSame(['text' => 'olá'], $browser->expect('to all'));
        $this->assertSame(Calls::make(new Client(), $calls), $remote);
    }

    public function testSameAnswersWithoutNode(): void
    {
        $this->serve(workers: 0);
        $this->server->kill();
        $calls = [
            ['push', 'q', ''], ['pushMany', 'q', ['']], ['failed', 'q'], ['list', 'q', 'ready'], ['clear', 'q'],
            ['status'], ['delete', 'q', '1-1'], ['delete', 'q', ''], ['publish', 'laravel', ['c'], 'e', '1'],
        ];
        $withoutMessage = fn (mixed $answer) => is_array($answer) ? ['message' => ''] + $answer : $answer;

        pogo_queue_status(); // the link is known to be lost
        $this->assertSame(
            array_map($withoutMessage, Calls::make(new Client(), $calls)),
            array_map($withoutMessage, $remote = PlainPhp::call($calls)),
        );
        $this->assertStringEndsWith('Connection refused: nothing was done', $remote[0]['message']);
    }

    private function changes(string $queue): array
    {
        [$retried, $forgotten] = $this->failJobs($queue, 4);
        $waiting = json_decode(pogo_queue_push($queue, 'waits'))->id;

        $calls = [
            ['push', $queue, "a\0\"é\"\\"],
            ['push', $queue, '', ['delay' => 5, 'priority' => 3, 'tags' => ['a'], 'timeout' => null]],
            ['push', $queue, 'once', ['key' => 'k']],
            ['push', $queue, 'once', ['key' => 'k']],
            ['push', $queue, "\xff"],
            ['push', $queue, str_repeat('x', (1 << 20) + 1)],
            ['push', $queue, str_repeat('x', 18 << 20)],
            ['push', "$queue-small", 'first'],
            ['push', "$queue-small", 'second'],
            ['pushMany', $queue, ['x' => 'a', 'y' => 'b'], ['delay' => 1.0]],
            ['pushMany', $queue, []],
            ['pushMany', $queue, ['a', "\xff"]],
            ['pushMany', $queue, ['a', 7]],
            ['pushMany', $queue, array_fill(0, 1001, 'a')],
            ['pushMany', "$queue-small", ['a']],
            ['retryFailed', $queue, $retried],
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
