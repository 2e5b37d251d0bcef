<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Closure;
use Exception;
use Illuminate\Redis\Connections\Connection;
use Illuminate\Redis\Connections\PhpRedisClusterConnection;
use Illuminate\Redis\Connections\PredisClusterConnection;
use Illuminate\Support\Arr;
use Illuminate\Support\ConfigurationUrlParser;
use Illuminate\Support\Str;
use InvalidArgumentException;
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

    private ?Connection $redis = null;

    private readonly ?string $name;

    /** @param string $connection of config/queue.php */
    public function __construct(string $connection)
    {
        $this->name = config("queue.connections.$connection.connection");
    }

    public function place(): string
    {
        $settings = config('database.redis.' . ($this->name ?? 'default'), []);
        $settings = (new ConfigurationUrlParser())->parseConfiguration($settings);
        $address = implode(':', Arr::only($settings, ['host', 'port', 'path', 'database']));

        return "Redis at $address, under " . $this->run(RedisScripts::NAME, '');
    }

    /** It goes through all keys, also those of a cache. */
    public function queues(): array
    {
        return array_values(array_unique([
            ...preg_replace('/:(delayed|reserved|notify)$/', '', $this->keysBehind('queues:')),
            ...preg_replace('/:(chunk|aside|receipt|ticket)$/', '', $this->keysBehind('pogod-move:')),
        ]));
    }

    public function countWaiting(string $queue): int
    {
        return $this->run(RedisScripts::COUNT, $queue, time())[0];
    }

    public function countRunning(string $queue): int
    {
        return $this->run(RedisScripts::COUNT, $queue, time())[1];
    }

    public function countOverdue(string $queue): int
    {
        return $this->run(RedisScripts::COUNT, $queue, time())[2];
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

    /** @return list<string> the rests of the keys that begin so */
    private function keysBehind(string $beginning): array
    {
        $keys = [];
        $cursor = '0';
        do {
            $found = $this->evaluate(RedisScripts::SCAN, [$beginning], [$cursor]);
            $cursor = array_shift($found);
            array_push($keys, ...$found);
        } while ($cursor !== '0');

        return $keys;
    }

    private function run(string $script, string $queue, int|string ...$arguments): mixed
    {
        return $this->evaluate(RedisScripts::KEYS . $script, ["queues:$queue", "pogod-move:$queue"], $arguments);
    }

    /**
     * @param list<string>     $keys
     * @param list<int|string> $arguments
     */
    private function evaluate(string $script, array $keys, array $arguments): mixed
    {
        $this->redis ??= $this->connect();
        try {
            $result = $this->redis->eval($script, count($keys), ...$keys, ...$arguments);
        } catch (Exception $e) {
            app('redis')->purge($this->name);
            $this->redis = null;

            throw new RuntimeException("Redis: {$e->getMessage()}", previous: $e);
        }

        // PhpRedis does not throw for the error of a script.
        return $result === false ? throw new RuntimeException("Redis: {$this->redis->getLastError()}") : $result;
    }

    private function connect(): Connection
    {
        $redis = app('redis')->connection($this->name);
        if ($redis instanceof PhpRedisClusterConnection || $redis instanceof PredisClusterConnection) {
            throw new InvalidArgumentException('pogod:move does not support Redis Cluster. Let its workers empty it.');
        }
        $redis->unsetEventDispatcher(); // a monitor would keep each payload in memory

        return $redis;
    }
}
