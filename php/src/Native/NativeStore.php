<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Calls\Store;

/**
 * Locks and values through pogo.so.
 *
 * @internal
 */
final class NativeStore implements Store
{
    public function lockAcquire(string $name, string $owner, float $seconds, array $options): string
    {
        return pogo_lock_acquire($name, $owner, $seconds, $options);
    }

    public function lockRelease(string $name, string $owner): string
    {
        return pogo_lock_release($name, $owner);
    }

    public function lockForceRelease(string $name): string
    {
        return pogo_lock_force_release($name);
    }

    public function lockRefresh(string $name, string $owner, float $seconds): string
    {
        return pogo_lock_refresh($name, $owner, $seconds);
    }

    public function lockGet(string $name): string
    {
        return pogo_lock_get($name);
    }

    public function lockLook(string $name, string $marks): string
    {
        Extension::need('pogo_lock_look');

        return pogo_lock_look($name, $marks);
    }

    public function kvGet(string $key): string
    {
        return pogo_kv_get($key);
    }

    public function kvSet(string $key, string $value, float $ttl): string
    {
        return pogo_kv_set($key, $value, $ttl);
    }

    public function kvAdd(string $key, string $value, float $ttl): string
    {
        return pogo_kv_add($key, $value, $ttl);
    }

    public function kvIncrement(string $key, int $by, float $ttl, ?int $limit): string
    {
        return pogo_kv_increment($key, $by, $ttl, $limit);
    }

    public function kvDelete(string $key, ?string $expected): string
    {
        return pogo_kv_delete($key, $expected);
    }

    public function kvExtend(string $key, float $ttl, ?string $expected): string
    {
        return pogo_kv_extend($key, $ttl, $expected);
    }

    public function kvClear(string $prefix): string
    {
        return pogo_kv_clear($prefix);
    }

    public function kvGetMany(array $keys): string
    {
        Extension::need('pogo_kv_get_many');

        return pogo_kv_get_many($keys);
    }

    public function kvSetMany(array $keys, array $values, float $ttl): string
    {
        Extension::need('pogo_kv_set_many');

        return pogo_kv_set_many($keys, $values, $ttl);
    }
}
