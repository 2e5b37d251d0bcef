<?php

declare(strict_types=1);

namespace Pogod\Node;

use Pogod\Http\Api;
use Pogod\Http\Clock;
use Pogod\Http\Documents;
use Pogod\Http\Events;
use Pogod\Http\Lost;
use Pogod\Http\Queues;
use Pogod\Http\Refused;
use Pogod\Http\Store;
use Pogod\Http\Unsent;
use Pogod\Remote\Deliveries;

/**
 * The way over the HTTP API. The classes of Pogod\Http make its requests, and those of Pogod\Remote take jobs.
 *
 * @internal
 */
final class Http implements Driver
{
    /** A time-out that fits job(). */
    public const SECONDS_TO_READ = 10;

    /** The changes of locks and values: the path of each, and the members that its arguments become. */
    private const CHANGES = [
        'lock_release' => ['locks/release', ['name', 'owner']],
        'lock_force_release' => ['locks/force-release', ['name']],
        'lock_refresh' => ['locks/refresh', ['name', 'owner', 'ttl']],
        'kv_set' => ['kv/set', ['key', 'value', 'ttl']],
        'kv_add' => ['kv/add', ['key', 'value', 'ttl']],
        'kv_increment' => ['kv/increment', ['key', 'by', 'ttl', 'limit']],
        'kv_delete' => ['kv/delete', ['key', 'expected']],
        'kv_extend' => ['kv/extend', ['key', 'ttl', 'expected']],
    ];

    private const PUSHES = ['queue_push_with', 'queue_push_many', 'queue_push_each'];

    /** When this process has last pushed. What it knew of empty queues before that is outdated. */
    public static float $pushedAt = -INF;

    public function __construct(public readonly Api $api)
    {
    }

    public function call(string $name, array $arguments): string|int
    {
        $isPush = in_array($name, self::PUSHES, true);
        $collection = $isPush ? Collection::current() : null;
        if ($collection !== null) {
            Collector::noteCall($name, $arguments);

            return $collection->add($name, $arguments);
        }
        if ($isPush || $name === 'outbox') {
            self::$pushedAt = Clock::now();
        }

        $delivery = Deliveries::runningAt($this->api);
        if ($delivery === null) {
            return $this->send($name, $arguments);
        }

        return $this->api->forJob($delivery, fn (): string|int => match ($name) {
            'lock_acquire' => $delivery->locks->acquire(new Store($this->api), ...$arguments),
            'lock_refresh' => $delivery->locks->refresh(new Store($this->api), ...$arguments),
            'lock_release' => $delivery->locks->release(new Store($this->api), ...$arguments),
            'lock_force_release' => $delivery->locks->forceRelease(new Store($this->api), ...$arguments),
            default => $this->send($name, $arguments),
        });
    }

    /** A job with its `payload` and `steps`, in any state. No native function reads one. */
    public function job(string $queue, string $job): Answer
    {
        $path = 'queues/' . Api::segment($queue) . '/jobs/' . Api::segment($job);

        $read = fn (): Answer => $this->read("$path/steps", 'id');
        $running = Deliveries::runningAt($this->api);
        $answer = $running === null ? $read() : $this->api->forJob($running, $read);

        // An older node shows a job only to a reader. Its 404 for the path has no code.
        $lacksRoute = $answer->says('gone') && $answer->code === Code::UNAVAILABLE;

        return $lacksRoute ? (new self($this->api->asReader()))->read($path, 'id') : $answer;
    }

    /** A page of `locks`, with its `cursor`. No native function lists them. */
    public function locks(string $prefix, string $cursor): Answer
    {
        return $this->read('locks?' . http_build_query(['prefix' => $prefix, 'cursor' => $cursor], '', '&'), 'locks');
    }

    /** @param list<mixed> $arguments */
    private function send(string $name, array $arguments): string|int
    {
        $queues = new Queues($this->api);
        $store = new Store($this->api);

        return match ($name) {
            'queue_push_with' => $queues->push(...$arguments),
            'queue_push_many' => $queues->pushMany(...$arguments),
            'queue_push_each' => (new Documents($this->api))->pushEach(...$arguments),
            'queue_status' => $queues->status(...$arguments),
            'queue_list' => $queues->list(...$arguments),
            'queue_failed' => $queues->failed(...$arguments),
            'queue_retry_failed' => $queues->retryFailed(...$arguments),
            'queue_restart_failed' => $queues->retryFailed(...$arguments, action: 'restart'),
            'queue_forget_failed' => $queues->forgetFailed(...$arguments),
            'queue_purge_failed' => $queues->empty($arguments[0], 'failed'),
            'queue_signal' => $queues->signal(...$arguments),
            'queue_signal_key' => $queues->signalKey(...$arguments),
            'queue_delete' => $queues->delete(...$arguments),
            'queue_clear' => $queues->empty($arguments[0], 'jobs'),
            'queue_resume' => $queues->switch($arguments[0], 'resume'),
            'queue_pause' => isset($arguments[1])
                ? $queues->pauseFor(...$arguments)
                : $queues->switch($arguments[0], 'pause'),

            'outbox' => (new Documents($this->api))->outbox($arguments[0], $arguments[1]),
            'websocket_publish_with' => (new Events($this->api))->publish(...$arguments),

            'lock_acquire' => $store->acquire(...$arguments + [2 => 0.0, 3 => []]),
            'lock_get' => $store->read('locks/holder', ['name' => $arguments[0]]),
            'kv_get' => $store->read('kv/value', ['key' => $arguments[0]]),
            'kv_clear' => $store->clear($arguments[0] ?? ''),
            default => $store->change(self::CHANGES[$name][0], self::members($name, $arguments)),
        };
    }

    private function read(string $path, string $expected): Answer
    {
        try {
            return new Answer(Code::ACCEPTED, fields: $this->api->request('GET', $path, $expected));
        } catch (Refused | Unsent | Lost $e) {
            $status = $e instanceof Refused ? $e->status : $e->getCode();

            return Answer::of($this->api->failure($e) + ($status === 404 ? ['gone' => true] : []));
        }
    }

    /**
     * @param list<mixed> $arguments the last ones may be left out
     *
     * @return array<string, mixed>
     */
    private static function members(string $name, array $arguments): array
    {
        return array_combine(array_slice(self::CHANGES[$name][1], 0, count($arguments)), $arguments);
    }
}
