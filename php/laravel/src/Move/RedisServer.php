<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Exception;
use Illuminate\Redis\Connections\Connection;
use Illuminate\Support\Arr;
use Illuminate\Support\ConfigurationUrlParser;
use Illuminate\Support\Str;
use RuntimeException;

/**
 * A Redis with one address, through PhpRedis or Predis. Each error of a call becomes a RuntimeException.
 *
 * @internal
 */
final class RedisServer
{
    private ?Connection $redis = null;

    /**
     * @param string $name   of config/database.php
     * @param string $anyKey a key that this server is known to serve; it need not exist
     */
    public function __construct(private readonly string $name, private readonly string $anyKey)
    {
        if (config("database.redis.$name") === null && config("database.redis.clusters.$name") !== null) {
            throw new RuntimeException('pogod:move does not support Redis Cluster. Let the jobs run where they are.');
        }
    }

    public function address(): string
    {
        $settings = (new ConfigurationUrlParser())->parseConfiguration(config("database.redis.$this->name", []));

        return implode(':', Arr::only($settings, ['host', 'port', 'path', 'database']));
    }

    /** What the client puts before each key. */
    public function prefix(): string
    {
        return Str::beforeLast($this->evaluate(RedisScripts::NAME, [$this->anyKey]), $this->anyKey);
    }

    /** @return list<string> the rests of the keys that begin so */
    public function keysBehind(string $beginning): array
    {
        $beginning = $this->prefix() . $beginning;
        $pattern = addcslashes($beginning, '\\*?[]') . '*';

        $keys = [];
        $cursor = '0';
        do {
            [$cursor, $found] = $this->scan([$cursor, 'MATCH', $pattern, 'COUNT', 1000]);
            array_push($keys, ...$found);
        } while ($cursor !== '0');

        return array_map(static fn (string $key): string => substr($key, strlen($beginning)), $keys);
    }

    /**
     * @param list<string>     $keys
     * @param list<int|string> $arguments
     */
    public function evaluate(string $script, array $keys, array $arguments = []): mixed
    {
        return $this->call('eval', $script, count($keys), ...$keys, ...$arguments);
    }

    public function call(string $method, mixed ...$arguments): mixed
    {
        try {
            $this->redis ??= $this->connect();
            $result = $this->redis->$method(...$arguments);
        } catch (Exception $e) {
            app('redis')->purge($this->name);
            $this->redis = null;

            throw new RuntimeException("Redis: {$e->getMessage()}", previous: $e);
        }

        // PhpRedis does not throw for each error.
        return $result === false ? throw new RuntimeException("Redis: {$this->redis->getLastError()}") : $result;
    }

    /**
     * A script sees only one of the shards behind an address. So it scans only where a proxy lacks the command.
     *
     * @param list<int|string> $arguments
     * @return array{string, list<string>} the next cursor, and keys
     */
    private function scan(array $arguments): array
    {
        try {
            $page = $this->call('executeRaw', ['SCAN', ...$arguments]);

            return is_array($page) ? $page : throw new RuntimeException("Redis: $page"); // Predis returns the error
        } catch (RuntimeException $e) {
            throw_unless(Str::contains($e->getMessage(), ['unknown command', 'unsupported command']), $e);

            return $this->evaluate(RedisScripts::SCAN, [$this->anyKey], $arguments);
        }
    }

    private function connect(): Connection
    {
        $redis = app('redis')->connection($this->name);
        $redis->unsetEventDispatcher(); // a monitor would keep each payload in memory

        return $redis;
    }
}
