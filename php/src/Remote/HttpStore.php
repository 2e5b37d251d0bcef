<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Calls\Store;
use Pogod\Http\Api;
use Pogod\Http\StoreCalls;

/**
 * Locks and values over HTTP. While a remote job runs, the calls are that job's, and may tie locks to its lease.
 *
 * @internal
 */
final class HttpStore implements Store
{
    public function __construct(private readonly Api $api)
    {
    }

    public function lockAcquire(string $name, string $owner, float $seconds, array $options): string
    {
        return $this->locks()->acquire($name, $owner, $seconds, $options);
    }

    public function lockRelease(string $name, string $owner): string
    {
        return $this->locks()->release($name, $owner);
    }

    public function lockForceRelease(string $name): string
    {
        return $this->locks()->forceRelease($name);
    }

    public function lockRefresh(string $name, string $owner, float $seconds): string
    {
        return $this->locks()->refresh($name, $owner, $seconds);
    }

    public function lockGet(string $name): string
    {
        return $this->calls()->holder($name);
    }

    public function lockLook(string $name, string $marks): string
    {
        return $this->calls()->look($name, $marks);
    }

    public function kvGet(string $key): string
    {
        return $this->calls()->get($key);
    }

    public function kvSet(string $key, string $value, float $ttl): string
    {
        return $this->calls()->change('kv/set', compact('key', 'value', 'ttl'));
    }

    public function kvAdd(string $key, string $value, float $ttl): string
    {
        return $this->calls()->change('kv/add', compact('key', 'value', 'ttl'));
    }

    public function kvIncrement(string $key, int $by, float $ttl, ?int $limit): string
    {
        return $this->calls()->change('kv/increment', compact('key', 'by', 'ttl', 'limit'));
    }

    public function kvDelete(string $key, ?string $expected): string
    {
        return $this->calls()->change('kv/delete', compact('key', 'expected'));
    }

    public function kvExtend(string $key, float $ttl, ?string $expected): string
    {
        return $this->calls()->change('kv/extend', compact('key', 'ttl', 'expected'));
    }

    public function kvClear(string $prefix): string
    {
        return $this->calls()->clear($prefix);
    }

    public function kvGetMany(array $keys): string
    {
        return $this->calls()->getMany($keys);
    }

    public function kvSetMany(array $keys, array $values, float $ttl): string
    {
        return $this->calls()->setMany($keys, $values, $ttl);
    }

    private function calls(): StoreCalls
    {
        return new StoreCalls($this->api->forJob(OpenAttempts::runningAt($this->api)));
    }

    private function locks(): StoreCalls|TiedLocks
    {
        return OpenAttempts::runningAt($this->api)?->locks->through($this->calls()) ?? $this->calls();
    }
}
