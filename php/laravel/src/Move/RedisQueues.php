<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Closure;
use Illuminate\Support\Str;
use Pogod\Move\Chunk;
use Pogod\Move\MovedJob;
use Pogod\Move\OtherQueue;
use Pogod\Move\Token;
use RuntimeException;

/**
 * The lists and sorted sets of the queue driver "redis". Horizon has the same.
 *
 * @internal
 */
final class RedisQueues implements OtherQueue
{
    /** How many payloads peek() has in memory. It does not know their sizes. */
    private const PEEK = 20;

    private readonly RedisServer $redis;

    /**
     * @param string $connection of config/queue.php
     *
     * @throws RuntimeException for Redis Cluster
     */
    public function __construct(string $connection)
    {
        $name = config("queue.connections.$connection.connection") ?: 'default';
        $this->redis = new RedisServer($name, 'queues:' . config("queue.connections.$connection.queue"));
    }

    public function place(): string
    {
        return "Redis at {$this->redis->address()}, under {$this->redis->prefix()}queues:";
    }

    /** It goes through all keys, also those of a cache. */
    public function queues(): array
    {
        return array_values(array_unique([
            ...preg_replace('/:(delayed|reserved|notify)$/', '', $this->redis->keysBehind('queues:')),
            ...preg_replace('/:(chunk|aside|receipt|ticket)$/', '', $this->redis->keysBehind('pogod-move:')),
        ]));
    }

    /** Redis checks the keys of a script before it runs it. */
    public function obstacle(string $queue): ?string
    {
        try {
            $this->run(RedisScripts::NAME, $queue);

            return null;
        } catch (RuntimeException $e) {
            return match (true) {
                Str::contains($e->getMessage(), ['CROSSSLOT', 'same slot']) =>
                    "this Redis checks hash slots, so it needs a {tag} in the queue's name or in its prefix",
                str_contains($e->getMessage(), 'MOVED ') => "another node of this Redis Cluster has the queue's slot",
                default => throw $e,
            };
        }
    }

    /** Each count asks for one key, so it needs no {tag}. In this order, a job that becomes due is not missed. */
    public function countWaiting(string $queue): int
    {
        return $this->count('zcard', "queues:$queue:delayed") + $this->count('llen', "queues:$queue");
    }

    public function countRunning(string $queue): int
    {
        return $this->count('zcount', "queues:$queue:reserved", '(' . time(), '+inf');
    }

    public function countOverdue(string $queue): int
    {
        return $this->count('zcount', "queues:$queue:reserved", '-inf', (string) time());
    }

    public function releaseOverdue(string $queue): void
    {
        $this->run(RedisScripts::RELEASE_OVERDUE, $queue, time());
    }

    public function peek(string $queue): iterable
    {
        foreach (['ready', 'delayed'] as $state) {
            $page = fn (int $at): array => $this->run(RedisScripts::PEEK, $queue, $state, $at, self::PEEK);
            for ($at = 0; $payloads = $page($at); $at += self::PEEK) {
                yield from array_map(static fn (string $payload): MovedJob => new MovedJob(0, $payload, 0), $payloads);
            }
        }
    }

    public function parked(string $queue): ?Chunk
    {
        return self::chunkOf($this->run(RedisScripts::PARKED, $queue));
    }

    public function park(string $queue, Token $token, int $mostJobs): ?Chunk
    {
        $chunk = self::chunkOf($this->run(RedisScripts::PARK, $queue, $token->text, $mostJobs, Chunk::MOST_BYTES));
        if ($chunk !== null && $chunk->token->text !== $token->text) {
            throw new RuntimeException("Another pogod:move takes jobs from $queue.");
        }

        return $chunk;
    }

    public function finish(string $queue, Chunk $chunk, array $aside): void
    {
        $this->run(RedisScripts::FINISH, $queue, $chunk->token->text, ...array_column($aside, 'id'));
    }

    public function putBack(string $queue): void
    {
        do {
            $left = $this->run(RedisScripts::PUT_BACK, $queue, Chunk::MOST_JOBS);
        } while ($left > 0);
    }

    /** Each job gets a new id, as at a dispatch. A sorted set would keep two equal payloads as one. */
    public function write(string $queue, array $jobs, string $receipt, Closure $check): void
    {
        $pairs = [];
        foreach ($jobs as $job) {
            $due = $job->dueAt > time() ? (int) ceil($job->dueAt) : 0;
            array_push($pairs, $due, Members::with($job->payload, ['id' => Str::random(32)]));
        }

        $ticket = bin2hex(random_bytes(8));
        $this->run(RedisScripts::ANNOUNCE, $queue, $ticket);
        $check();

        if ($this->run(RedisScripts::WRITE, $queue, $ticket, $receipt, ...$pairs) !== $receipt) {
            throw new RuntimeException("Another pogod:move writes to $queue.");
        }
    }

    public function receipt(string $queue): ?string
    {
        return $this->run(RedisScripts::RECEIPT, $queue) ?: null;
    }

    public function forgetReceipt(string $queue): void
    {
        $this->run(RedisScripts::FORGET_RECEIPT, $queue);
    }

    /** @param list<string> $list see RedisScripts */
    private static function chunkOf(array $list): ?Chunk
    {
        $jobs = [];
        for ($index = 2; $index < count($list); $index += 2) {
            $jobs[] = new MovedJob($index, $list[$index], (float) $list[$index - 1]);
        }

        return $list === [] ? null : new Chunk(new Token($list[0]), $jobs);
    }

    /** The application cannot have put a job under a key that another node of a cluster serves. */
    private function count(string $command, string ...$arguments): int
    {
        try {
            return $this->redis->call($command, ...$arguments);
        } catch (RuntimeException $e) {
            return str_contains($e->getMessage(), 'MOVED ') ? 0 : throw $e;
        }
    }

    private function run(string $script, string $queue, int|string ...$arguments): mixed
    {
        return $this->redis->evaluate(RedisScripts::KEYS . $script, RedisScripts::keysOf($queue), $arguments);
    }
}
